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

use super::first_plan::{creates_all_resources, find_late_reference, mark_late_attributes};
use super::mocks::RunMocks;
use super::test_runs::{TestModules, scenario_of_run};
use crate::db::Files;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::omission::{OmissionKind, UncheckedValues, UndecidedCondition};
use crate::diagnostic::verdict::Verdict;
use crate::id::DeclarationId;
use crate::languages::terraform::environments::guess::EnvironmentGuess;
use crate::languages::terraform::environments::test_run::TestRun;
use crate::languages::terraform::evaluation::ScenarioResults;
use crate::languages::terraform::evaluation::planning::expression_walk::ExpressionWalk;
use crate::languages::terraform::evaluation::planning::planner::{ANSWER_STEPS, Planner};
use crate::languages::terraform::evaluation::scenarios::layers::InputLayer;
use crate::languages::terraform::evaluation::scenarios::variable_files::ValueReader;
use crate::languages::terraform::model::{Module, ModuleSources, SymbolKind};
use crate::languages::terraform::typing::Typing;
use crate::languages::terraform::typing::analysis::evaluator::BlockEvaluator;
use crate::languages::terraform::typing::reporter::ValueFinding;
use crate::messages::{failed_validation, invalid_call, invalid_index, missing_instance};
use crate::semantic::types::{
    Certainty, InferredValue, Marks, StepBudget, Type, TypeProblem, UnknownCause, convert, infer,
};
use crate::span::Span;
use crate::syntax::document::{Node, ValueTree};
use crate::syntax::parse::{calls_any, first_argument, unwrapped};
use hcl_edit::expr::{BinaryOp, Expression};
use std::rc::Rc;
use std::sync::Arc;

/// The lints for code that selects something which does not exist. A test fails there, whatever its providers do.
const FAILED_SELECTIONS: [&str; 3] =
    [invalid_index::NAME, missing_instance::NAME, invalid_call::NAME];

/// The verdict on an assertion.
type AssertionVerdict = Verdict<AssertionFailure, UndecidedCondition>;

/// The reason why an assertion cannot pass.
enum AssertionFailure {
    /// The condition is false or fails, as this sentence says.
    Unmet(String),
    /// The condition needs the reference at this span, which the plan does not know.
    BeforeApply(Span),
}

impl AssertionFailure {
    fn diagnose(&self, condition: Node<'_>) -> Diagnostic {
        let span = condition.value_span();
        match self {
            Self::Unmet(reason) => failed_validation::assertion(span, reason),
            Self::BeforeApply(reference) => {
                failed_validation::assertion_before_apply(span, *reference)
            }
        }
    }
}

/// Adds a warning to `results` for each assertion that cannot pass, and an omission for each run with an assertion
/// that cannot be decided.
pub(crate) fn report_failures(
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
        for (condition, verdict) in tests.judge_run(run, &runs[..position]) {
            match verdict {
                Verdict::Passed => {}
                Verdict::Failed(failure) => {
                    let diagnostic = failure.diagnose(condition);
                    results
                        .findings
                        .push(ValueFinding::new(condition.file, diagnostic.likely_mistake()));
                }
                Verdict::Undecided(reason) => {
                    results.omissions.add_undecided(reason, run.name(sources.module));
                }
            }
        }
    }

    if tests.budget.is_exhausted() {
        let reason = UncheckedValues::TooManySteps;
        results.omissions.add(OmissionKind::Values, reason, None);
    }
}

/// What all runs in the tests of a module share.
struct ModuleTests<'a> {
    /// The types of the module that the test files belong to. They include the values in these files.
    typing: &'a Typing,
    sources: &'a ModuleSources<'a>,
    /// The variable files that Terraform loads by itself.
    automatic_files: Vec<InputLayer>,
    budget: Rc<StepBudget>,
    files: Files<'a>,
}

