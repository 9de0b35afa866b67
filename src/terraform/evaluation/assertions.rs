//! Decides the assertions of tests with the variables, mocks and overrides of their runs.
//!
//! ```hcl
//! run "name" {
//!   variables { stage = "dev" }
//!
//!   assert {
//!     condition     = output.name == "shop-prod" # false, since the name is `shop-dev`
//!     error_message = "Wrong name."
//!   }
//! }
//! ```

use super::ScenarioResults;
use super::expression_walk::ExpressionWalk;
use super::layers::InputLayer;
use super::mocks::RunMocks;
use super::planner::{ANSWER_STEPS, Planner};
use super::test_runs::scenario_of_run;
use super::value_files::ValueReader;
use crate::db::Files;
use crate::diagnostic::omission::{OmissionKind, UncheckedValues};
use crate::id::DeclarationId;
use crate::messages::{failed_validation, invalid_call, invalid_index, missing_instance};
use crate::syntax::document::{Node, ValueTree};
use crate::syntax::parse::unwrapped;
use crate::syntax::reach::visit_parts;
use crate::terraform::environments::guess::EnvironmentGuess;
use crate::terraform::model::{ModuleSources, SymbolKind};
use crate::terraform::reporter::ValueFinding;
use crate::terraform::test_run::{TestRun, runs_own_module};
use crate::terraform::typing::Typing;
use crate::terraform::typing::evaluator::BlockEvaluator;
use crate::types::{
    Certainty, InferredValue, Marks, StepBudget, Type, TypeProblem, convert, infer,
};
use hcl_edit::expr::{BinaryOp, Expression};
use std::rc::Rc;

/// The lints for code that selects something which does not exist. A test fails there, whatever its providers do.
const FAILED_SELECTIONS: [&str; 3] =
    [invalid_index::NAME, missing_instance::NAME, invalid_call::NAME];

/// Adds a warning to `results` for each assertion that cannot pass.
pub(super) fn report_failures(
    typing: &Typing,
    sources: &ModuleSources<'_>,
    results: &mut ScenarioResults,
    files: Files<'_>,
) {
    let runs = TestRun::all(sources);
    if runs.is_empty() {
        return;
    }

    let guess = EnvironmentGuess::of(sources.module, files);
    let tests = ModuleTests {
        typing,
        sources,
        automatic_files: ValueReader::new(typing, files).read_automatic_files(&guess),
        budget: Rc::new(StepBudget::with_steps(ANSWER_STEPS)),
        files,
    };

    for (position, &run) in runs.iter().enumerate() {
        let conditions = conditions_to_decide(run);
        if conditions.is_empty() {
            continue;
        }

        let planner = tests.plan(run, &runs[..position]);
        for condition in conditions {
            let span = condition.value_span();
            if typing.has_mistake_at(condition.file, span) {
                continue;
            }

            let Some(tree) = condition.tree() else { continue };
            let assertion = Assertion { tree: &tree, run, planner: &planner };
            if let Some(reason) = assertion.describe_failure() {
                let diagnostic = failed_validation::assertion(span, &reason);
                results.findings.push(ValueFinding::new(condition.file, diagnostic.warning()));
            }
        }
    }

    if tests.budget.is_exhausted() {
        let reason = UncheckedValues::AssertionBudget;
        results.omissions.add(OmissionKind::Values, reason, None);
    }
}

/// Returns the conditions of the assertions in a run, if that run evaluates the whole module.
fn conditions_to_decide(run: TestRun<'_>) -> Vec<Node<'_>> {
    let items = run.block.items();
    let is_partial =
        items.find("expect_failures").is_some() || items.find("plan_options").is_some();
    if is_partial || !runs_own_module(run.block) {
        return Vec::new();
    }

    items.blocks("assert", 0).filter_map(|assertion| assertion.attribute("condition")).collect()
}

/// What all runs in the tests of a module share.
struct ModuleTests<'a> {
    typing: &'a Typing,
    sources: &'a ModuleSources<'a>,
    /// The variable files that Terraform loads by itself.
    automatic_files: Vec<InputLayer>,
    budget: Rc<StepBudget>,
    files: Files<'a>,
}

impl<'a> ModuleTests<'a> {
    /// Evaluates the module with the inputs and the mocks of a run.
    fn plan(&self, run: TestRun<'a>, earlier_runs: &[TestRun<'a>]) -> Planner<'a> {
        let Self { typing, sources, files, .. } = *self;

        let mut planner =
            Planner::for_answer(&self.declarations_named_in(run), typing, sources, files);
        planner.values.budget = Rc::clone(&self.budget);
        planner.output_budget = Rc::clone(&self.budget);
        RunMocks::for_run(run, earlier_runs).apply_to(&mut planner);

        planner.run(&scenario_of_run(run, typing, &self.automatic_files, &self.budget, files));
        define_test_symbols(&mut planner, run);
        planner
    }

    /// Returns the declarations whose names occur in a run. Leaving out the others only saves time.
    fn declarations_named_in(&self, run: TestRun<'_>) -> Vec<DeclarationId> {
        let source = run.block.text(run.block.extent());
        let declarations = self.sources.module.declarations.iter();
        declarations
            .filter(|declaration| source.contains(declaration.symbol.name()))
            .map(|declaration| declaration.id)
            .collect()
    }
}

