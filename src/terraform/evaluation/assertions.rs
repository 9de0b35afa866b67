//! Decides the assertions of tests with the variables, mocks and overrides of their runs.

use super::ScenarioResults;
use super::planner::Planner;
use super::question::Console;
use super::test_runs::scenario_of_run;
use super::value_files::ValueReader;
use crate::db::Files;
use crate::diagnostic::omission::{OmissionKind, UncheckedValues};
use crate::messages::{failed_validation, invalid_call, invalid_index, missing_instance};
use crate::syntax::document::Node;
use crate::syntax::parse::unwrapped;
use crate::terraform::environments::guess::Guess;
use crate::terraform::model::{Declaration, Sources, SymbolKind};
use crate::terraform::reporter::Finding;
use crate::terraform::test_run::{TestRun, is_of_own_module};
use crate::terraform::typing::Typing;
use crate::terraform::typing::evaluator::Evaluator;
use crate::types::{Certainty, Marks, Problem, StepBudget, Type, convert, infer};
use std::rc::Rc;

/// Adds the assertions that cannot pass.
pub(super) fn check(
    typing: &Typing,
    sources: &Sources<'_>,
    results: &mut ScenarioResults,
    files: Files<'_>,
) {
    let runs = TestRun::all(sources);
    if runs.is_empty() {
        return;
    }

    let module = sources.module;
    let automatic = ValueReader::new(typing, files).read_automatic(&Guess::of(module, files));
    let budget = Rc::new(StepBudget::with_steps(super::planner::ANSWER_STEPS));
    for (at, run) in runs.iter().enumerate() {
        let items = run.block.items();
        let assertions = items.blocks("assert", 0);
        let conditions: Vec<_> =
            assertions.filter_map(|block| block.attribute("condition")).collect();
        let is_partial =
            items.find("expect_failures").is_some() || items.find("plan_options").is_some();
        if conditions.is_empty() || is_partial || !is_of_own_module(run.block) {
            continue;
        }

        let may_be_used =
            |found: &&Declaration| run.block.text(run.block.extent()).contains(found.symbol.name());
        let wanted: Vec<_> =
            module.declarations.iter().filter(may_be_used).map(|found| found.id).collect();
        let mut planner = Planner::for_answer(&wanted, typing, sources, files);
        planner.values.budget = Rc::clone(&budget);
        planner.output_budget = Rc::clone(&budget);

        let has_state = runs[..at]
            .iter()
            .any(|earlier| earlier.block.file == run.block.file && !earlier.is_plan());
        planner.add_mocks(*run, has_state);
        planner.run(&scenario_of_run(*run, typing, &automatic, &budget, files));
        planner.add_names_of_test(*run);

        for condition in conditions {
            let (file, span) = (condition.file, condition.value_span());
            if !typing.has_mistake_at(file, span)
                && let Some(reason) = planner.refute(condition, *run)
            {
                let diagnostic = failed_validation::assertion(span, &reason);
                results.findings.push(Finding::new(file, diagnostic.warning()));
            }
        }
    }
    if budget.is_exhausted() {
        let reason = UncheckedValues::AssertionBudget;
        results.omissions.add(OmissionKind::Values, reason, None);
    }
}

