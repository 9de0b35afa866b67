//! References in a Terraform module to symbols that it does not define.

use super::NAME;
use crate::diagnostic::{Diagnostic, Severity};
use crate::edit::Fix;
use crate::messages::unknown_symbol::probable_typo;
use crate::suggest::{Budget, did_you_mean, similar_name};
use crate::syntax::comments::without_comments;
use crate::terraform::model::{
    Absence, Declaration, Module, Place, Reference, Role, Symbol, SymbolKind as Kind, Usage,
};
use crate::terraform::pass::ModuleContext;
use crate::text::find_word;
use foldhash::HashMap;

pub(super) fn check(context: &ModuleContext<'_>) {
    let module = context.module;
    let references = context.references();
    let report = |file, diagnostic: Diagnostic| {
        let severity = context.severity_at(file, diagnostic.span);
        context.report(file, diagnostic.at_most(severity));
    };
    let mut budget = Budget::default();
    // A module with gaps can use the same undefined name many times.
    let mut verdicts = HashMap::default();
    for (file, reference) in references.undefined(module) {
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
                report(file, undefined(reference).label(label).help(definition(symbol)).warning());
            }
            (_, Some(suggestion)) => {
                report(file, probable_typo(undefined(reference), &suggestion.address));
            }
            _ => {}
        }
    }
    for (file, reference) in references.all() {
        if reference.symbol.kind == Kind::Data
            && reference.usage != Usage::Address
            && let Some(known) = module.symbol(&reference.symbol.address)
            && let Some(block) = known.resource().and_then(|data| data.check_block)
            && (known.file != file || !block.covers(reference.span))
        {
            report(file, out_of_scope(reference));
        }
    }
    check_test_targets(context, &mut budget);
    for required in references.required_outputs(module) {
        // Inference reports the outputs that an installed module does not have.
        let is_local =
            |call: &&Declaration| call.source().is_some_and(|source| source.local_path().is_some());
        if let Some(call) = module.named(Kind::Module, &[required.call]).filter(is_local)
            && let Some(called) = context.called(call)
            && let Some(found) =
                unknown_output(&called, required.call, required.output, &mut budget)
        {
            report(required.file, found.at_most(Severity::warning_if(required.is_dependency)));
        }
    }
}

/// Reports the targets of overrides and plans in tests that do not exist. Terraform only warns of them.
fn check_test_targets(context: &ModuleContext<'_>, budget: &mut Budget) {
    let module = context.module;
    for (file, found) in context.references().files.iter().enumerate() {
        // The targets in a file of mocks, or in a test that runs other modules, can be in those.
        let has_run = || find_word(&without_comments(&context.text(file)), "run").is_some();
        if module.files[file].role != Role::Test || !found.runs.is_empty() || !has_run() {
            continue;
        }
        for reference in found.references.iter().filter(|found| found.usage == Usage::Address) {
            let symbol = &reference.symbol;
            if module.symbol(&symbol.address).is_none()
                && module.absence(symbol.name()) == Absence::Certain
            {
                context.report(file, unknown(module, reference, budget).warning());
            }
        }
    }
}

fn undefined(Reference { symbol, span, .. }: &Reference) -> Diagnostic {
    Diagnostic::new(NAME, *span, format!("unknown {} `{}`", symbol.kind.noun(), symbol.full_name()))
}

fn unknown(module: &Module, reference: &Reference, budget: &mut Budget) -> Diagnostic {
    let symbol = &reference.symbol;
    let diagnostic = undefined(reference);
    if !budget.spend() {
        return diagnostic.help(definition(symbol));
    }
    match module.intended(symbol) {
        Some(suggestion)
            if (suggestion.kind, suggestion.type_name()) == (symbol.kind, symbol.type_name()) =>
        {
            diagnostic.fix(Fix::rename(reference.name, suggestion.name()))
        }
        Some(suggestion) => diagnostic.help(did_you_mean(&suggestion.address)),
        None => diagnostic.help(match similar_address(module, symbol) {
            Some(suggestion) => did_you_mean(&suggestion),
            None => definition(symbol),
        }),
    }
}

/// Returns a similar address whose first part differs, such as `var.region` for `vars.region`.
fn similar_address(module: &Module, symbol: &Symbol) -> Option<String> {
    let known = module.symbols(symbol.kind).map(|known| known.symbol.full_name());
    if let Some(suggestion) = similar_name(symbol.full_name(), &known.collect::<Vec<_>>()) {
        return Some(suggestion.to_owned());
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
    called: &Module,
    module: &str,
    output: &Place,
    budget: &mut Budget,
) -> Option<Diagnostic> {
    if called.named(Kind::Output, &[&output.name]).is_some() {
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
    let known = called.symbols(Kind::Output).map(|known| known.symbol.name());
    Some(match budget.similar_name(name, known) {
        Some(suggestion) => diagnostic.fix(Fix::rename(output.span, suggestion)),
        None => diagnostic.help(format!("define `output \"{name}\"` in the module")),
    })
}