/// Adds the names that only an assertion sees: the outputs, and the variables of its run that the module lacks.
fn define_test_symbols(planner: &mut Planner<'_>, run: TestRun<'_>) {
    let typing = planner.typing;

    for output in planner.facts.module.symbols(SymbolKind::Output) {
        let value = planner.values.by_declaration[output.id].clone().unwrap_or(Type::UNKNOWN);
        planner.values.replaced_values.insert(format!("output.{}", output.symbol.name()), value);
    }

    // A `variable` block in the test file may convert a value, or make it sensitive.
    if run.top_level.find("variable").is_some() {
        return;
    }
    for attribute in run.values() {
        let name = attribute.name();
        if typing.interface.variable(&name).is_none() {
            let value = typing.hide_if_secret(attribute, typing.value_of(attribute));
            planner.values.replaced_values.insert(format!("var.{name}"), value);
        }
    }
}

/// The condition of an `assert` block, after the plan of its run.
struct Assertion<'a> {
    tree: &'a ValueTree<'a>,
    run: TestRun<'a>,
    planner: &'a Planner<'a>,
}

impl Assertion<'_> {
    /// Describes why the condition fails, if it is false or selects something that does not exist.
    fn describe_failure(&self) -> Option<String> {
        let condition = self.tree.expression();

        // An apply can write any file.
        if reads_files(condition) {
            return None;
        }

        let InferredValue { value: result, problems, .. } = self.evaluate(condition);
        if let Some(failure) = problems.iter().find(|problem| is_failed_selection(problem)) {
            return Some(failure.diagnostic.message.clone());
        }
        if result.is_present() && convert(&result, &Type::BOOL).is_err() {
            return Some("its condition is not a boolean".to_owned());
        }
        if result.as_bool() != Some(false) {
            return None;
        }

        match unwrapped(condition).as_binary_op() {
            Some(comparison) => self.describe_false_comparison(comparison),
            None => Some("its condition is false".to_owned()),
        }
    }

    /// Shows a comparison with the values of its operands. Returns `None` if a provider may make them equal.
    fn describe_false_comparison(&self, comparison: &BinaryOp) -> Option<String> {
        let left = self.evaluate(&comparison.lhs_expr).value;
        let right = self.evaluate(&comparison.rhs_expr).value;
        if self.has_real_provider() && may_be_normalized_alike(&left, &right) {
            return None;
        }

        let is_secret = (left.all_marks() | right.all_marks()).has(Marks::CONFIDENTIAL)
            || self.has_sensitive_variable();
        let left = left.marked(Marks::HIDDEN.when(is_secret));
        let right = right.marked(Marks::HIDDEN.when(is_secret));

        // A list and a tuple with the same elements are written alike, so only their types explain the result.
        let differ_only_in_type = left.mask().is_none()
            && left.written() == right.written()
            && left.to_string() != right.to_string();
        let show =
            |value: &Type| if differ_only_in_type { value.to_string() } else { value.written() };

        let operator = comparison.operator.as_str();
        Some(format!("`{:.80} {operator} {:.80}` is false", show(&left), show(&right)))
    }

    fn evaluate(&self, expression: &Expression) -> InferredValue {
        let Planner { facts, values, .. } = self.planner;
        let walk = &mut ExpressionWalk { callers: &[] };

        let (inferred, _) = BlockEvaluator::run(facts, values, walk, None, |evaluator| {
            infer(evaluator, expression, self.tree.source(), &|span| self.tree.span_in_file(span))
        });
        inferred
    }

    fn has_real_provider(&self) -> bool {
        let mut resources = self.planner.facts.module.symbols(SymbolKind::Resource);
        self.run.top_level.find("mock_provider").is_none()
            && resources.any(|resource| resource.provider_name() != Some("terraform"))
    }

    /// Checks whether the test file declares a variable that may be sensitive.
    fn has_sensitive_variable(&self) -> bool {
        let mut variables = self.run.top_level.blocks("variable", 1);
        variables.any(|variable| variable.attribute("sensitive").is_some())
    }
}

/// Checks whether an expression calls `file`, `fileexists` or a similar function.
fn reads_files(expression: &Expression) -> bool {
    let mut has_call = false;
    visit_parts(expression, &mut |part, _| {
        has_call |= part.as_func_call().is_some_and(|call| call.name.name.starts_with("file"));
    });
    has_call
}

fn is_failed_selection(problem: &TypeProblem) -> bool {
    problem.certainty == Certainty::Always && FAILED_SELECTIONS.contains(&problem.diagnostic.lint)
}

/// Checks whether a provider may turn one string into the other, as it does with `West Europe` and with JSON.
fn may_be_normalized_alike(left: &Type, right: &Type) -> bool {
    let (Some(left), Some(right)) = (left.text(), right.text()) else { return false };
    if left == right {
        return false;
    }

    let is_json = left.starts_with(['[', '{']);
    let normalized = |text: &str| text.to_lowercase().replace(' ', "");
    is_json || normalized(left) == normalized(right)
}