impl Planner<'_> {
    /// Adds the names that only an assertion sees: outputs, and the values of its run that are not for the module.
    fn add_names_of_test(&mut self, run: TestRun<'_>) {
        for output in self.facts.module.symbols(SymbolKind::Output) {
            let value = self.values.of[output.id].clone().unwrap_or(Type::UNKNOWN);
            self.values.in_question.insert(format!("output.{}", output.symbol.name()), value);
        }

        for attribute in run.values() {
            let name = attribute.name();
            if self.typing.interface.variable(&name).is_none()
                && run.top_level.find("variable").is_none()
            {
                let value = self.typing.without_secret(attribute, self.typing.value_of(attribute));
                self.values.in_question.insert(format!("var.{name}"), value);
            }
        }
    }

    /// Records what a run says about its resources and calls. With `has_state`, an earlier run has applied the module.
    fn add_mocks(&mut self, run: TestRun<'_>, has_state: bool) {
        let providers: Vec<_> = run.top_level.blocks("mock_provider", 1).collect();
        let in_providers = providers.iter().flat_map(|provider| provider.items().iter());
        let all: Vec<_> =
            in_providers.chain(run.top_level.iter()).chain(run.block.items().iter()).collect();
        let is_ambiguous = providers.iter().any(|provider| {
            ["alias", "source"].iter().any(|name| provider.attribute(name).is_some())
        });

        for declaration in &self.facts.module.declarations {
            let (symbol, address) = (&declaration.symbol, &*declaration.symbol.address);
            let target = |block: &Node<'_>| {
                let Some(target) = block.attribute("target") else { return String::new() };
                target.text(target.value_span()).to_owned()
            };
            let is_override = |block: &&Node<'_>| {
                target(block)
                    .strip_prefix(address)
                    .is_some_and(|rest| rest.is_empty() || rest.starts_with(['.', '[']))
            };
            let overrides = || all.iter().filter(is_override);
            let value = |block: &Node<'_>, name| {
                block.attribute(name).map(|values| self.typing.value_of(values))
            };

            let keeps_state = || {
                let mut blocks = self.facts.sources.nodes(declaration);
                declaration.call().is_some()
                    || blocks.any(|block| block.has_name_in_code("ignore_changes"))
            };
            if overrides().any(|block| block.is("override_module")) || (has_state && keeps_state())
            {
                self.values.in_question.insert(address.to_owned(), Type::UNKNOWN);
            }

            let kind = if symbol.kind == SymbolKind::Data { "mock_data" } else { "mock_resource" };
            let is_default = |block: &&Node<'_>| {
                block.is(kind)
                    && block.label().is_some_and(|label| Some(&*label.text) == symbol.type_name())
            };
            let mock = match overrides().next_back() {
                Some(block) => value(block, "values")
                    .filter(|_| overrides().all(|block| target(block) == address)),
                None if is_ambiguous => None,
                None => all.iter().find(is_default).and_then(|block| value(block, "defaults")),
            };
            let mock = mock.filter(|_| !has_state || symbol.kind == SymbolKind::Data);
            self.mocks.extend(mock.map(|mock| (declaration.id, mock)));
        }
    }

    /// Returns the reason why a condition fails, if it is false or selects something that does not exist.
    fn refute(&self, condition: Node<'_>, run: TestRun<'_>) -> Option<String> {
        // An apply can write any file.
        let tree = condition.tree()?;
        let mut words = tree.source().split(|c: char| !c.is_alphanumeric() && !"._".contains(c));
        if words.any(|word| word.starts_with("file")) {
            return None;
        }
        let evaluate = |part| {
            let walk = &mut Console { callers: &[] };
            Evaluator::run(&self.facts, &self.values, walk, None, |evaluator| {
                infer(evaluator, part, tree.source(), &|span| tree.place(span))
            })
            .0
        };

        let result = evaluate(tree.expression());
        let is_failure = |problem: &Problem| {
            problem.certainty == Certainty::Always
                && [invalid_index::NAME, missing_instance::NAME, invalid_call::NAME]
                    .contains(&problem.diagnostic.lint)
        };
        if let Some(failure) = result.problems.into_iter().find(is_failure) {
            return Some(failure.diagnostic.message.clone());
        }
        if result.of.is_present() && convert(&result.of, &Type::BOOL).is_err() {
            return Some("its condition is not a boolean".to_owned());
        }
        if result.of.as_bool() != Some(false) {
            return None;
        }

        let Some(comparison) = unwrapped(tree.expression()).as_binary_op() else {
            return Some("its condition is false".to_owned());
        };
        let [left, right] =
            [&comparison.lhs_expr, &comparison.rhs_expr].map(|side| evaluate(side).of);

        // A real provider may normalize a text, as it does with `West Europe` and with JSON.
        let letters = |text: &str| text.to_lowercase().replace(' ', "");
        let may_become_equal = left.text().zip(right.text()).is_some_and(|(a, b)| {
            a != b && (a.starts_with(['[', '{']) || letters(a) == letters(b))
        });
        let mut resources = self.facts.module.symbols(SymbolKind::Resource);
        let has_real_provider = run.top_level.find("mock_provider").is_none()
            && resources.any(|resource| resource.provider_name() != Some("terraform"));
        if has_real_provider && may_become_equal {
            return None;
        }

        let mut variables = run.top_level.blocks("variable", 1);
        let is_secret = (left.all_marks() | right.all_marks()).has(Marks::CONFIDENTIAL)
            || variables.any(|block| block.attribute("sensitive").is_some());
        let [left, right] = [left, right].map(|side| side.marked(Marks::HIDDEN.when(is_secret)));
        let [left, right] = if left.mask().is_none()
            && left.written() == right.written()
            && left.to_string() != right.to_string()
        {
            [left, right].map(|side| side.to_string())
        } else {
            [left, right].map(|side| side.written())
        };
        Some(format!("`{left:.80} {} {right:.80}` is false", comparison.operator.as_str()))
    }
}
