//! Evaluates a local value, an output, a provider or a resource in one scenario. [Variables](super::variables) and
//! [calls](super::calls) have modules of their own.

use super::MAX_EVALUATIONS;
use super::arguments::ArgumentConverter;
use super::declaration_values::ObservedValues;
use super::focus::{DeclarationVisit, Focus};
use super::instances::{
    BlockInstances, plan_body, plan_conditions, plan_instances, plan_instances_if_affected,
};
use super::planner::Planner;
use super::scenario::Scenario;
use super::values::EvaluationPurpose;
use crate::syntax::document::Node;
use crate::terraform::model::{Declaration, SymbolKind};
use crate::terraform::typing::bodies::{OutputValue, output_value};
use crate::terraform::typing::body_rules::check_body_rules;
use crate::terraform::typing::evaluator::BlockEvaluator;
use crate::types::{Marks, Type};

/// The steps of the budget for an instance, besides the steps for its expressions.
const STEPS_PER_INSTANCE: usize = 8;

impl Planner<'_> {
    /// Updates the value of a declaration, and returns the values in its instances if it has evaluated them.
    pub(super) fn plan(&mut self, visit: &mut DeclarationVisit<'_>) -> Option<Vec<ObservedValues>> {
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
            SymbolKind::Provider
                if visit.is_affected && self.purpose == EvaluationPurpose::Mistakes =>
            {
                self.plan_provider(visit);
                None
            }
            SymbolKind::Local | SymbolKind::Provider => None,
        }
    }

    fn plan_provider(&mut self, visit: &mut DeclarationVisit<'_>) {
        let items = self.facts.sources.items(visit.declaration);
        let Some(instances) = self.evaluate(visit, |evaluator| plan_instances(evaluator, &items))
        else {
            return;
        };

        for instance in instances.contexts() {
            visit.instance = instance;
            self.evaluate(visit, |evaluator| plan_body(evaluator, &items));
        }
    }

    fn plan_local(&mut self, visit: &mut DeclarationVisit<'_>) -> Option<Vec<ObservedValues>> {
        let attribute = self.facts.sources.nodes(visit.declaration).last()?;
        let value = self.evaluate(visit, |evaluator| evaluator.infer(attribute));
        self.set_value(visit.declaration, value);
        Some(vec![visit.finish_instance()])
    }

    fn plan_output(&mut self, visit: &mut DeclarationVisit<'_>) -> Option<Vec<ObservedValues>> {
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
            self.values.by_declaration[output.id] =
                Some(value.marked(Marks::SENSITIVE.when(is_unmarked)));
        }
        self.check_custom(visit);
        Some(vec![visit.finish_instance()])
    }

    /// Evaluates the repetition of a block, and returns its instances if they are known. Also records whether
    /// the block has instances, and whether it has too many to evaluate.
    pub(super) fn evaluate_repetition(
        &mut self,
        visit: &mut DeclarationVisit<'_>,
        items: &[Node<'_>],
    ) -> Option<BlockInstances> {
        let block = &self.facts.module.declarations[visit.declaration.id];
        let is_known_without_scenario = self.typing.with_known_instances.contains(&block.id);
        let instances = self.evaluate(visit, |evaluator| {
            if is_known_without_scenario {
                plan_instances(evaluator, items)
            } else {
                plan_instances_if_affected(evaluator, items)
            }
        });

        let count = instances.as_ref().and_then(BlockInstances::count);
        self.states[block.id].has_instances = match count {
            Some(count) => Some(count > 0),
            None if self.is_guarded_by_caller(block, visit.scenario) => Some(true),
            None => None,
        };

        let known_count = count.unwrap_or(0);
        self.budget().spend(STEPS_PER_INSTANCE * known_count.min(MAX_EVALUATIONS));
        if self.budget().is_exhausted() {
            return None;
        }
        if known_count > MAX_EVALUATIONS {
            self.with_skipped_instances.insert(&block.symbol.address);
        }

        // A fix also has to be right for a block whose instances are unknown, or that has none here.
        if self.purpose == EvaluationPurpose::Proof && known_count == 0 {
            return Some(BlockInstances::Unknown(block.repetition));
        }

        // The conditions of a witness say that the block is reached.
        let is_reached = self.values.witness.as_ref().is_some_and(|decided| !decided.is_empty());
        if instances.is_none() && is_reached {
            return Some(BlockInstances::Unknown(block.repetition));
        }
        instances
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
        references.iter().filter(|reference| reference.is_in_repetition()).any(|reference| {
            let id = reference.target();
            is_guarded(&self.values.by_declaration[id])
                && !is_guarded(&self.typing.declaration_values[id])
        })
    }

    fn plan_resource(&mut self, visit: &mut DeclarationVisit<'_>) -> Option<Vec<ObservedValues>> {
        let DeclarationVisit { declaration: resource, is_affected, .. } = *visit;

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

        // A lint only knows the instance keys of a resource.
        let value = if self.is_asked() {
            self.resource_with_arguments(visit, &items)
        } else {
            instances.keys()
        };
        if self.purpose == EvaluationPurpose::Outputs {
            self.values.by_declaration[resource.id] = value;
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

        self.values.by_declaration[resource.id] = value;
        Some(observed)
    }

    /// Returns the value of a resource with its written arguments, if its instances are known.
    fn resource_with_arguments(
        &self,
        visit: &DeclarationVisit<'_>,
        items: &[Node<'_>],
    ) -> Option<Type> {
        let resource = visit.declaration;
        let converter = ArgumentConverter {
            typing: self.typing,
            is_complete: true,
            mock: self.mocks.get(&resource.id),
            is_for_test: visit.scenario.is_test,
        };

        let walk = &mut Focus::on_all(visit.scenario, visit.focus.has_secret);
        let (value, _) =
            BlockEvaluator::run(&self.facts, &self.values, walk, Some(resource), |evaluator| {
                converter.resource_value(resource, items, evaluator)
            });
        value
    }
}
