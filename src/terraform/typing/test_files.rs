//! Checks test files such as `main.tftest.hcl`. Only `terraform test` evaluates them, and the references
//! in them have unknown types.

use super::bodies::check_item;
use super::context::{BlockSection, Occasions};
use super::evaluator::BlockEvaluator;
use super::named_attributes::find_unknown_attribute;
use crate::diagnostic::Diagnostic;
use crate::id::FileId;
use crate::messages::{reference_cycle, unknown_symbol};
use crate::span::Span;
use crate::suggest::similar_name;
use crate::syntax::document::{BodyItems, Node};
use crate::terraform::model::SymbolKind;
use crate::terraform::test_run::runs_own_module;
use crate::types::{Certainty, TypeProblem, ValueReference};

/// Checks the calls and operators in a test, and the attributes of the resources of this module.
pub(super) fn check_test_file(evaluator: &mut BlockEvaluator<'_>, file: FileId) {
    evaluator.context.section = BlockSection::Test;
    evaluator.context.limit(Occasions::ForSomeInputs);

    for item in evaluator.facts.sources.top_level(file).filter(|item| !item.is("variable")) {
        evaluator.context.is_in_run_of_module = item.is("run") && runs_own_module(item);
        check_item(evaluator, item);
    }
}

/// Returns the problem of a reference in a test: a `run` block that is unknown or comes later, or an
/// unknown output or attribute.
pub(super) fn check_test_reference(
    evaluator: &BlockEvaluator<'_>,
    reference: &ValueReference<'_>,
) -> Option<TypeProblem> {
    let diagnostic = match reference.root {
        "run" => check_run_reference(evaluator, reference)?,
        // A `run` block with a `module` block refers to the objects of that module.
        _ if !evaluator.context.is_in_run_of_module => return None,
        "output" => check_output_name(evaluator, reference, 0)?,
        _ => return find_unknown_attribute(evaluator, reference),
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

    // Only the outputs of this module are known.
    if runs_own_module(run) { check_output_name(evaluator, reference, 1) } else { None }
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

/// Checks that a step of a reference is the name of an output of this module. It is step 0 in `output.id`, and
/// step 1 in `run.setup.id`.
fn check_output_name(
    evaluator: &BlockEvaluator<'_>,
    reference: &ValueReference<'_>,
    step: usize,
) -> Option<Diagnostic> {
    let name = reference.name(step)?;
    let module = evaluator.facts.module;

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
