//! The values that come back from a call through the outputs of the child module.
//!
//! ```hcl
//! module "queue" {
//!   source = "./queue" # has `output "title" { value = upper(var.name) }`
//!   name   = "mail"
//! }
//! ```
//!
//! The arguments of each instance are a scenario for the child module. Here, the scenario *refines*
//! `module.queue.title`: the output is `"MAIL"`, and not just a string.
//!
//! Only the outputs that the caller uses are evaluated, and only the declarations that these need.

use super::calls::is_local;
use super::instances::BlockInstances;
use super::planner::Planner;
use super::used_outputs::{ResourceParts, UsedOutputs, needed_declarations};
use super::visit::DeclarationVisit;
use crate::id::DeclarationId;
use crate::languages::interface::cycles::TopologicalOrder;
use crate::languages::terraform::deployment::overlay::FileOverlay;
use crate::languages::terraform::evaluation::EvaluationPurpose;
use crate::languages::terraform::evaluation::scenarios::scenario::Scenario;
use crate::languages::terraform::model::{Declaration, ModuleSources, SymbolKind};
use crate::languages::terraform::typing::file_access::directories::value_for_caller;
use crate::languages::terraform::typing::references::block_references::{
    call_instance, unknown_instances,
};
use crate::languages::terraform::typing::{ModuleInterface, Typing};
use crate::semantic::types::{Marks, ObjectField, Type};
use std::collections::BTreeSet;
use std::iter::repeat;
use std::rc::Rc;

/// The steps of the budget for setting up the evaluation of a child module, besides one for each declaration.
const STEPS_PER_CALL: usize = 500;

impl Planner<'_> {
    /// Returns the value of a call, if the scenario adds something to its type. `scenarios` has the inputs of each
    /// of the `instances`. If the instances are not known, it has the inputs that all instances share.
    pub(super) fn call_value(
        &self,
        visit: &mut DeclarationVisit<'_>,
        instances: &BlockInstances,
        scenarios: &[Scenario],
    ) -> Option<Type> {
        let call = visit.declaration;
        let instance_type = call_instance(call, &self.facts);
        let mut instance_values = self.plan_instance_values(visit, scenarios);
        let has_refined_outputs = instance_values.iter().any(|value| *value != instance_type);

        // The type of a plain call already says all that a lint can know.
        let is_plain_call =
            call.repetition.is_none() && !matches!(instances, BlockInstances::Disabled);
        if is_plain_call && !has_refined_outputs && !self.is_answering() {
            return None;
        }

        if has_refined_outputs && self.calls_skipped_module(call) {
            instance_values = instance_values.iter().map(Type::hidden).collect();
        }

        // An instance whose outputs were not evaluated only has its type.
        let values = instance_values.iter().chain(repeat(&instance_type)).cloned();
        if let Some(value) = instances.combine_values(values) {
            return Some(value);
        }

        // There may be no instance, so the values of the outputs are not certain. A sensitive output stays sensitive.
        let any_instance = with_sensitive_outputs(&instance_type, instance_values.first()?)?;
        Some(match call.repetition {
            Some(repetition) => unknown_instances(repetition, any_instance),
            None => any_instance,
        })
    }

    /// Checks whether the child module is ignored or excluded. The diagnostics of a caller must not show the values of
    /// such a module. They only show if a user asks for a check of the child module itself.
    fn calls_skipped_module(&self, call: &Declaration) -> bool {
        let child = self.typing.interface.called_interface(call);
        child.is_some_and(|child| self.facts.files.is_ignored_or_excluded(child.directory()))
    }

    /// Returns the object with the outputs for each of the `scenarios` of a call. The list is empty if no
    /// output is used.
    fn plan_instance_values(
        &self,
        visit: &mut DeclarationVisit<'_>,
        scenarios: &[Scenario],
    ) -> Vec<Type> {
        let call = visit.declaration;
        let interface = &self.typing.interface;
        let Some(child) = interface.called_interface(call) else { return Vec::new() };

        let outputs_by_call = self
            .used_outputs
            .get_or_init(|| UsedOutputs::new(interface, &self.order, self.purpose));
        let Some(output_ids) = outputs_by_call.of_call(call.id) else { return Vec::new() };

        // The value of each instance has all outputs.
        self.output_budget.spend(scenarios.len() * child.instance().length().unwrap_or(0));
        if self.output_budget.is_exhausted() {
            return Vec::new();
        }

        let Some(order) = self.order_to_evaluate(call, child, output_ids, scenarios) else {
            // The outputs have the values that hold for all inputs of the child module.
            return scenarios
                .iter()
                .map(|scenario| instance_value(child, output_ids, &child.outputs, scenario))
                .collect();
        };

        self.evaluate_outputs(visit, child, output_ids, order, scenarios)
    }

    /// Evaluates the declarations in `order` of a child module in each of its `scenarios`, as long as the budget lasts.
    fn evaluate_outputs(
        &self,
        visit: &mut DeclarationVisit<'_>,
        child: &ModuleInterface,
        output_ids: &BTreeSet<DeclarationId>,
        order: TopologicalOrder,
        scenarios: &[Scenario],
    ) -> Vec<Type> {
        let files = self.facts.files;
        let typing = files.get::<Typing>(&child.module.directory);
        let sources = ModuleSources::new(&child.module, files);

        let mut planner =
            Planner::with_order(&typing, &sources, EvaluationPurpose::Outputs, order, files);
        planner.values.budget = Rc::clone(&self.output_budget);
        planner.output_budget = Rc::clone(&self.output_budget);
        planner.values.causes.clone_from(&self.values.causes);
        self.output_budget.spend(STEPS_PER_CALL + child.module.declarations.len());

        let mut values = Vec::new();
        for scenario in scenarios {
            if self.output_budget.is_exhausted() {
                break;
            }

            planner.run(scenario);
            values.push(instance_value(
                child,
                output_ids,
                &planner.values.by_declaration,
                scenario,
            ));
            visit.focus.depends_on_callers |= planner.depends_on_callers();
        }
        values
    }

    /// Returns the declarations of a child module that the outputs with `output_ids` need, or `None` if the module
    /// is not worth evaluating in these `scenarios`.
    fn order_to_evaluate(
        &self,
        call: &Declaration,
        child: &ModuleInterface,
        output_ids: &BTreeSet<DeclarationId>,
        scenarios: &[Scenario],
    ) -> Option<TopologicalOrder> {
        if self.is_answering() {
            return Some(needed_declarations(child, output_ids, ResourceParts::Arguments));
        }

        // The types of an installed module are freed at once. They are only inferred again to follow a secret.
        if !is_local(call) && !scenarios.iter().any(Scenario::has_sensitive_input) {
            return None;
        }

        let order = needed_declarations(child, output_ids, ResourceParts::InstanceKeys);
        let has_workspace = scenarios.iter().any(|scenario| scenario.workspace.is_some());
        let has_overlay = matches!(self.values.overlay, FileOverlay::Unit(_));
        if has_workspace || has_overlay || depends_on_scenario(child, &order) {
            Some(order)
        } else {
            None
        }
    }
}

