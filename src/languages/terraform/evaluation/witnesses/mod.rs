//! Finds mistakes in code that no scenario reaches.
//!
//! A witness sets just enough inputs for that code to run, and leaves all other inputs unknown. So code that fails with
//! a witness fails whenever it is turned on.
//!
//! ```hcl
//! resource "aws_cloudwatch_log_group" "app" {
//!   retention_in_days = var.is_audited ? 360 : 7 # not permitted with `is_audited = true`
//! }
//! ```
//!
//! The *guard* of some code is the set of conditions under which the code runs. Here, the guard of `360` is
//! `var.is_audited`.

mod conditions;
mod guard_witness;
mod indexes;
mod optional_inputs;
mod restrictions;
mod suspects;

use super::planning::planner::Planner;
use super::planning::used_outputs::{ResourceParts, needed_declarations};
use super::scenarios::layers::InputLayer;
use super::scenarios::scenario::{Scenario, ScenarioOrigin};
use super::{EvaluationPurpose, ScenarioResults};
use crate::db::Files;
use crate::diagnostic::omission::{OmissionKind, UncheckedValues};
use crate::id::DeclarationId;
use crate::languages::terraform::guards::{Guard, GuardContext};
use crate::languages::terraform::model::SymbolKind;
use crate::languages::terraform::typing::inputs::GivenValue;
use crate::languages::terraform::typing::reporter::ValueFinding;
use crate::messages::failed_validation;
use crate::semantic::types::{StepBudget, Type, Witness};
use crate::syntax::document::{Node, ValueRef};
use crate::syntax::token::TokenKind;
use std::collections::BTreeSet;
use std::rc::Rc;

/// A variable with a value.
#[derive(PartialEq)]
pub(crate) struct VariableAssignment {
    pub(super) variable: DeclarationId,
    pub(super) value: Type,
}

/// Adds the mistakes that have a witness. The `scenarios` have already been evaluated, and `covered_inputs` has the
/// constants in each of them.
pub(super) fn report_mistakes<'s>(
    guards: GuardContext<'_>,
    scenarios: impl Iterator<Item = &'s Scenario>,
    covered_inputs: &[Vec<VariableAssignment>],
    results: &mut ScenarioResults,
    files: Files<'_>,
) {
    let module = guards.sources.module;
    let budget = Rc::new(StepBudget::for_size(guards.sources.size()));
    let mut search = WitnessSearch { guards, covered_inputs, results, budget, files };

    for declaration in &module.declarations {
        search.check_repetition(declaration);
        search.check_branches(declaration);
    }

    // A caller can test an optional attribute in its `count` or `for_each`, so that the module never runs without it.
    let scenarios: Vec<&Scenario> = scenarios.collect();
    if !scenarios.iter().any(|scenario| scenario.has_repeated_call()) {
        for variable in module.symbols(SymbolKind::Variable) {
            search.check_optional_attributes(variable, &scenarios);
        }
    }

    if search.budget.is_exhausted() {
        results.omissions.add(OmissionKind::Values, UncheckedValues::WitnessBudget, None);
    }
}

/// The search for witnesses in one module.
struct WitnessSearch<'a> {
    guards: GuardContext<'a>,
    /// The constant inputs of each scenario. A witness with the same inputs would show nothing new.
    covered_inputs: &'a [Vec<VariableAssignment>],
    results: &'a mut ScenarioResults,
    budget: Rc<StepBudget>,
    files: Files<'a>,
}

impl WitnessSearch<'_> {
    /// Evaluates the `targets` with some `inputs`, and assumes that the `guard` holds. The message of each
    /// mistake ends with the `message_suffix`.
    fn evaluate(
        &self,
        targets: &BTreeSet<DeclarationId>,
        inputs: &[VariableAssignment],
        guard: &Guard,
        message_suffix: &str,
    ) -> ScenarioResults {
        let GuardContext { typing, sources } = self.guards;
        let mut results = ScenarioResults::default();

        self.budget.spend(sources.module.declarations.len());
        if self.budget.is_exhausted() {
            return results;
        }

        let order = needed_declarations(&typing.interface, targets, ResourceParts::InstanceKeys);
        let mut planner =
            Planner::with_order(typing, sources, EvaluationPurpose::Mistakes, order, self.files);
        planner.values.budget = Rc::clone(&self.budget);
        // The outputs of child modules stay unknown.
        planner.output_budget = Rc::new(StepBudget::with_steps(0));
        planner.values.witness = Witness::assuming(&guard.decided_conditions);

        // An assumed condition gives no variable a value, so no reference leads to the code that it affects.
        planner.evaluates_all_code =
            guard.requirements(typing).any(|requirement| requirement.input.is_none());

        let layers = inputs
            .iter()
            .map(|VariableAssignment { variable, value }| {
                InputLayer::inline(GivenValue {
                    value: value.clone(),
                    ..GivenValue::unknown(*variable)
                })
            })
            .collect();
        planner.run(&Scenario {
            layers,
            origin: ScenarioOrigin::Witness { message_suffix: message_suffix.into() },
            ..Scenario::default()
        });
        planner.finish(&mut results);
        results
    }

    /// Adds the findings of a witness to the results, unless their places already have a diagnostic.
    fn report(&mut self, findings: Vec<ValueFinding>) {
        for finding in findings {
            // A precondition in the guarded code is there to reject the witness.
            if finding.diagnostic.lint == failed_validation::NAME {
                continue;
            }

            if !self.results.has_mistake_at(finding.file, finding.diagnostic.span) {
                self.results.findings.push(finding);
            }
        }
    }
}

/// Checks for a `?` in the code of an attribute, or in the text of another item. It is only for skipping work.
fn may_have_conditional(item: Node<'_>) -> bool {
    match item.value() {
        Some(ValueRef::Native(tokens)) => {
            tokens.iter().any(|token| token.kind == TokenKind::Question)
        }
        _ => memchr::memchr(b'?', item.text(item.extent()).as_bytes()).is_some(),
    }
}
