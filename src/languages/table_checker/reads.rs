//! Collects the paths in the files of a directory, as in `file("${path.root}/agent.hcl")`.

use super::units::ToolRegistry;
use crate::db::{Files, Listing, ParsedFile};
use crate::languages::interface::{PathCollector, Reads};
use crate::semantic::types::partial::MODULE_GAP;
use crate::semantic::types::{InferenceScope, ResolvedSymbol, Type, TypeProblem, ValueReference};
use crate::syntax::parse::is_call_of;
use hcl_edit::expr::FuncCall;

pub(super) fn add_directory(reads: &mut Reads, files: Files<'_>) {
    for entry in files
        .get::<Listing>(&reads.directory)
        .entries
        .iter()
        .filter(|entry| entry.file_type.is_some())
    {
        if ToolRegistry::of(files).for_file_type(files.file_type(&entry.path)).is_some() {
            let file = files.get::<ParsedFile>(&entry.path);
            for item in file.document().into_iter().flat_map(|document| document.top_level().iter())
            {
                PathCollector::new(&mut DirectoryScope, reads).add_item(item);
            }
        }
    }
}

/// The scope in which only the directory of the file is known.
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