/// Checks whether a scenario can refine any of the declarations in `order`.
fn depends_on_scenario(child: &ModuleInterface, order: &TopologicalOrder) -> bool {
    order.vertices.iter().map(|id| &child.module.declarations[*id]).any(|declaration| {
        matches!(declaration.symbol.kind, SymbolKind::Variable | SymbolKind::Module)
            || declaration.repetition.is_some()
    })
}

/// Returns the object with the outputs of a child module in one scenario. `values` has the value of each declaration.
fn instance_value(
    child: &ModuleInterface,
    output_ids: &BTreeSet<DeclarationId>,
    values: &[Option<Type>],
    scenario: &Scenario,
) -> Type {
    let instance_type = child.instance();
    // The last of the callers is the module with the call itself.
    let caller_depth = scenario.callers.len() - 1;

    let mut refined_fields = Vec::new();
    for &id in output_ids {
        let name = child.module.declarations[id].symbol.name();
        let Some(output_type) = instance_type.field(name) else { continue };
        let Some(value) = &values[id] else { continue };

        if let Some(value) = refined_output(child, id, value, output_type, caller_depth) {
            refined_fields.push(ObjectField::new(name, value));
        }
    }

    let Some(fields) = instance_type.fields() else { return instance_type };

    // The instance of a module without outputs is known to be the empty object.
    let has_no_outputs = fields.is_empty() && child.module.is_complete;
    if refined_fields.is_empty() && !has_no_outputs {
        return instance_type;
    }
    Type::object(fields.iter().cloned().chain(refined_fields))
}

/// Returns the `value` of an output as its caller sees it, or `None` if it says no more than the `output_type`. The
/// output then keeps its type, so that its uses are not evaluated again.
fn refined_output(
    child: &ModuleInterface,
    output: DeclarationId,
    value: &Type,
    output_type: &Type,
    caller_depth: usize,
) -> Option<Type> {
    let is_more_precise = value.has_cause()
        || value.is_present()
        || value.is_null()
        || child.outputs[output].as_ref() != Some(value);
    let is_unmarked_secret = child.unmarked_sensitive_outputs.contains(&output);

    let value = if is_more_precise {
        value_for_caller(value, caller_depth)
    } else if is_unmarked_secret {
        output_type.clone()
    } else {
        return None;
    };

    let value = value.marked(Marks::DEFERRED | Marks::SENSITIVE.when(is_unmarked_secret));
    Some(if value.marks().intersects(Marks::CONFIDENTIAL) { value.hidden() } else { value })
}

/// Returns `instance_type` with a mark on each output that is sensitive in `instance_value`. Returns `None` if the type
/// stays the same.
fn with_sensitive_outputs(instance_type: &Type, instance_value: &Type) -> Option<Type> {
    let with_mark = |field: &ObjectField| {
        let marks = instance_value.field(&field.name).map_or(Marks::empty(), Type::marks);
        field.with_value(field.value.clone().marked(marks & Marks::SENSITIVE))
    };

    let instance = Type::object(instance_type.fields()?.iter().map(with_mark)).or_null();
    (instance != *instance_type).then_some(instance)
}
