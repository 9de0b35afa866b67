//! References in a Terraform module to symbols that it does not define.

use super::NAME;
use crate::diagnostic::{Diagnostic, Severity};
use crate::id::{FileId, Id};
use crate::messages::unknown_symbol::probable_typo;
use crate::suggest::{SuggestionBudget, did_you_mean, similar_name};
use crate::terraform::model::{
    Module, NameAbsence, Place, Reference, Role, Symbol, SymbolKind, Usage,
};
use crate::terraform::pass::ModuleContext;
use foldhash::HashMap;

pub(super) fn check(context: &ModuleContext<'_>) {
    let mut budget = SuggestionBudget::default();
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
fn check_undefined_references(context: &ModuleContext<'_>, budget: &mut SuggestionBudget) {
    let module = context.module;
    // The same undefined name can occur many times, and each search for a typo spends the budget.
    let mut evidence_by_symbol = HashMap::default();

    for (file, reference) in context.references().undefined_references(module) {
        let symbol = &reference.symbol;
        let evidence = evidence_by_symbol
            .entry(symbol)
            .or_insert_with(|| MistakeEvidence::gather(module, symbol, budget));

        let diagnostic = if evidence.absence == NameAbsence::Certain {
            unknown_with_suggestion(module, reference, budget)
        } else if let Some(intended) = evidence.intended {
            probable_typo(unknown(reference), &intended.address)
        } else if evidence.absence == NameAbsence::Probable {
            unknown(reference)
                .label("not defined, unless an ignored file is generated here")
                .help(how_to_define(symbol))
                .warning()
        } else {
            // A part that cannot be read may define the symbol, so only a typo is reported.
            continue;
        };
        report(context, file, diagnostic);
    }
}

/// The evidence that a reference without a definition is a mistake.
struct MistakeEvidence<'m> {
    /// How certain it is that the module lacks the symbol.
    absence: NameAbsence,
    /// The defined symbol of which the name may be a typo. It is only searched for if the absence is in doubt.
    intended: Option<&'m Symbol>,
}

impl<'m> MistakeEvidence<'m> {
    fn gather(module: &'m Module, symbol: &Symbol, budget: &mut SuggestionBudget) -> Self {
        let absence = module.absence(symbol.name());
        let is_in_doubt = matches!(absence, NameAbsence::Probable | NameAbsence::Possible);
        let intended =
            if is_in_doubt && budget.spend() { module.typo_correction(symbol) } else { None };
        Self { absence, intended }
    }
}

/// Reports the references to a data source of a `check` block that are outside of that block.
fn check_scoped_data_sources(context: &ModuleContext<'_>) {
    for (file, reference) in context.references().all() {
        // An address, as in a `moved` block, does not read the data source.
        if reference.symbol.kind != SymbolKind::Data || reference.usage == Usage::Address {
            continue;
        }

        let Some(data_source) = context.module.symbol(&reference.symbol.address) else { continue };
        let Some(check_block) = data_source.resource().and_then(|details| details.check_block)
        else {
            continue;
        };

        let is_in_block = data_source.file == file && check_block.covers(reference.span);
        if !is_in_block {
            report(context, file, out_of_scope(reference));
        }
    }
}

/// Reports the references to outputs that a called local module does not have.
fn check_outputs_of_calls(context: &ModuleContext<'_>, budget: &mut SuggestionBudget) {
    let module = context.module;
    for output_use in context.references().required_outputs(module) {
        let Some(call) = module.find_by_names(SymbolKind::Module, &[output_use.call]) else {
            continue;
        };

        // Inference reports the outputs that an installed module does not have.
        let is_local = call.source().is_some_and(|source| source.local_path().is_some());
        if !is_local {
            continue;
        }
        let Some(child_module) = context.child_module_of(call) else { continue };

        let output = output_use.output;
        let describe = || {
            let message = format!("module `{}` has no output `{}`", output_use.call, output.name);
            Diagnostic::new(NAME, output.span, message)
        };
        if let Some(diagnostic) =
            check_interface_name(&child_module, SymbolKind::Output, output, budget, &describe)
        {
            // In `depends_on`, Terraform accepts an output that does not exist.
            let severity = Severity::warning_if(output_use.is_dependency);
            report(context, output_use.file, diagnostic.at_most(severity));
        }
    }
}

