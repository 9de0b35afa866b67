//! The order in which the local values of a module are inferred.
//!
//! ```hcl
//! locals {
//!   name   = "${local.prefix}-app" # second
//!   prefix = "dev"                 # first
//! }
//! ```

use crate::id::{DeclarationId, FileId};
use crate::languages::interface::cycles::dependencies_first;
use crate::languages::terraform::model::{Declaration, ModuleReferences, Reference, SymbolKind};
use crate::languages::terraform::typing::analysis::facts::ModuleFacts;
use crate::span::Span;
use std::cell::LazyCell;

/// Returns the local values, each after the local values that it refers to.
pub(crate) fn locals_in_order<'m>(
    facts: &ModuleFacts<'m>,
) -> impl Iterator<Item = &'m Declaration> {
    let module = facts.module;

    // A module without local values does not need its references.
    let references = LazyCell::new(|| ModuleReferences::of(module, facts.files));
    let local_references = LazyCell::new(|| LocalReferences::new(&references));

    let dependencies_of = |id: DeclarationId| {
        let (file, span) = effective_definition(&module.declarations[id]);
        local_references.within(file, span).filter_map(move |reference| {
            let target = facts.resolve(file, SymbolKind::Local, &[reference.symbol.name()])?;
            Some(target.id)
        })
    };

    let locals = module
        .declarations
        .iter()
        .filter(|declaration| declaration.symbol.kind == SymbolKind::Local)
        .map(|local| local.id);
    let order = dependencies_first(module.declarations.len(), locals, dependencies_of);
    order.vertices.into_iter().map(|id| &module.declarations[id])
}

/// Returns the place of the attribute that sets a local value, after override files are applied.
fn effective_definition(local: &Declaration) -> (FileId, Span) {
    match local.overrides.last() {
        Some(replacement) => (replacement.file, replacement.span),
        None => (local.file, local.span),
    }
}

/// The references to local values in a module.
struct LocalReferences<'a> {
    /// Each reference with its file, sorted by file and position.
    sorted: Vec<(FileId, &'a Reference)>,
}

impl<'a> LocalReferences<'a> {
    fn new(references: &'a ModuleReferences) -> Self {
        let mut sorted: Vec<_> = references
            .all()
            .filter(|(_, reference)| reference.symbol.kind == SymbolKind::Local)
            .collect();
        sorted.sort_by_key(|(file, reference)| (*file, reference.span.start));
        Self { sorted }
    }

    /// Returns the references that start in a span.
    fn within(&self, file: FileId, span: Span) -> impl Iterator<Item = &'a Reference> {
        let count_before = |offset| {
            self.sorted.partition_point(|(other_file, reference)| {
                (*other_file, reference.span.start) < (file, offset)
            })
        };

        let range = count_before(span.start)..count_before(span.end);
        self.sorted[range].iter().map(|(_, reference)| *reference)
    }
}
