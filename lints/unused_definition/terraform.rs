//! Variables, local values, data sources and providers that a Terraform module never refers to.

use super::LINT;
use crate::diagnostic::{Diagnostic, FileDiagnostic};
use crate::lint::Context;
use crate::suggest::Budget;
use crate::terraform::{Definition, Details, LocalModules, Module, Reference, Role, SymbolKind};
use foldhash::HashSet;

pub(super) fn check(
    module: &Module<'_>,
    _local: LocalModules<'_>,
    _context: &Context<'_>,
    out: &mut Vec<FileDiagnostic>,
) {
    if !module.is_complete
        || module.files.iter().any(|file| file.has_unread_values || file.incomplete)
    {
        return;
    }
    let (mut used, mut used_by_tests) = (HashSet::default(), HashSet::default());
    for (file, Reference { symbol, .. }) in module.references() {
        // In a test, `var` refers to the variables that the test sets.
        if symbol.kind == SymbolKind::Variable && module.files[file].role == Role::Test {
            used_by_tests.insert(symbol);
        } else {
            used.insert(symbol);
        }
    }
    // A misspelled reference is reported instead of the definition.
    let mut budget = Budget::default();
    for (_, reference) in module.undefined() {
        if !budget.spend() {
            return;
        }
        used.extend(module.intended(&reference.symbol));
    }
    for (file, index) in module.files.iter().enumerate() {
        for definition in &index.definitions {
            let symbol = &definition.symbol;
            // A test passes its variables and providers to the module.
            let is_passed = index.role == Role::Test
                && (used_by_tests.contains(symbol) || module.symbol(&symbol.address).is_some());
            if !can_be_unused(definition) || used.contains(symbol) || is_passed {
                continue;
            }
            let message = format!("unused {} `{}`", symbol.kind.noun(), symbol.full_name());
            let diagnostic =
                Diagnostic::new(LINT.name, definition.header, message).help("use it or remove it");
            out.push(FileDiagnostic { file, diagnostic });
        }
    }
}

/// Checks whether a definition has no effect if nothing refers to it.
fn can_be_unused(definition: &Definition) -> bool {
    match &definition.details {
        Details::Variable(_) | Details::Local => true,
        Details::Resource { has_conditions, .. } => {
            definition.symbol.kind == SymbolKind::Data
                && !has_conditions
                && definition.scope.is_none()
        }
        // Resources use the provider without an alias.
        Details::Provider { is_passed, .. } => {
            !is_passed && definition.symbol.type_name().is_some()
        }
        Details::Output { .. } | Details::Call(_) => false,
    }
}