impl<'a> ModuleTests<'a> {
    /// Returns the verdict on each condition in a run, unless the condition has a diagnostic already.
    fn judge_run(
        &self,
        run: TestRun<'a>,
        earlier_runs: &[TestRun<'a>],
    ) -> Vec<(Node<'a>, AssertionVerdict)> {
        let assertions = run.block.items().blocks("assert", 0);
        let conditions: Vec<Node<'a>> = assertions
            .filter_map(|assertion| assertion.attribute("condition"))
            .filter(|condition| !self.typing.has_mistake_at(condition.file, condition.value_span()))
            .collect();
        if conditions.is_empty() {
            return Vec::new();
        }

        let tested = match self.tested_module(run) {
            Ok(tested) => tested,
            Err(reason) => {
                let undecided = |condition| (condition, Verdict::Undecided(reason.clone()));
                return conditions.into_iter().map(undecided).collect();
            }
        };
        let sources = ModuleSources::new(&tested.interface.module, self.files);
        let (planner, is_first_plan) = self.plan(run, earlier_runs, &tested, &sources);

        let judge = |condition: Node<'a>| match condition.tree() {
            Some(tree) => Assertion { tree: &tree, run, planner: &planner, is_first_plan }.judge(),
            None => Verdict::Undecided(UndecidedCondition::UnknownValues),
        };
        conditions.into_iter().map(|condition| (condition, judge(condition))).collect()
    }

    /// Returns the types of the module that a run evaluates as a whole.
    fn tested_module(&self, run: TestRun<'_>) -> Result<Arc<Typing>, UndecidedCondition> {
        let items = run.block.items();
        if items.find("expect_failures").is_some() || items.find("plan_options").is_some() {
            return Err(UndecidedCondition::PartialPlan);
        }

        let directory = run.directory(self.sources.module, self.files);
        let directory = directory.ok_or(UndecidedCondition::UnknownModule)?;
        if !self.files.get::<Module>(&directory).has_primary_file() {
            return Err(UndecidedCondition::UnknownModule);
        }
        Ok(self.files.get(&directory))
    }

    /// Evaluates the `tested` module with the inputs and the mocks of a run. Also returns whether the run only plans
    /// to create its resources.
    fn plan<'t>(
        &self,
        run: TestRun<'a>,
        earlier_runs: &[TestRun<'a>],
        tested: &'t Typing,
        sources: &'t ModuleSources<'t>,
    ) -> (Planner<'t>, bool)
    where
        'a: 't,
    {
        let Self { typing, files, .. } = *self;

        let targets = declarations_named_in(run, sources.module);
        let mut planner = Planner::for_answer(&targets, tested, sources, files);
        planner.values.budget = Rc::clone(&self.budget);
        planner.output_budget = Rc::clone(&self.budget);

        let mocks = RunMocks::for_run(run, earlier_runs);
        mocks.apply_to(&mut planner, typing);
        let is_first_plan =
            run.is_plan() && mocks.leaves_all_to_providers() && creates_all_resources(&planner);
        if is_first_plan {
            mark_late_attributes(&mut planner);
        }

        let modules = TestModules { owner: typing, tested };
        planner.run(&scenario_of_run(run, modules, &self.automatic_files, &self.budget, files));
        define_test_symbols(&mut planner, run, typing);
        (planner, is_first_plan)
    }
}

/// Returns the declarations of a module whose names occur in a run. Leaving out the others only saves time.
fn declarations_named_in(run: TestRun<'_>, module: &Module) -> Vec<DeclarationId> {
    let source = run.block.text(run.block.extent());
    module
        .declarations
        .iter()
        .filter(|declaration| source.contains(declaration.symbol.name()))
        .map(|declaration| declaration.id)
        .collect()
}

/// Adds the names that only an assertion sees: the outputs, and the variables of its run that the module lacks. The
/// test file belongs to the module `owner`.
fn define_test_symbols(planner: &mut Planner<'_>, run: TestRun<'_>, owner: &Typing) {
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
        if planner.typing.interface.variable(&name).is_none() {
            let value = owner.hide_if_secret(attribute, owner.value_of(attribute));
            planner.values.replaced_values.insert(format!("var.{name}"), value);
        }
    }
}

