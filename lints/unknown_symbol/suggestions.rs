//! The diagnostic for an undefined reference in a Terraform module, with a suggestion of what was meant.
//!
//! ```hcl
//! a = var.regoin  # the fix changes the name to `region`
//! b = vars.region # the fix writes `var.region`
//! c = var.zone    # nothing is similar, so the help shows how to define it
//! ```

use super::NAME;
use super::guesses::UndefinedReference;
use crate::diagnostic::{Diagnostic, UnitDiagnostic};
use crate::languages::terraform::grammar::RESERVED_VARIABLE_NAMES;
use crate::languages::terraform::model::{Module, Reference, Symbol, SymbolKind};
use crate::languages::terraform::pass::ModuleContext;
use crate::semantic::types::convert;
use crate::suggest::{SuggestionBudget, did_you_mean, similar_name};

/// Creates the diagnostic for an undefined reference, without a help.
pub(super) fn unknown_reference(Reference { symbol, span, .. }: &Reference) -> Diagnostic {
    Diagnostic::new(NAME, *span, format!("unknown {} `{}`", symbol.kind.noun(), symbol.full_name()))
}

/// Like [`unknown_reference`], with a fix or a help that names the symbol that was probably meant.
pub(super) fn unknown_with_suggestion(
    undefined: &UndefinedReference<'_, '_>,
    budget: &mut SuggestionBudget,
) -> Diagnostic {
    let module = undefined.context.module;
    let reference = undefined.reference;
    let symbol = &reference.symbol;
    let diagnostic = unknown_reference(reference);
    if !budget.spend() {
        return diagnostic.help_if_any(how_to_define(symbol));
    }

    if let Some((help, edits)) = undefined.as_subtraction() {
        return diagnostic.help(help).fix_from_help(edits);
    }
    if let Some(help) = undefined.as_misdeclared() {
        return diagnostic.help(help);
    }
    if let Some(code) = undefined.correction() {
        return diagnostic.suggest(reference.span, &code);
    }

    let iterators = undefined.possible_iterators();
    if let Some(innermost) = iterators.last() {
        let names: Vec<&str> = iterators.iter().map(String::as_str).collect();
        let similar = symbol.type_name().and_then(|root| similar_name(root, &names));
        let code = format!("{}.{}", similar.unwrap_or(innermost), symbol.name());
        return match similar {
            Some(_) if undefined.is_replaceable() => diagnostic.suggest(reference.span, &code),
            _ => diagnostic.help(format!("write `{code}`")),
        };
    }

    if let Some(intended) = module.suggest_symbol(symbol) {
        // locals { zone = var.zone }
        if module.symbol(&intended.address).is_some_and(|target| undefined.may_close_cycle(target))
        {
            return diagnostic.help_if_any(how_to_define(symbol));
        }
        return suggest_symbol(diagnostic, reference, intended);
    }

    let help = undefined
        .as_element_or_block()
        .or_else(|| undefined.as_incomplete_address())
        .or_else(|| undefined.as_other_root())
        .or_else(|| Some(did_you_mean(&similar_address(module, symbol)?)))
        .or_else(|| undefined.in_child_module())
        .or_else(|| undefined.as_related_name())
        .or_else(|| how_to_define(symbol));
    match help {
        Some(help) => diagnostic.help(help),
        None => undefined.explain_as_text(diagnostic),
    }
}

/// Suggests the `intended` symbol, with a fix if only the last name of the address differs.
fn suggest_symbol(diagnostic: Diagnostic, reference: &Reference, intended: &Symbol) -> Diagnostic {
    if intended.kind == reference.symbol.kind
        && intended.type_name() == reference.symbol.type_name()
    {
        diagnostic.suggest(reference.name, intended.name())
    } else {
        diagnostic.help(did_you_mean(&intended.address))
    }
}

/// Returns a similar address whose first part differs, such as `var.region` for `vars.region`.
fn similar_address(module: &Module, symbol: &Symbol) -> Option<String> {
    let defined_names: Vec<_> =
        module.symbols(symbol.kind).map(|declaration| declaration.symbol.full_name()).collect();
    if let Some(suggestion) = similar_name(symbol.full_name(), &defined_names) {
        return Some(format!("{}{suggestion}", symbol.kind.prefix()));
    }

    // A misspelled prefix such as `vars` is read as the type of a resource.
    if symbol.kind != SymbolKind::Resource {
        return None;
    }
    let prefixes = ["var", "local", "module", "data", "each", "self", "path"];
    let prefix = similar_name(symbol.type_name()?, &prefixes)?;
    Some(format!("{prefix}.{}", symbol.name()))
}

/// Turns the fix for a misspelled variable into a help if that variable does not fit the argument that it sets. The
/// fix would only cause another error.
pub(super) fn review_suggestions(
    context: &ModuleContext<'_>,
    diagnostics: &mut [&mut UnitDiagnostic],
) {
    for UnitDiagnostic { file, diagnostic } in diagnostics.iter_mut().map(|entry| &mut **entry) {
        let Some(suggestion) = diagnostic.suggestion() else { continue };
        let Some(argument) = context.sources().attribute_at(*file, diagnostic.span) else {
            continue;
        };
        if argument.value_span() != diagnostic.span
            || ![argument.text(diagnostic.span), suggestion]
                .iter()
                .any(|code| code.starts_with("var."))
        {
            continue;
        }

        let Some(value) = context.interface().variable_type(suggestion.trim_start_matches("var."))
        else {
            continue;
        };
        let in_child_module = || {
            let call = context.declaration_at(*file, diagnostic.span)?;
            context.interface().called_interface(call)?.variable_type(&argument.name()).cloned()
        };
        let in_provider =
            context.schema_of_argument(argument).map(|member| member.constraint_for(value));
        if in_provider
            .or_else(in_child_module)
            .is_some_and(|target| convert(value, &target).is_err())
        {
            diagnostic.replace_fix_with_help();
        }
    }
}

/// Returns the help for a symbol that is not defined, unless no definition can have its address.
pub(super) fn how_to_define(symbol: &Symbol) -> Option<String> {
    let name = symbol.name();
    Some(match (symbol.kind, symbol.type_name()) {
        (SymbolKind::Variable, _) if RESERVED_VARIABLE_NAMES.contains(&name) => {
            format!("a variable cannot be named `{name}`; declare it with another name")
        }
        (SymbolKind::Local, _) => format!("define `{name}` in a `locals` block"),
        (SymbolKind::Variable, _) => format!("define it with `variable \"{name}\" {{ … }}`"),
        (SymbolKind::Module, _) => format!("define it with `module \"{name}\" {{ … }}`"),
        // `rule.value` is probably meant as the iterator of a `dynamic` block.
        (SymbolKind::Resource, _) if matches!(name, "key" | "value") => {
            "use `each`, or the label or `iterator` of a `dynamic` block around it".to_owned()
        }
        // A resource type starts with the name of a provider and `_`.
        (SymbolKind::Resource, Some(type_name)) if !type_name.contains('_') => return None,
        (kind, type_name) => {
            let block_type = kind.block_type();
            let type_name = type_name.unwrap_or_default();
            format!("define it with `{block_type} \"{type_name}\" \"{name}\" {{ … }}`")
        }
    })
}
