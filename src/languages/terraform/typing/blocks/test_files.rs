//! Checks test files such as `main.tftest.hcl`. Only `terraform test` evaluates them, and the references
//! in them have unknown types.

use super::bodies::check_item;
use crate::diagnostic::Diagnostic;
use crate::id::FileId;
use crate::languages::terraform::environments::test_run::{directory_of_run, runs_own_module};
use crate::languages::terraform::model::{Module, ReferencedAddress, Symbol, SymbolKind};
use crate::languages::terraform::typing::analysis::context::{
    BlockSection, Occasions, TestedModule,
};
use crate::languages::terraform::typing::analysis::evaluator::BlockEvaluator;
use crate::languages::terraform::typing::analysis::facts::ModuleFacts;
use crate::languages::terraform::typing::references::named_attributes::find_unknown_attribute;
use crate::messages::invalid_reference::terraform as invalid_reference;
use crate::messages::{reference_cycle, unknown_symbol};
use crate::semantic::types::{Certainty, TypeProblem, ValueReference};
use crate::span::Span;
use crate::suggest::{did_you_mean, similar_name};
use crate::syntax::document::{BodyItems, Node};

/// Checks the calls and operators in a test, and the attributes of the resources of this module.
pub(crate) fn check_test_file(evaluator: &mut BlockEvaluator<'_>, file: FileId) {
    evaluator.context.section = BlockSection::Test;
    evaluator.context.limit(Occasions::ForSomeInputs);

    for item in evaluator.facts.sources.top_level(file).filter(|item| !item.is("variable")) {
        if !item.is("run") || item.is_json() {
            evaluator.context.tested_module = TestedModule::Unknown;
            check_item(evaluator, item);
            continue;
        }

        let tested_module = module_of_run(item, evaluator.facts);
        for nested in item.items().iter() {
            let is_assertion = nested.is("assert") && nested.is_block();

            // The other items of a run with another module have addresses, which `checks::test_runs` looks up.
            evaluator.context.tested_module = match &tested_module {
                TestedModule::Other(_) if !is_assertion => TestedModule::Unknown,
                _ => tested_module.clone(),
            };
            if is_assertion {
                check_assertion(evaluator, nested);
            } else {
                check_item(evaluator, nested);
            }
        }
    }
}

/// Returns the module that a `run` block runs.
fn module_of_run(run: Node<'_>, facts: &ModuleFacts<'_>) -> TestedModule {
    if runs_own_module(run) {
        return TestedModule::Own;
    }

    // The source starts at the module that is tested, which is not known for tests in a directory of their own.
    match directory_of_run(run, facts.module, facts.files) {
        Some(directory) if !run.is_json() && facts.module.has_primary_file() => {
            TestedModule::Other(facts.files.get(&directory))
        }
        _ => TestedModule::Unknown,
    }
}

/// Checks the items of an `assert` block, whose condition has to refer to something.
fn check_assertion(evaluator: &mut BlockEvaluator<'_>, assertion: Node<'_>) {
    for item in assertion.items().iter() {
        let references_before = evaluator.reference_counts.total;
        check_item(evaluator, item);

        let has_references = evaluator.reference_counts.total > references_before;
        if item.is("condition") && !has_references && item.tree().is_some() {
            // Terraform rejects it whenever it loads the tests, as `init` does.
            evaluator.with_saved_context(|evaluator| {
                evaluator.context.occasions = Occasions::Always;
                evaluator.report_mistake(invalid_reference::constant_condition(item.value_span()));
            });
        }
    }
}

/// Returns the problem of a reference in a test: a `run` block that is unknown or comes later, or an
/// unknown output or attribute.
pub(crate) fn check_test_reference(
    evaluator: &BlockEvaluator<'_>,
    reference: &ValueReference<'_>,
) -> Option<TypeProblem> {
    let diagnostic = match (reference.root, &evaluator.context.tested_module) {
        ("run", _) => check_run_reference(evaluator, reference)?,
        (_, TestedModule::Unknown) => return None,
        ("output", TestedModule::Own) => check_output_name(evaluator.facts.module, reference, 0)?,
        ("output", TestedModule::Other(module)) => check_output_name(module, reference, 0)?,
        (_, TestedModule::Own) => return find_unknown_attribute(evaluator, reference),
        (_, TestedModule::Other(module)) => check_address(module, reference)?,
    };
    Some(TypeProblem::failure(Certainty::Possible, diagnostic))
}

