//! Evaluates a local value, an output, a provider or a resource in one scenario. [Variables](super::variables) and
//! [calls](super::calls) have modules of their own.
//!
//! To *plan* a declaration is to evaluate it in a scenario, as `terraform plan` would. A declaration is *affected* if
//! the scenario tells more about a value that it refers to:
//!
//! ```hcl
//! locals {
//!   disks = var.size * 2 # affected if the scenario sets `size`
//!   type  = "gp3"        # never affected, so it keeps the value that it has without a scenario
//! }
//! ```

use super::arguments::{ArgumentConverter, ResourceView};
use super::bodies::{plan_body, plan_conditions};
use super::computed_attributes::SetOrder;
use super::focus::Focus;
use super::instances::{
    BlockInstances, InstancePresence, plan_instances, plan_instances_if_affected,
};
use super::planner::Planner;
use super::visit::DeclarationVisit;
use crate::languages::terraform::environments::MAX_EVALUATIONS;
use crate::languages::terraform::evaluation::EvaluationPurpose;
use crate::languages::terraform::evaluation::results::declaration_values::InstanceValues;
use crate::languages::terraform::evaluation::scenarios::scenario::Scenario;
use crate::languages::terraform::model::{Declaration, SymbolKind};
use crate::languages::terraform::typing::analysis::evaluator::BlockEvaluator;
use crate::languages::terraform::typing::blocks::bodies::{OutputValue, infer_output_value};
use crate::languages::terraform::typing::provider_rules::body_rules::check_body_rules;
use crate::semantic::types::{Marks, Type, Witness};
use crate::syntax::document::Node;

/// The steps of the budget for an instance, besides the steps for its expressions.
const STEPS_PER_INSTANCE: usize = 8;