/// The condition of an `assert` block, after the plan of its run.
struct Assertion<'a> {
    tree: &'a ValueTree<'a>,
    run: TestRun<'a>,
    planner: &'a Planner<'a>,
    /// Whether the run only plans resources that do not exist yet.
    is_first_plan: bool,
}

impl Assertion<'_> {
    /// The assertion fails if its condition is false, or selects something that does not exist.
    fn judge(&self) -> AssertionVerdict {
        let condition = self.tree.expression();
        if reads_files(condition) {
            return Verdict::Undecided(UndecidedCondition::ReadsFiles);
        }

        let InferredValue { value: result, problems, .. } = self.evaluate(condition);
        if let Some(failure) = problems.iter().find(|problem| is_failed_selection(problem)) {
            return unmet(&failure.diagnostic.message);
        }

        let is_true = match convert(&result, &Type::BOOL) {
            Ok(converted) => converted.as_bool(),
            Err(_) if result.is_present() => {
                return unmet("its condition is not a boolean");
            }
            Err(_) => None,
        };
        match (is_true, unwrapped(condition).as_binary_op()) {
            (Some(true), _) => Verdict::Passed,
            (Some(false), Some(comparison)) => self.judge_false_comparison(comparison),
            (Some(false), None) => unmet("its condition is false"),
            (None, _) => self.judge_unknown(&result),
        }
    }

    /// An unknown `result` fails if Terraform does not know it either.
    fn judge_unknown(&self, result: &Type) -> AssertionVerdict {
        let reason = self.why_unknown(result);

        // `can(…)` is unknown as long as its argument is.
        let is_late = || match first_argument(unwrapped(self.tree.expression()), "can") {
            Some(argument) => self.evaluate(argument).value.marks().intersects(Marks::LATE),
            None => result.marks().intersects(Marks::LATE),
        };

        if self.is_first_plan
            && reason == UndecidedCondition::AfterApply
            && is_late()
            && let Some(reference) =
                find_late_reference(self.tree, |part| self.evaluate(part).value)
        {
            return Verdict::Failed(AssertionFailure::BeforeApply(reference));
        }
        Verdict::Undecided(reason)
    }

    fn why_unknown(&self, result: &Type) -> UndecidedCondition {
        let mut causes =
            self.planner.values.causes.iter().flat_map(|table| table.causes_of(result));
        let is_from_provider = causes.any(|cause| matches!(cause, UnknownCause::Provider(_)));
        if is_from_provider {
            UndecidedCondition::AfterApply
        } else {
            UndecidedCondition::UnknownValues
        }
    }

    /// Shows a comparison with the values of its operands, unless a provider may make them equal.
    fn judge_false_comparison(&self, comparison: &BinaryOp) -> AssertionVerdict {
        let left = self.evaluate(&comparison.lhs_expr).value;
        let right = self.evaluate(&comparison.rhs_expr).value;
        if self.has_real_provider() && may_be_normalized_alike(&left, &right) {
            return Verdict::Undecided(UndecidedCondition::NormalizedStrings);
        }

        let is_secret = (left.all_marks() | right.all_marks()).intersects(Marks::CONFIDENTIAL)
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
        unmet(&format!("`{:.80} {operator} {:.80}` is false", show(&left), show(&right)))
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

fn unmet(reason: &str) -> AssertionVerdict {
    Verdict::Failed(AssertionFailure::Unmet(reason.to_owned()))
}

/// Checks whether an expression calls `file`, `fileexists` or a similar function.
fn reads_files(expression: &Expression) -> bool {
    calls_any(expression, &|name| name.starts_with("file"))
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
