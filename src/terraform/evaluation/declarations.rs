//! Evaluates a local value, an output, a provider or a resource in one scenario. [Variables](super::variables) and
//! [calls](super::calls) have modules of their own.

use super::MAX_EVALUATIONS;
use super::arguments::Arguments;
use super::focus::{Focus, Visit};
use super::instances::{Instances, plan_body, plan_conditions, plan_instances};
use super::planner::Planner;
use super::scenario::Scenario;
use super::values::{Observed, Purpose};
use crate::syntax::document::Node;
use crate::terraform::model::{Declaration, SymbolKind};
use crate::terraform::typing::bodies::{OutputValue, output_value};
use crate::terraform::typing::body_rules::check_body_rules;
use crate::terraform::typing::cycles::Edge;
use crate::terraform::typing::evaluator::Evaluator;
use crate::types::{Marks, Type};

/// The steps of the budget for an instance, besides those for its expressions.
const STEPS_PER_INSTANCE: usize = 8;

impl Planner<'_> {
    /// Updates the value of a declaration, and returns the values in its instances if it has evaluated them.
    pub(super) fn plan(&mut self, visit: &mut Visit<'_>) -> Option<Vec<Observed>> {
        match visit.declaration.symbol.kind {
            SymbolKind::Variable => {
                self.plan_variable(visit);
                None
            }
            SymbolKind::Local if visit.is_affected => self.plan_local(visit),
            SymbolKind::Output => self.plan_output(visit),
            SymbolKind::Module => self.plan_call(visit),
            SymbolKind::Resource | SymbolKind::Data | SymbolKind::Ephemeral => {
                self.plan_resource(visit)
            }
            SymbolKind::Provider if visit.is_affected && self.purpose == Purpose::Mistakes => {
                self.plan_provider(visit);
                None
            }
            SymbolKind::Local | SymbolKind::Provider => None,
        }
    }

    fn plan_provider(&mut self, visit: &mut Visit<'_>) {
        let items = self.facts.sources.items(visit.declaration);
        let instances = self.evaluate(visit, |evaluator| plan_instances(evaluator, &items, true));
        for instance in instances.iter().flat_map(Instances::contexts) {
            visit.instance = instance;
            self.evaluate(visit, |evaluator| plan_body(evaluator, &items));
        }
    }

    fn plan_local(&mut self, visit: &mut Visit<'_>) -> Option<Vec<Observed>> {
        let attribute = self.facts.sources.nodes(visit.declaration).last()?;
        let value = self.evaluate(visit, |evaluator| evaluator.infer(attribute));
        self.set_value(visit.declaration, value);
        Some(vec![visit.finish_instance()])
    }

    fn plan_output(&mut self, visit: &mut Visit<'_>) -> Option<Vec<Observed>> {
        let output = visit.declaration;
        let items = self.facts.sources.items(output);

        // A precondition can be false without any input.
        self.evaluate(visit, |evaluator| {
            plan_conditions(evaluator, items.iter().copied(), "precondition");
        });
        if !visit.is_affected {
            return None;
        }

        let planned = self.evaluate(visit, |evaluator| output_value(evaluator, output, &items));
        if let Some(OutputValue { value, is_unmarked }) = planned {
            self.values.of[output.id] = Some(value.marked(Marks::SENSITIVE.when(is_unmarked)));
        }
        self.check_custom(visit);
        Some(vec![visit.finish_instance()])
    }

    /// Evaluates the repetition of a block, and returns its instances if they are known. Also records whether
    /// the block has instances, and whether it has too many to evaluate.
    pub(super) fn evaluate_repetition(
        &mut self,
        visit: &mut Visit<'_>,
        items: &[Node<'_>],
    ) -> Option<Instances> {
        let block = &self.facts.module.declarations[visit.declaration.id];
        let is_known_without_scenario = self.typing.with_known_instances.contains(&block.id);
        let instances = self.evaluate(visit, |evaluator| {
            plan_instances(evaluator, items, is_known_without_scenario)
        });

        let count = instances.as_ref().and_then(Instances::count);
        self.states[block.id].has_instances = count
            .map(|count| count > 0)
            .or(self.is_guarded_by_caller(block, visit.scenario).then_some(true));
        self.budget().spend(STEPS_PER_INSTANCE * count.unwrap_or(0).min(MAX_EVALUATIONS));
        if self.budget().is_exhausted() {
            return None;
        }
        if count > Some(MAX_EVALUATIONS) {
            self.with_skipped_instances.insert(&block.symbol.address);
        }

        match self.purpose {
            // A fix also has to be right for a block whose instances are unknown, or that has none here.
            Purpose::Proof if count.unwrap_or(0) == 0 => Some(Instances::Unknown(block.repetition)),
            // The conditions of a witness say that the block is reached.
            _ if instances.is_none()
                && self.values.witness.as_ref().is_some_and(|decided| !decided.is_empty()) =>
            {
                Some(Instances::Unknown(block.repetition))
            }
            _ => instances,
        }
    }

    /// Checks whether the repetition of a block uses an input that the call has tested in its own repetition.
    fn is_guarded_by_caller(&self, block: &Declaration, scenario: &Scenario) -> bool {
        if !scenario.has_repeated_call() {
            return false;
        }

        let is_guarded = |value: &Option<Type>| {
            value.as_ref().is_some_and(|value| value.marks().has(Marks::GUARD))
        };
        let references = self.typing.interface.graph.references(block.id);
        let used = references.iter().filter(|edge| edge.is_in_repetition());
        used.map(Edge::target).any(|id| {
            is_guarded(&self.values.of[id]) && !is_guarded(&self.typing.declaration_values[id])
        })
    }

    fn plan_resource(&mut self, visit: &mut Visit<'_>) -> Option<Vec<Observed>> {
        let Visit { declaration: resource, is_affected, .. } = *visit;

        // Without any input, `each` can still be known, and a precondition can be false.
        let is_worth_evaluating = is_affected
            || self.typing.with_known_instances.contains(&resource.id)
            || resource.resource().is_some_and(|details| details.has_conditions);
        if !is_worth_evaluating {
            self.states[resource.id].has_instances = None;
            return None;
        }

        let items = self.facts.sources.items(resource);
        let instances = self.evaluate_repetition(visit, &items)?;

        let mut value = instances.keys();
        if self.is_asked() {
            let arguments = Arguments {
                typing: self.typing,
                is_complete: true,
                mock: self.mocks.get(&resource.id),
                is_for_test: visit.scenario.is_test,
            };
            let walk = &mut Focus::on_all(visit.scenario, visit.focus.has_secret, false);
            (value, _) =
                Evaluator::run(&self.facts, &self.values, walk, Some(resource), |evaluator| {
                    arguments.of(resource, &items, evaluator)
                });
        }

        if self.purpose == Purpose::Outputs {
            self.values.of[resource.id] = value;
            return None;
        }

        let mut observed = Vec::new();
        for instance in instances.contexts() {
            visit.instance = instance;
            self.evaluate(visit, |evaluator| {
                plan_body(evaluator, &items);
                if is_affected {
                    check_body_rules(evaluator, resource, &items);
                }
            });
            self.check_custom(visit);
            observed.push(visit.finish_instance());
        }

        self.values.of[resource.id] = value;
        Some(observed)
    }
}
