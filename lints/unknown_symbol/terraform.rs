//! References in a Terraform module to symbols that it does not define.

use super::NAME;
use crate::diagnostic::{Diagnostic, FileDiagnostic};
use crate::edit::Fix;
use crate::lint::Context;
use crate::suggest::{Budget, did_you_mean, similar_name};
use crate::terraform::{LocalModules, Module, Place, Reference, Symbol, SymbolKind as Kind, Usage};

pub(super) fn check(
    module: &Module<'_>,
    local: LocalModules<'_>,
    _context: &Context<'_>,
    out: &mut Vec<FileDiagnostic>,
) {
    if !module.is_complete {
        return;
    }
    let mut report = |file, diagnostic| out.push(FileDiagnostic { file, diagnostic });
    let mut budget = Budget::default();
    for (file, reference) in module.undefined() {
        report(file, unknown(module, reference, &mut budget));
    }
    for (file, reference) in module.references() {
        if reference.symbol.kind == Kind::Data
            && reference.usage != Usage::Address
            && let Some(known) = module.symbol(&reference.symbol.address)
            && let Some(scope) = known.first.scope
            && (known.file != file || !(scope.start..scope.end).contains(&reference.span.start))
        {
            report(file, out_of_scope(reference));
        }
    }
    for (file, call, output) in module.required_outputs() {
        let called =
            module.symbol(&format!("module.{call}")).and_then(|known| local(known.path()?));
        if let Some(found) =
            called.and_then(|called| unknown_output(called, call, output, &mut budget))
        {
            report(file, found);
        }
    }
}

fn unknown(module: &Module<'_>, reference: &Reference, budget: &mut Budget) -> Diagnostic {
    let symbol = &reference.symbol;
    let (kind, name) = (symbol.kind, symbol.full_name());
    let message = format!("unknown {} `{name}`", kind.noun());
    let diagnostic = Diagnostic::new(NAME, reference.span, message);
    if !budget.spend() {
        return diagnostic.help(definition(symbol));
    }
    match module.intended(symbol) {
        Some(meant) if (meant.kind, meant.type_name()) == (kind, symbol.type_name()) => {
            diagnostic.fix(Fix::rename(reference.name, meant.name()))
        }
        Some(meant) => diagnostic.help(did_you_mean(&meant.address)),
        None => diagnostic.help(match similar_address(module, symbol) {
            Some(meant) => did_you_mean(&meant),
            None => definition(symbol),
        }),
    }
}

/// Returns a similar address whose first part differs, such as `var.region` for `vars.region`.
fn similar_address(module: &Module<'_>, symbol: &Symbol) -> Option<String> {
    let known = module.symbols(symbol.kind).map(|known| known.first.symbol.full_name());
    if let Some(meant) = similar_name(symbol.full_name(), &known.collect::<Vec<_>>()) {
        return Some(meant.to_owned());
    }
    let type_name = symbol.type_name().filter(|_| symbol.kind == Kind::Resource)?;
    let root =
        similar_name(type_name, &["var", "local", "module", "data", "each", "self", "path"])?;
    Some(format!("{root}.{}", symbol.name()))
}

/// Returns the help for a symbol that is not defined.
fn definition(symbol: &Symbol) -> String {
    let name = symbol.name();
    match (symbol.kind, symbol.type_name()) {
        (Kind::Local, _) => format!("define `{name}` in a `locals` block"),
        (Kind::Variable, _) => format!("define it with `variable \"{name}\" {{ … }}`"),
        (Kind::Module, _) => format!("define it with `module \"{name}\" {{ … }}`"),
        (Kind::Resource, _) if matches!(name, "key" | "value") => {
            "use `each`, or the label or `iterator` of a `dynamic` block around it".to_owned()
        }
        (kind, type_name) => {
            let block_type = match kind {
                Kind::Data => "data",
                Kind::Ephemeral => "ephemeral",
                _ => "resource",
            };
            let type_name = type_name.unwrap_or_default();
            format!("define it with `{block_type} \"{type_name}\" \"{name}\" {{ … }}`")
        }
    }
}

fn out_of_scope(reference: &Reference) -> Diagnostic {
    let name = reference.symbol.full_name();
    let message = format!("data source `{name}` is only available in its `check` block");
    Diagnostic::new(NAME, reference.span, message)
        .help("define the data source outside of the `check` block")
}

/// Reports an output that a local module does not have.
fn unknown_output(
    called: &Module<'_>,
    module: &str,
    output: &Place,
    budget: &mut Budget,
) -> Option<Diagnostic> {
    let address = format!("output.{}", output.name);
    if !called.is_complete || called.symbol(&address).is_some() {
        return None;
    }
    let name = &output.name;
    let message = format!("module `{module}` has no output `{name}`");
    let diagnostic = Diagnostic::new(NAME, output.span, message);
    let known = called.symbols(Kind::Output).map(|known| known.first.symbol.name());
    Some(match budget.similar_name(name, known) {
        Some(meant) => diagnostic.fix(Fix::rename(output.span, meant)),
        None => diagnostic.help(format!("define `output \"{name}\"` in the module")),
    })
}
