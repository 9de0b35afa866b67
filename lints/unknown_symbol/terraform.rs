//! References in a Terraform module to symbols that it does not define.

use super::NAME;
use crate::diagnostic::{Diagnostic, FileDiagnostic};
use crate::edit::Fix;
use crate::messages::unknown_symbol::probable_typo;
use crate::suggest::{Budget, did_you_mean, similar_name};
use crate::terraform::{
    Absence, LocalModules, Module, ModuleContext, Place, Reference, Symbol, SymbolKind as Kind,
    Usage,
};
use foldhash::HashMap;

pub(super) fn check(
    module: &Module<'_>,
    local: LocalModules<'_>,
    _context: &ModuleContext<'_>,
    out: &mut Vec<FileDiagnostic>,
) {
    let mut report = |file, diagnostic| out.push(FileDiagnostic { file, diagnostic });
    let mut budget = Budget::default();
    // A module with gaps can use the same undefined name many times.
    let mut verdicts = HashMap::default();
    for (file, reference) in module.undefined() {
        let symbol = &reference.symbol;
        let verdict = verdicts.entry(symbol).or_insert_with(|| {
            let absence = module.absence(symbol.name());
            let is_searched =
                matches!(absence, Absence::Probable | Absence::Possible) && budget.spend();
            (absence, is_searched.then(|| module.misspelled(symbol)).flatten())
        });
        match *verdict {
            (Absence::Certain, _) | (Absence::Probable, Some(_)) => {
                report(file, unknown(module, reference, &mut budget));
            }
            (Absence::Probable, None) => {
                let label = "not defined, unless an ignored file is generated here";
                report(file, undefined(reference).label(label).help(definition(symbol)).mild());
            }
            (_, Some(meant)) => report(file, probable_typo(undefined(reference), &meant.address)),
            _ => {}
        }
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
    for required in module.required_outputs() {
        let call = module.symbol(&format!("module.{}", required.call));
        let called = call.and_then(|call| local(call.path()?));
        if let Some(mut found) = called
            .and_then(|called| unknown_output(called, required.call, required.output, &mut budget))
        {
            found.mild |= required.is_dependency;
            report(required.file, found);
        }
    }
}

fn undefined(Reference { symbol, span, .. }: &Reference) -> Diagnostic {
    Diagnostic::new(NAME, *span, format!("unknown {} `{}`", symbol.kind.noun(), symbol.full_name()))
}

fn unknown(module: &Module<'_>, reference: &Reference, budget: &mut Budget) -> Diagnostic {
    let symbol = &reference.symbol;
    let diagnostic = undefined(reference);
    if !budget.spend() {
        return diagnostic.help(definition(symbol));
    }
    match module.intended(symbol) {
        Some(meant) if (meant.kind, meant.type_name()) == (symbol.kind, symbol.type_name()) => {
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
    if called.symbol(&address).is_some() {
        return None;
    }
    let name = &output.name;
    let message = format!("module `{module}` has no output `{name}`");
    let diagnostic = Diagnostic::new(NAME, output.span, message);
    match called.absence(name) {
        Absence::Certain | Absence::Probable => {}
        Absence::Possible if budget.spend() => {
            return Some(probable_typo(diagnostic, called.misspelled_name(Kind::Output, name)?));
        }
        _ => return None,
    }
    let known = called.symbols(Kind::Output).map(|known| known.first.symbol.name());
    Some(match budget.similar_name(name, known) {
        Some(meant) => diagnostic.fix(Fix::rename(output.span, meant)),
        None => diagnostic.help(format!("define `output \"{name}\"` in the module")),
    })
}
