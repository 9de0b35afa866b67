//! References in a Terraform module to symbols that it does not define.

use super::NAME;
use crate::diagnostic::{Diagnostic, Severity};
use crate::id::{FileId, Id};
use crate::messages::unknown_symbol::probable_typo;
use crate::suggest::{Budget, did_you_mean, similar_name};
use crate::terraform::model::{
    Absence, Module, Place, Reference, Role, Symbol, SymbolKind as Kind, Usage,
};
use crate::terraform::pass::ModuleContext;
use foldhash::HashMap;

pub(super) fn check(context: &ModuleContext<'_>) {
    let mut budget = Budget::default();
    check_undefined_references(context, &mut budget);
    check_scoped_data_sources(context);
    check_test_targets(context, &mut budget);
    check_outputs_of_calls(context, &mut budget);
}

/// Reports a diagnostic, as a warning if Terraform may never evaluate its place.
fn report(context: &ModuleContext<'_>, file: FileId, diagnostic: Diagnostic) {
    let severity = context.severity_at(file, diagnostic.span);
    context.report(file, diagnostic.at_most(severity));
}

/// Reports the references without a definition. If parts of the module cannot be read, the diagnostic
/// depends on how likely it is that they have the definition.
fn check_undefined_references(context: &ModuleContext<'_>, budget: &mut Budget) {
    let module = context.module;
    // The same undefined name can occur many times, and each search for a typo spends the budget.
    let mut evidence_by_symbol = HashMap::default();

    for (file, reference) in context.references().undefined(module) {
        let symbol = &reference.symbol;
        let evidence = evidence_by_symbol
            .entry(symbol)
            .or_insert_with(|| evidence_of_mistake(module, symbol, budget));

        let diagnostic = match *evidence {
            (Absence::Certain, _) => unknown_with_suggestion(module, reference, budget),
            (Absence::Probable, None) => unknown(reference)
                .label("not defined, unless an ignored file is generated here")
                .help(how_to_define(symbol))
                .warning(),
            // A part that cannot be read may define the symbol, so only a typo is reported.
            (_, Some(suggestion)) => probable_typo(unknown(reference), &suggestion.address),
            (_, None) => continue,
        };
        report(context, file, diagnostic);
    }
}

/// Returns how certain it is that the module lacks `symbol`. If that is in doubt, also returns the defined
/// symbol of which `symbol` may be a typo.
fn evidence_of_mistake<'m>(
    module: &'m Module,
    symbol: &Symbol,
    budget: &mut Budget,
) -> (Absence, Option<&'m Symbol>) {
    let absence = module.absence(symbol.name());
    if matches!(absence, Absence::Probable | Absence::Possible) && budget.spend() {
        (absence, module.typo_correction(symbol))
    } else {
        (absence, None)
    }
}

/// Reports the references to a data source of a `check` block that are outside of that block.
fn check_scoped_data_sources(context: &ModuleContext<'_>) {
    for (file, reference) in context.references().all() {
        // An address, as in a `moved` block, does not read the data source.
        if reference.symbol.kind == Kind::Data
            && reference.usage != Usage::Address
            && let Some(known) = context.module.symbol(&reference.symbol.address)
            && let Some(block) = known.resource().and_then(|data| data.check_block)
            && (known.file != file || !block.covers(reference.span))
        {
            report(context, file, out_of_scope(reference));
        }
    }
}

/// Reports the references to outputs that a called local module does not have.
fn check_outputs_of_calls(context: &ModuleContext<'_>, budget: &mut Budget) {
    let module = context.module;
    for required in context.references().required_outputs(module) {
        let Some(call) = module.named(Kind::Module, &[required.call]) else { continue };
        // Inference reports the outputs that an installed module does not have.
        let is_local = call.source().is_some_and(|source| source.local_path().is_some());

        let output = required.output;
        let describe = || {
            let message = format!("module `{}` has no output `{}`", required.call, output.name);
            Diagnostic::new(NAME, output.span, message)
        };
        if is_local
            && let Some(called) = context.called(call)
            && let Some(diagnostic) =
                check_interface_name(&called, Kind::Output, output, budget, &describe)
        {
            // In `depends_on`, Terraform accepts an output that does not exist.
            let severity = Severity::warning_if(required.is_dependency);
            report(context, required.file, diagnostic.at_most(severity));
        }
    }
}

