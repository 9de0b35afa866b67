//! Decides whether a module may decode the JSON text in a string variable.
//!
//! ```hcl
//! subnet_ids = jsondecode(var.subnets)
//! ```

use crate::db::Files;
use crate::id::FileId;
use crate::languages::terraform::model::{Module, ModuleReferences, ModuleSources, SymbolKind};
use crate::span::Span;
use crate::syntax::document::Node;
use crate::syntax::parse::calls_any;
use std::path::Path;

/// The functions with which a module may turn a JSON text into a value.
const DECODING_FUNCTIONS: [&str; 3] = ["jsondecode", "yamldecode", "templatefile"];

/// Checks whether the module in `directory` may decode a variable.
pub(super) fn may_decode(variable: &str, directory: &Path, files: Files<'_>) -> bool {
    let module = files.get::<Module>(directory);
    let sources = ModuleSources::new(&module, files);

    ModuleReferences::of(&module, files).all().any(|(file, reference)| {
        reference.symbol.kind == SymbolKind::Variable
            && reference.symbol.name() == variable
            && (is_passed_on(&module, file, reference.span)
                || may_call_decoder(&sources, file, reference.span))
    })
}

/// Checks whether the reference at `span` is in a local value or in a `module` block. The value
/// is not followed from there, so it may be decoded later.
fn is_passed_on(module: &Module, file: FileId, span: Span) -> bool {
    module
        .symbols(SymbolKind::Local)
        .chain(module.symbols(SymbolKind::Module))
        .any(|declaration| declaration.file == file && declaration.span.covers(span))
}

/// Checks whether the attribute with the reference at `span` may call one of the [`DECODING_FUNCTIONS`].
fn may_call_decoder(sources: &ModuleSources<'_>, file: FileId, span: Span) -> bool {
    let attribute = sources.valid_document(file).and_then(|document| document.attribute_at(span));
    let Some(tree) = attribute.and_then(Node::tree) else { return true };
    calls_any(tree.expression(), &|name| DECODING_FUNCTIONS.contains(&name))
}