/// Reports the undefined targets of overrides and plans in tests, such as the `target` of an `override_resource`.
/// Terraform only warns about them.
fn check_test_targets(context: &ModuleContext<'_>, budget: &mut SuggestionBudget) {
    let module = context.module;
    for (file, file_references) in FileId::enumerate(&context.references().files) {
        if module.files[file].role != Role::Test {
            continue;
        }

        // The targets can be in a different module if the test runs one, or if the file only has mocks.
        let runs_other_modules = !file_references.runs.is_empty();
        if runs_other_modules || !has_run_block(file, context) {
            continue;
        }

        for reference in &file_references.references {
            let symbol = &reference.symbol;
            if reference.usage == Usage::Address
                && module.symbol(&symbol.address).is_none()
                && module.severity_if_missing(symbol.name()).is_some()
            {
                context.report(file, unknown_with_suggestion(module, reference, budget).warning());
            }
        }
    }
}

fn has_run_block(file: FileId, context: &ModuleContext<'_>) -> bool {
    let document = context.sources().valid_document(file);
    document.is_some_and(|document| document.top_level().find("run").is_some())
}

/// Creates the diagnostic for an undefined reference, without a help.
fn unknown(Reference { symbol, span, .. }: &Reference) -> Diagnostic {
    Diagnostic::new(NAME, *span, format!("unknown {} `{}`", symbol.kind.noun(), symbol.full_name()))
}

/// Like [`unknown`], with a fix or a help that names the symbol that was probably meant.
fn unknown_with_suggestion(
    module: &Module,
    reference: &Reference,
    budget: &mut SuggestionBudget,
) -> Diagnostic {
    let symbol = &reference.symbol;
    let diagnostic = unknown(reference);
    if !budget.spend() {
        return diagnostic.help(how_to_define(symbol));
    }

    if let Some(intended) = module.suggest_symbol(symbol) {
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
    let defined_names: Vec<_> =
        module.symbols(symbol.kind).map(|declaration| declaration.symbol.full_name()).collect();
    if let Some(suggestion) = similar_name(symbol.full_name(), &defined_names) {
        return Some(suggestion.to_owned());
    }

    // A misspelled prefix such as `vars` is read as the type of a resource.
    if symbol.kind != SymbolKind::Resource {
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
        (SymbolKind::Local, _) => format!("define `{name}` in a `locals` block"),
        (SymbolKind::Variable, _) => format!("define it with `variable \"{name}\" {{ … }}`"),
        (SymbolKind::Module, _) => format!("define it with `module \"{name}\" {{ … }}`"),
        // `rule.value` is probably meant as the iterator of a `dynamic` block.
        (SymbolKind::Resource, _) if matches!(name, "key" | "value") => {
            "use `each`, or the label or `iterator` of a `dynamic` block around it".to_owned()
        }
        (kind, type_name) => {
            let block_type = match kind {
                SymbolKind::Data => "data",
                SymbolKind::Ephemeral => "ephemeral",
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

/// Returns a diagnostic if `module` does not define the name at `place`, which names a variable or an output.
/// `describe` creates the diagnostic without a help.
pub(crate) fn check_interface_name(
    module: &Module,
    kind: SymbolKind,
    place: &Place,
    budget: &mut SuggestionBudget,
    describe: &dyn Fn() -> Diagnostic,
) -> Option<Diagnostic> {
    let name = &place.name;
    if module.find_by_names(kind, &[name]).is_some() {
        return None;
    }

    let absence = module.absence(name);
    match absence {
        NameAbsence::Certain | NameAbsence::Probable => {}
        // A part that cannot be read may define the name, so only a typo is reported.
        NameAbsence::Possible => {
            if !budget.spend() {
                return None;
            }
            return Some(probable_typo(describe(), module.name_correction(kind, name)?));
        }
        // A part that cannot be read probably defines the name.
        NameAbsence::Unlikely => return None,
    }

    let defined_names = module.symbols(kind).map(|declaration| declaration.symbol.name());
    let diagnostic = match budget.similar_name(name, defined_names) {
        Some(suggestion) => describe().suggest(place.span, suggestion),
        None => describe().help(format!("define `{} \"{name}\"` in the module", kind.noun())),
    };
    Some(diagnostic.doubted_if(absence == NameAbsence::Probable))
}