impl Planner<'_> {
    /// Updates the value of a declaration, and returns the values in its instances.
    pub(crate) fn plan(&mut self, visit: &mut DeclarationVisit<'_>) -> InstanceValues {
        match visit.declaration.symbol.kind {
            SymbolKind::Variable => {
                self.plan_variable(visit);
                InstanceValues::Skipped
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
                InstanceValues::Skipped
            }
            SymbolKind::Local | SymbolKind::Provider => InstanceValues::Skipped,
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

    fn plan_local(&mut self, visit: &mut DeclarationVisit<'_>) -> InstanceValues {
        let Some(attribute) = self.facts.sources.nodes(visit.declaration).last() else {
            return InstanceValues::Skipped;
        };

        let value = self.evaluate(visit, |evaluator| evaluator.infer(attribute));
        self.set_value(visit.declaration, value);
        InstanceValues::Evaluated(vec![visit.finish_instance()])
    }

    fn plan_output(&mut self, visit: &mut DeclarationVisit<'_>) -> InstanceValues {
        let output = visit.declaration;
        let items = self.facts.sources.items(output);

        // A precondition can be false without any input.
        self.evaluate(visit, |evaluator| {
            plan_conditions(evaluator, items.iter().copied(), "precondition");
        });
        if !visit.is_affected {
            return InstanceValues::Skipped;
        }

        let evaluated_output =
            self.evaluate(visit, |evaluator| infer_output_value(evaluator, output, &items));
        if let Some(OutputValue { value, is_undeclared_sensitive }) = evaluated_output {
            self.values.by_declaration[output.id] =
                Some(value.marked(Marks::SENSITIVE.when(is_undeclared_sensitive)));
        }
        self.check_custom(visit);
        InstanceValues::Evaluated(vec![visit.finish_instance()])
    }

    /// Evaluates the repetition of a block, and returns its instances if they are known. Also records whether
    /// the block has instances, and whether it has too many to evaluate.
    pub(super) fn plan_and_record_instances(
        &mut self,
        visit: &mut DeclarationVisit<'_>,
        items: &[Node<'_>],
    ) -> Option<BlockInstances> {
        let block = &self.facts.module.declarations[visit.declaration.id];
        let is_known_without_scenario = self.typing.known_instance_blocks.contains(&block.id);
        let instances = self.evaluate(visit, |evaluator| {
            if is_known_without_scenario {
                plan_instances(evaluator, items)
            } else {
                plan_instances_if_affected(evaluator, items)
            }
        });

        let count = instances.as_ref().and_then(BlockInstances::count);
        self.states[block.id].presence = self.presence_with(count, block, visit.scenario);

        if let Some(instances) = instances.as_ref().filter(|_| !is_known_without_scenario) {
            self.check_imports(visit, instances);
        }

        let known_count = count.unwrap_or(0);
        self.budget().spend(STEPS_PER_INSTANCE * known_count.min(MAX_EVALUATIONS));
        if self.budget().is_exhausted() {
            return None;
        }
        if known_count > MAX_EVALUATIONS {
            self.results.truncated_blocks.insert(&block.symbol.address);
        }

        if self.assumes_instance(instances.as_ref()) {
            return Some(BlockInstances::Unknown(block.repetition));
        }
        instances
    }

    /// Returns whether a block has any instance, given the `count` of its instances if that is known.
    fn presence_with(
        &self,
        count: Option<usize>,
        block: &Declaration,
        scenario: &Scenario,
    ) -> InstancePresence {
        match count {
            Some(0) => InstancePresence::Absent,
            Some(_) => InstancePresence::Present,
            None if self.is_guarded_by_caller(block, scenario) => InstancePresence::Present,
            None => InstancePresence::Unknown,
        }
    }

    /// Checks whether a block is evaluated with an unknown instance, in place of the `instances` that were found.
    fn assumes_instance(&self, instances: Option<&BlockInstances>) -> bool {
        // A fix also has to be right for a block whose instances are unknown, or that has none here.
        if self.purpose == EvaluationPurpose::Proof
            && matches!(instances.and_then(BlockInstances::count), None | Some(0))
        {
            return true;
        }

        // Made-up inputs (a witness) that assume a condition such as `var.size > 2` also assume that the block is
        // reached, even if its instances are unknown.
        let has_assumed_conditions = matches!(self.values.witness, Witness::Assumptions(_));
        instances.is_none() && has_assumed_conditions
    }

    /// Checks whether the repetition of a block uses an input that the call has tested in its own repetition.
    ///
    /// ```hcl
    /// module "backup" {
    ///   count  = var.bucket != "" ? 1 : 0
    ///   bucket = var.bucket # a block in the child module with the same `count` has an instance
    /// }
    /// ```
    fn is_guarded_by_caller(&self, block: &Declaration, scenario: &Scenario) -> bool {
        if !scenario.has_repeated_call() {
            return false;
        }

        let is_guarded = |value: &Option<Type>| {
            value.as_ref().is_some_and(|value| value.marks().intersects(Marks::GUARD))
        };
        let references = self.typing.interface.graph.references(block.id);
        references.iter().filter(|reference| reference.is_in_repetition()).any(|reference| {
            let id = reference.target();
            is_guarded(&self.values.by_declaration[id])
                && !is_guarded(&self.typing.declaration_values[id])
        })
    }

    fn plan_resource(&mut self, visit: &mut DeclarationVisit<'_>) -> InstanceValues {
        let DeclarationVisit { declaration: resource, is_affected, .. } = *visit;

        // Without any input, `each` can still be known, and a precondition can be false.
        let is_worth_evaluating = is_affected
            || self.typing.known_instance_blocks.contains(&resource.id)
            || resource.resource().is_some_and(|details| details.has_conditions);
        if !is_worth_evaluating {
            self.states[resource.id].presence = InstancePresence::Unknown;
            return InstanceValues::Skipped;
        }

        let items = self.facts.sources.items(resource);
        let Some(instances) = self.plan_and_record_instances(visit, &items) else {
            return InstanceValues::Skipped;
        };

        // A user who asks sees the arguments of a resource. A lint only knows its instance keys.
        let value = if self.is_answering() {
            self.resource_with_arguments(visit, &items)
        } else {
            instances.value_with_keys_only()
        };
        if self.purpose == EvaluationPurpose::Outputs {
            self.values.by_declaration[resource.id] = value;
            return InstanceValues::Skipped;
        }

        let mut instance_values = Vec::new();
        for instance in instances.contexts() {
            visit.instance = instance;
            self.evaluate(visit, |evaluator| {
                plan_body(evaluator, &items);
                if is_affected {
                    check_body_rules(evaluator, resource, &items);
                }
            });
            self.check_custom(visit);
            instance_values.push(visit.finish_instance());
        }

        self.values.by_declaration[resource.id] = value;
        InstanceValues::Evaluated(instance_values)
    }

    /// Returns the value of a resource with its written arguments, if its instances are known.
    fn resource_with_arguments(
        &self,
        visit: &DeclarationVisit<'_>,
        items: &[Node<'_>],
    ) -> Option<Type> {
        let resource = visit.declaration;
        let set_order =
            if visit.scenario.is_made_up() { SetOrder::Unknown } else { SetOrder::AsWritten };
        let converter = ArgumentConverter {
            typing: self.typing,
            view: ResourceView::AllAttributes(set_order),
            mock: self.mocks.get(&resource.id),
        };

        let walk = &mut Focus::on_all(visit.scenario, visit.focus.has_secret);
        // The problems are dropped, since `plan_resource` evaluates the same arguments again and keeps their problems.
        let (value, _problems) =
            BlockEvaluator::run(&self.facts, &self.values, walk, Some(resource), |evaluator| {
                converter.resource_value(resource, items, evaluator)
            });
        value
    }
}
