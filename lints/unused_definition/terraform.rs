//! Variables, local values, data sources and providers that a Terraform module never refers to.

use super::NAME;
use crate::diagnostic::{Diagnostic, FileDiagnostic};
use crate::suggest::Budget;
use crate::terraform::{
    Absence, Definition, Details, LocalModules, Module, ModuleContext, Reference, Role, SymbolKind,
};
use foldhash::HashSet;

pub(super) fn check(
    module: &Module<'_>,
    _local: LocalModules<'_>,
    context: &ModuleContext<'_>,
    out: &mut Vec<FileDiagnostic>,
) {
    if module.files.iter().any(|file| file.incomplete) {
        return;
    }
    let Some(unread) = unread_words(module, context) else { return };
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
            let is_passed = index.role == Role::Test && module.symbol(&symbol.address).is_some();
            // A test can read the default of a variable.
            let is_read_by_test = used_by_tests.contains(symbol);
            if !can_be_unused(definition)
                || is_read_by_test
                || used.contains(symbol)
                || is_passed
                || unread.contains(symbol.name())
                || matches!(module.absence(symbol.name()), Absence::Possible | Absence::Unlikely)
            {
                continue;
            }
            let message = format!("unused {} `{}`", symbol.kind.noun(), symbol.full_name());
            let diagnostic =
                Diagnostic::new(NAME, definition.header, message).help("use it or remove it");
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

/// Returns the words in the values that could not be parsed, such as objects with a duplicate key.
/// Each may be a reference. Returns `None` if they are not known.
fn unread_words(module: &Module<'_>, context: &ModuleContext<'_>) -> Option<HashSet<String>> {
    let is_separator = |c: char| c != '-' && !unicode_ident::is_xid_continue(c);
    let mut words = HashSet::default();
    for (file, _) in module.files.iter().enumerate().filter(|(_, it)| it.has_unread_values) {
        let source = (context.texts)(file);
        for span in &module.connections.get(file)?.unread {
            // JSON can escape any character of a name.
            let value = source.text.get(span.range()).filter(|value| !value.contains("\\u"))?;
            words.extend(value.split(is_separator).map(str::to_owned));
        }
    }
    Some(words)
}
