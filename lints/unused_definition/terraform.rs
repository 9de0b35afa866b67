//! Variables, local values, data sources and providers that a Terraform module never refers to.

use super::fragments::is_listed_original;
use super::{NAME, removal};
use crate::diagnostic::Diagnostic;
use crate::id::{FileId, Id};
use crate::languages::terraform::model::{
    DefinitionDetails, Module, ModuleReferences, NameAbsence, Symbol, SymbolKind, WrittenDefinition,
};
use crate::languages::terraform::pass::ModuleContext;
use crate::source::file_types::Role;
use crate::suggest::SuggestionBudget;
use foldhash::{HashSet, HashSetExt};

pub(super) fn check(context: &ModuleContext<'_>) {
    context.fix_with(removal::add_fixes);

    let module = context.module;
    // A syntax error can hide references.
    if module.files.iter().any(|file| file.is_broken()) {
        return;
    }

    let Some(unread_words) = unread_words(context) else { return };
    let Some(used_symbols) = used_symbols(module, context.references()) else { return };

    for (file, definition) in module.definitions() {
        let symbol = &definition.symbol;
        if !needs_reference(definition) || used_symbols.contains(symbol) {
            continue;
        }

        // A value that could not be parsed may refer to the symbol.
        if unread_words.contains(symbol.name()) {
            continue;
        }

        // A test passes its variables and providers to the module.
        if module.files[file].role == Role::Test && module.symbol(&symbol.address).is_some() {
            continue;
        }

        // A part of the module that cannot be read may use it.
        if !matches!(module.absence(symbol.name()), NameAbsence::Certain | NameAbsence::Probable) {
            continue;
        }

        // The modules that get a copy of the file may use it.
        if is_listed_original(&module.files[file].path, context.files()) {
            continue;
        }

        let message = format!("unused {} `{}`", symbol.kind.noun(), symbol.full_name());
        let diagnostic = Diagnostic::new(NAME, definition.header, message)
            .quoting_no_secret()
            .help("use it or remove it");
        context.report(file, diagnostic);
    }
}

/// Returns the symbols that the module refers to, or probably means to. Returns `None` if there are too
/// many undefined references to search for the intended symbols.
fn used_symbols<'m>(
    module: &'m Module,
    references: &'m ModuleReferences,
) -> Option<HashSet<&'m Symbol>> {
    let mut symbols = HashSet::with_capacity(module.declarations.len());
    symbols.extend(references.all().map(|(_, reference)| &reference.symbol));

    // A misspelled reference is reported instead of the definition.
    let mut budget = SuggestionBudget::default();
    for (_, reference) in references.undefined_references(module) {
        if !budget.spend() {
            return None;
        }
        symbols.extend(module.suggest_symbol(&reference.symbol));
    }
    Some(symbols)
}

/// Checks whether a definition has no effect if nothing refers to it.
fn needs_reference(definition: &WrittenDefinition) -> bool {
    match &definition.details {
        DefinitionDetails::Variable(_) | DefinitionDetails::Local => true,
        DefinitionDetails::Resource(resource) => {
            definition.symbol.kind == SymbolKind::Data
                && !resource.has_conditions
                && resource.check_block.is_none()
        }
        // Only a `provider` block with an alias, such as `aws.west`, needs a reference. Resources use the
        // block without an alias implicitly.
        DefinitionDetails::Provider(provider) => {
            !provider.is_passed_by_caller && definition.symbol.type_name().is_some()
        }
        DefinitionDetails::Output { .. } | DefinitionDetails::Call(_) => false,
    }
}

/// Returns the words in the values that could not be parsed, each of which may be a reference. Returns `None`
/// if the words cannot be determined.
fn unread_words(context: &ModuleContext<'_>) -> Option<HashSet<String>> {
    let is_separator = |c: char| c != '-' && !unicode_ident::is_xid_continue(c);

    let mut words = HashSet::default();
    for (file, references) in FileId::enumerate(&context.references().files) {
        for span in &references.unparsed_values {
            let text = context.text(file);
            let value = text.get(span.range())?;
            // JSON can escape any character of a name.
            if value.contains("\\u") {
                return None;
            }
            words.extend(value.split(is_separator).map(str::to_owned));
        }
    }
    Some(words)
}