/// Reports the targets of overrides and plans in tests that do not exist. Terraform only warns of them.
fn check_test_targets(context: &ModuleContext<'_>, budget: &mut Budget) {
    let module = context.module;
    for (file, in_file) in FileId::enumerate(&context.references().files) {
        let has_run_block = || {
            let document = context.sources().valid_document(file);
            document.is_some_and(|document| document.top_level().find("run").is_some())
        };
        let runs_other_modules = !in_file.runs.is_empty();
        // The targets can be in a different module if the test runs one, or if the file only has mocks.
        if module.files[file].role != Role::Test || runs_other_modules || !has_run_block() {
            continue;
        }

        for reference in in_file.references.iter().filter(|found| found.usage == Usage::Address) {
            let symbol = &reference.symbol;
            if module.symbol(&symbol.address).is_none() && module.lacks(symbol.name()).is_some() {
                context.report(file, unknown_with_suggestion(module, reference, budget).warning());
            }
        }
    }
}

fn unknown(Reference { symbol, span, .. }: &Reference) -> Diagnostic {
    Diagnostic::new(NAME, *span, format!("unknown {} `{}`", symbol.kind.noun(), symbol.full_name()))
}

/// Like [`unknown`], with a fix or a help that names the symbol that was probably meant.
fn unknown_with_suggestion(
    module: &Module,
    reference: &Reference,
    budget: &mut Budget,
) -> Diagnostic {
    let symbol = &reference.symbol;
    let diagnostic = unknown(reference);
    if !budget.spend() {
        return diagnostic.help(how_to_define(symbol));
    }

    if let Some(intended) = module.intended(symbol) {
        // The fix only replaces the last name of the address.
        if intended.kind == symbol.kind && intended.type_name() == symbol.type_name() {
            return diagnostic.suggest(reference.name, intended.name());
        }
        return diagnostic.help(did_you_mean(&intended.address));
    }

    match similar_address(module, symbol) {
        Some(suggestion) => diagnostic.help(did_you_mean(&suggestion)),
        None => diagnostic.help(how_to_define(symbol)),
    }
}

/// Returns a similar address whose first part differs, such as `var.region` for `vars.region`.
fn similar_address(module: &Module, symbol: &Symbol) -> Option<String> {
    let known: Vec<_> = module.symbols(symbol.kind).map(|known| known.symbol.full_name()).collect();
    if let Some(suggestion) = similar_name(symbol.full_name(), &known) {
        return Some(suggestion.to_owned());
    }

    // A misspelled prefix such as `vars` is read as the type of a resource.
    if symbol.kind != Kind::Resource {
        return None;
    }
    let prefixes = ["var", "local", "module", "data", "each", "self", "path"];
    let prefix = similar_name(symbol.type_name()?, &prefixes)?;
    Some(format!("{prefix}.{}", symbol.name()))
}

/// Returns the help for a symbol that is not defined.
fn how_to_define(symbol: &Symbol) -> String {
    let name = symbol.name();
    match (symbol.kind, symbol.type_name()) {
        (Kind::Local, _) => format!("define `{name}` in a `locals` block"),
        (Kind::Variable, _) => format!("define it with `variable \"{name}\" {{ … }}`"),
        (Kind::Module, _) => format!("define it with `module \"{name}\" {{ … }}`"),
        // `rule.value` is probably meant as the iterator of a `dynamic` block.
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

/// Returns a diagnostic if `module` has no variable or output, as `kind` says, with the name at `place`.
/// `describe` creates the diagnostic without a help.
pub(crate) fn check_interface_name(
    module: &Module,
    kind: Kind,
    place: &Place,
    budget: &mut Budget,
    describe: &dyn Fn() -> Diagnostic,
) -> Option<Diagnostic> {
    let name = &place.name;
    if module.named(kind, &[name]).is_some() {
        return None;
    }

    match module.absence(name) {
        Absence::Certain | Absence::Probable => {}
        // A part that cannot be read may define the name, so only a typo is reported.
        Absence::Possible if budget.spend() => {
            return Some(probable_typo(describe(), module.name_correction(kind, name)?));
        }
        // The name is probably in such a part, or the budget for the search for typos is spent.
        Absence::Possible | Absence::Unlikely => return None,
    }

    let known = module.symbols(kind).map(|known| known.symbol.name());
    let diagnostic = match budget.similar_name(name, known) {
        Some(suggestion) => describe().suggest(place.span, suggestion),
        None => describe().help(format!("define `{} \"{name}\"` in the module", kind.noun())),
    };
    Some(diagnostic.doubted_if(module.absence(name) == Absence::Probable))
}