/// Checks a reference such as `run.setup.id`.
fn check_run_reference(
    evaluator: &BlockEvaluator<'_>,
    reference: &ValueReference<'_>,
) -> Option<Diagnostic> {
    let name = reference.name(0)?;
    let top_level = evaluator.facts.sources.valid_document(evaluator.current_file())?.top_level();
    let runs = || top_level.blocks("run", 1);

    let Some(run) = runs().find(|run| run.label().is_some_and(|label| label.text == name)) else {
        let labels: Vec<_> = runs().filter_map(|run| Some(run.label()?.text)).collect();
        let labels: Vec<&str> = labels.iter().map(AsRef::as_ref).collect();
        let span = reference.steps[0].span;
        return Some(unknown_name(span, "run", name, &labels));
    };

    if is_unfinished_at(reference.span, run, top_level) {
        return Some(reference_cycle::unfinished_run(reference.span_to(1), name));
    }

    match module_of_run(run, evaluator.facts) {
        TestedModule::Own => check_output_name(evaluator.facts.module, reference, 1),
        TestedModule::Other(module) => check_output_name(&module, reference, 1),
        TestedModule::Unknown => None,
    }
}

/// Checks that another `module` defines what a reference starts with. For the module of the test file itself, the pass
/// of `unknown-symbol` does that.
fn check_address(module: &Module, reference: &ValueReference<'_>) -> Option<Diagnostic> {
    // A test can set variables that the module does not declare.
    if matches!(reference.root, "var" | "path" | "terraform" | "tofu" | "symbols") {
        return None;
    }

    let address = ReferencedAddress::read(reference.root, |step| reference.name(step))?;
    if module.referenced(address).is_some() || module.may_hide(&[address.name]) {
        return None;
    }

    let symbol = address.with_names(|names| Symbol::new(address.kind, names));
    let names: Vec<&str> =
        module.symbols(symbol.kind).map(|other| other.symbol.full_name()).collect();
    let span = reference.span_to(address.step_count);
    let diagnostic = unknown_symbol::unknown(span, symbol.kind.noun(), symbol.full_name(), None);
    Some(match similar_name(symbol.full_name(), &names) {
        Some(name) => diagnostic.help(did_you_mean(name)),
        None => diagnostic,
    })
}

/// Checks whether a `run` block has not finished yet when the reference at `span` is evaluated.
fn is_unfinished_at(span: Span, run: Node<'_>, top_level: BodyItems<'_>) -> bool {
    // The order of the runs is only checked in native syntax.
    if run.is_json() {
        return false;
    }
    if span.start >= run.extent().end {
        return false;
    }

    // A reference outside of the runs, as in a `provider` block, is evaluated when it is needed.
    if !top_level.blocks("run", 1).any(|other| other.extent().covers(span)) {
        return false;
    }

    let is_self_reference = run.extent().covers(span);
    is_self_reference || !may_be_parallel(top_level)
}

/// Checks that a step of a reference is the name of an output of a `module`. It is step 0 in `output.id`, and
/// step 1 in `run.setup.id`.
fn check_output_name(
    module: &Module,
    reference: &ValueReference<'_>,
    step: usize,
) -> Option<Diagnostic> {
    let name = reference.name(step)?;

    // The output may be in a part of the module that cannot be read.
    if module.may_hide(&[name]) {
        return None;
    }
    if module.find_by_names(SymbolKind::Output, &[name]).is_some() {
        return None;
    }

    let names: Vec<&str> =
        module.symbols(SymbolKind::Output).map(|output| output.symbol.name()).collect();
    let span = reference.steps[step].span;
    Some(unknown_name(span, "output", name, &names))
}

fn unknown_name(span: Span, noun: &str, name: &str, candidates: &[&str]) -> Diagnostic {
    unknown_symbol::unknown(span, noun, name, similar_name(name, candidates))
}

/// Checks whether a test file sets `parallel`. Its runs are then ordered by their references.
fn may_be_parallel(top_level: BodyItems<'_>) -> bool {
    top_level.iter().any(|block| block.attribute("parallel").is_some())
}
