//! The files that a template embeds, as in `file("${path.root}/agent.hcl")`.

use crate::db::{Files, ParsedFile, parent};
use crate::languages::interface::Embeddings;
use crate::semantic::types::partial::MODULE_GAP;
use crate::semantic::types::{InferenceScope, ResolvedSymbol, Type, TypeProblem, ValueReference};
use crate::syntax::parse::is_call_of;
use hcl_edit::expr::FuncCall;
use std::path::Path;

/// Adds the paths in the template or variable file at `path`.
pub(crate) fn add_embeddings(path: &Path, found: &mut Embeddings, files: Files<'_>) {
    let file = files.get::<ParsedFile>(path);
    for item in file.document().into_iter().flat_map(|document| document.top_level().iter()) {
        found.add_item(item, parent(path), &mut DirectoryScope);
    }
}

/// The scope in which only the template's directory is known. Packer is assumed to run there.
struct DirectoryScope;

impl InferenceScope for DirectoryScope {
    fn resolve(
        &mut self,
        reference: &ValueReference<'_>,
        _: &mut Vec<TypeProblem>,
    ) -> ResolvedSymbol {
        match (reference.root, reference.name(0)) {
            ("path", Some(_)) => ResolvedSymbol::new(Type::gap(MODULE_GAP), 1),
            _ => ResolvedSymbol::UNKNOWN,
        }
    }

    fn evaluate_call(&mut self, call: &FuncCall, arguments: &[Type]) -> Option<Type> {
        let path = arguments.first()?.text()?;
        is_call_of(call, &["abspath", "pathexpand"]).then(|| Type::partial(path))
    }
}
