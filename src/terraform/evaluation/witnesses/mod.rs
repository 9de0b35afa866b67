//! Finds mistakes in code that no scenario reaches.
//!
//! A *witness* sets just enough inputs for that code to run, and leaves all other inputs unknown. So code that fails
//! with a witness fails whenever it is turned on.
//!
//! ```hcl
//! resource "aws_cloudwatch_log_group" "app" {
//!   retention_in_days = var.is_audited ? 360 : 7 # not permitted with `is_audited = true`
//! }
//! ```

mod conditions;
mod indexes;
mod optional_inputs;
mod suspects;

use super::outputs::{ResourceParts, needed_declarations};
use super::planner::Planner;
use super::scenario::{InputLayer, Scenario};
use super::{EvaluationPurpose, ScenarioResults};
use crate::db::Files;
use crate::diagnostic::omission::{OmissionKind, UncheckedValues};
use crate::id::{DeclarationId, FileId};
use crate::messages::failed_validation;
use crate::span::Span;
use crate::syntax::document::Node;
use crate::syntax::reach::visit_parts;
use crate::terraform::guards::{Guard, GuardContext};
use crate::terraform::model::SymbolKind;
use crate::terraform::nested_blocks::attributes_in;
use crate::terraform::reporter::ValueFinding;
use crate::terraform::typing::inputs::GivenValue;
use crate::types::{StepBudget, Type, is_assertion};
use std::collections::BTreeSet;
use std::rc::Rc;

/// Variables with their values.
pub(super) type VariableValues = Vec<(DeclarationId, Type)>;

/// Adds the mistakes that have a witness. The `scenarios` have already been evaluated, and `covered_inputs` has the
/// constants in each of them.
pub(super) fn check<'s>(
    guards: GuardContext<'_>,
    mut scenarios: impl Iterator<Item = &'s Scenario>,
    covered_inputs: &[VariableValues],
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

    // The `count` or `for_each` of a call can be the test that protects an attribute.
    if !scenarios.any(Scenario::has_repeated_call) {
        for variable in module.symbols(SymbolKind::Variable) {
            search.check_optional_attributes(variable);
        }
    }

    if search.budget.is_exhausted() {
        results.omissions.add(OmissionKind::Values, UncheckedValues::WitnessBudget, None);
    }
}

/// The search for witnesses in one module.
struct WitnessSearch<'a> {
    guards: GuardContext<'a>,
    /// The constant inputs of each scenario, which need no witness.
    covered_inputs: &'a [VariableValues],
    results: &'a mut ScenarioResults,
    budget: Rc<StepBudget>,
    files: Files<'a>,
}

impl WitnessSearch<'_> {
    /// Evaluates the `wanted` declarations with some `inputs`, and assumes that the `guard` holds. The message of each
    /// mistake ends with the `change`.
    fn evaluate(
        &self,
        wanted: &BTreeSet<DeclarationId>,
        inputs: &VariableValues,
        guard: &Guard,
        change: &str,
    ) -> ScenarioResults {
        let GuardContext { typing, sources } = self.guards;
        let mut results = ScenarioResults::default();

        self.budget.spend(sources.module.declarations.len());
        if self.budget.is_exhausted() {
            return results;
        }

        let order = needed_declarations(&typing.interface, wanted, ResourceParts::InstanceKeys);
        let mut planner =
            Planner::with_order(typing, sources, EvaluationPurpose::Mistakes, order, self.files);
        planner.values.budget = Rc::clone(&self.budget);
        planner.output_budget = Rc::new(StepBudget::with_steps(0));
        planner.values.witness = Some(guard.decided.clone());

        // A condition that is only assumed refines no variable, so no reference leads to the code that it affects.
        planner.needs_all =
            guard.requirements(typing).any(|requirement| requirement.input.is_none());

        let layers = inputs
            .iter()
            .map(|(id, value)| {
                InputLayer::inline(GivenValue { value: value.clone(), ..GivenValue::unknown(*id) })
            })
            .collect();
        planner.run(&Scenario {
            layers,
            is_test: true,
            witness: Some(change.into()),
            ..Scenario::default()
        });
        planner.finish(&mut results);
        results
    }

    /// Checks whether one of the variables is secret, or is used by code that may reject the witness.
    fn are_restricted(&self, variables: &[DeclarationId]) -> bool {
        let interface = &self.guards.typing.interface;
        if variables.iter().any(|id| interface.is_secret(*id)) {
            return true;
        }

        self.input_tests(variables)
            .into_iter()
            .flat_map(|(file, span)| self.variables_at(file, span))
            .any(|tested| variables.contains(&tested))
    }

    /// Returns the places of the code that may reject the values of `variables`: preconditions, the validations of
    /// other variables, and branches that are written to fail.
    fn input_tests(&self, variables: &[DeclarationId]) -> Vec<(FileId, Span)> {
        let sources = self.guards.sources;

        // This only skips the items that cannot contain a test.
        let may_have_test =
            |item: &Node<'_>| may_have_conditional(*item) || item.has_name_in_code("condition");

        let mut places = Vec::new();
        for declaration in &sources.module.declarations {
            if declaration.variable().is_some() {
                if !variables.contains(&declaration.id) {
                    places.push((declaration.file, declaration.span));
                }
                continue;
            }

            let blocks = sources.nodes(declaration).filter(may_have_test);
            for attribute in attributes_in(blocks).filter(may_have_test) {
                if attribute.is("condition") || fails_on_purpose(attribute) {
                    places.push((attribute.file, attribute.value_span()));
                }
            }
        }
        places
    }

    /// Returns the variables from which the code at a span is computed.
    fn variables_at(&self, file: FileId, span: Span) -> impl Iterator<Item = DeclarationId> {
        let interface = &self.guards.typing.interface;
        interface
            .module
            .declarations
            .iter()
            .filter(move |user| user.file == file && user.span.covers(span))
            .flat_map(move |user| interface.variables_at(user, file, span))
            .map(|variable| variable.id)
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

/// Checks for a `?` in the text of an item. It is only for skipping work.
fn may_have_conditional(item: Node<'_>) -> bool {
    memchr::memchr(b'?', item.text(item.extent()).as_bytes()).is_some()
}

/// Checks whether an attribute has a part such as `tobool("no such zone")`, which fails to show a message.
fn fails_on_purpose(attribute: Node<'_>) -> bool {
    let Some(tree) = attribute.tree() else { return false };

    let mut has_assertion = false;
    visit_parts(tree.expression(), &mut |part, _| has_assertion |= is_assertion(part));
    has_assertion
}
