//! The values that come back from a call through the outputs of the child module.
//!
//! Only the outputs that the caller uses are evaluated, and only the declarations that these need.

use super::calls::is_local;
use super::focus::DeclarationVisit;
use super::instances::BlockInstances;
use super::planner::Planner;
use super::scenario::Scenario;
use super::values::EvaluationPurpose;
use crate::analysis::cycles::{TopologicalOrder, dependencies_first};
use crate::id::DeclarationId;
use crate::terraform::model::{Declaration, ModuleSources, SymbolKind};
use crate::terraform::typing::block_references::{any_instances, call_instance};
use crate::terraform::typing::cycles::DependencyEdge;
use crate::terraform::typing::directories::into_caller;
use crate::terraform::typing::{ModuleInterface, Typing};
use crate::types::{Marks, ObjectField, Type};
use foldhash::HashMap;
use std::collections::BTreeSet;
use std::iter::repeat;
use std::rc::Rc;

/// The steps of the budget for setting up the evaluation of a child module, besides one for each declaration.
const STEPS_PER_CALL: usize = 500;

/// By the id of each call, the ids of the outputs in the child module whose values are used.
pub(super) struct UsedOutputs(HashMap<DeclarationId, BTreeSet<DeclarationId>>);

impl UsedOutputs {
    /// Finds the outputs that the declarations in `order` use.
    fn new(
        interface: &ModuleInterface,
        order: &TopologicalOrder,
        purpose: EvaluationPurpose,
    ) -> Self {
        let graph = &interface.graph;
        let mut by_call: HashMap<DeclarationId, BTreeSet<DeclarationId>> = HashMap::default();
        let mut used_as_whole = BTreeSet::new();

        // The question of a user can select any output.
        if purpose == EvaluationPurpose::Answer {
            used_as_whole.extend(&order.vertices);
        }

        let references = order.vertices.iter().flat_map(|id| graph.references(*id));
        for reference in references.filter(|reference| reference.uses_value()) {
            let target = reference.target();
            if let Some(output) = reference.output() {
                // `module.network.vpc_id`
                by_call.entry(target).or_default().insert(output);
            } else if graph.called[target].is_some() {
                // `module.network`
                used_as_whole.insert(target);
            }
        }

        for call in used_as_whole {
            let Some(called) = &graph.called[call] else { continue };
            let outputs = called
                .module
                .symbols(SymbolKind::Output)
                .filter_map(|output| called.find(SymbolKind::Output, output.symbol.name()));
            by_call.insert(call, outputs.collect());
        }
        Self(by_call)
    }
}

impl Planner<'_> {
    /// Returns the value of a call, if the scenario adds something to its type. `runs` has the inputs of each
    /// of the `instances`. If the instances are not known, it has the inputs that all instances share.
    pub(super) fn call_value(
        &self,
        visit: &mut DeclarationVisit<'_>,
        instances: Option<&BlockInstances>,
        runs: &[Scenario],
    ) -> Option<Type> {
        let call = visit.declaration;
        let declared = call_instance(call, &self.facts);
        let mut planned = self.plan_instance_values(visit, runs);

        let are_as_declared = planned.iter().all(|instance| *instance == declared);
        let is_turned_off = matches!(instances, Some(BlockInstances::Single { exists: false }));
        if are_as_declared && !self.is_asked() && call.repetition.is_none() && !is_turned_off {
            return None;
        }

        if !are_as_declared && self.calls_skipped_module(call) {
            planned = planned.iter().map(Type::hidden).collect();
        }

        let values = planned.iter().chain(repeat(&declared)).cloned();
        if let Some(instances) = instances
            && let Some(value) = instances.collect(values)
        {
            return Some(value);
        }

        // There may be no instance, so the values of outputs are not certain. Their marks are.
        let marked = with_sensitive_outputs(&declared, planned.first()?)?;
        Some(match call.repetition {
            Some(repetition) => any_instances(repetition, marked),
            None => marked,
        })
    }

    /// Checks whether the child module is ignored or excluded. The diagnostics of a caller must not show the values of
    /// such a module. Its own check may, since users have to ask for that check.
    fn calls_skipped_module(&self, call: &Declaration) -> bool {
        let called = self.typing.interface.called(call);
        called.is_some_and(|called| self.facts.files.is_skipped(called.directory()))
    }

    /// Returns the object with the outputs for each of the `runs` of a call. There are none if no output is used.
    fn plan_instance_values(
        &self,
        visit: &mut DeclarationVisit<'_>,
        runs: &[Scenario],
    ) -> Vec<Type> {
        let call = visit.declaration;
        let interface = &self.typing.interface;
        let Some(called) = interface.called(call) else { return Vec::new() };

        let used_outputs = self
            .used_outputs
            .get_or_init(|| UsedOutputs::new(interface, &self.order, self.purpose));
        let Some(used) = used_outputs.0.get(&call.id) else { return Vec::new() };

        // The value of each instance has all outputs.
        self.output_budget.spend(runs.len() * called.instance().length().unwrap_or(0));
        if self.output_budget.is_exhausted() {
            return Vec::new();
        }

        let Some(order) = self.order_to_evaluate(call, called, used, runs) else {
            return runs
                .iter()
                .map(|run| instance_value(called, used, &called.outputs, run))
                .collect();
        };

        self.evaluate_outputs(visit, called, used, order, runs)
    }

    /// Evaluates the declarations in `order` of a child module in each of its `runs`, as long as the budget lasts.
    fn evaluate_outputs(
        &self,
        visit: &mut DeclarationVisit<'_>,
        called: &ModuleInterface,
        used: &BTreeSet<DeclarationId>,
        order: TopologicalOrder,
        runs: &[Scenario],
    ) -> Vec<Type> {
        let files = self.facts.files;
        let typing = files.get::<Typing>(&called.module.directory);
        let sources = ModuleSources::new(&called.module, files);

        let mut planner =
            Planner::with_order(&typing, &sources, EvaluationPurpose::Outputs, order, files);
        planner.values.budget = Rc::clone(&self.output_budget);
        planner.output_budget = Rc::clone(&self.output_budget);
        planner.values.causes.clone_from(&self.values.causes);
        self.output_budget.spend(STEPS_PER_CALL + called.module.declarations.len());

        let mut values = Vec::new();
        for run in runs {
            if self.output_budget.is_exhausted() {
                break;
            }

            planner.run(run);
            values.push(instance_value(called, used, &planner.values.by_declaration, run));
            visit.focus.depends_on_callers |= planner.depends_on_callers();
        }
        values
    }

    /// Returns the declarations of a child module that its `used` outputs need, or `None` if the module is not worth
    /// evaluating in these `runs`.
    fn order_to_evaluate(
        &self,
        call: &Declaration,
        called: &ModuleInterface,
        used: &BTreeSet<DeclarationId>,
        runs: &[Scenario],
    ) -> Option<TopologicalOrder> {
        if self.is_asked() {
            return Some(needed_declarations(called, used, ResourceParts::Arguments));
        }

        // The types of an installed module are freed at once. They are only inferred again to follow a secret.
        if !is_local(call) && !runs.iter().any(Scenario::has_sensitive_input) {
            return None;
        }

        let order = needed_declarations(called, used, ResourceParts::InstanceKeys);
        let has_workspace = runs.iter().any(|run| run.workspace.is_some());
        (has_workspace || depends_on_scenario(called, &order)).then_some(order)
    }
}

/// The parts of a resource that a reference to it can see.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ResourceParts {
    /// A lint only knows the instance keys.
    InstanceKeys,
    /// A user who asks also sees the written arguments.
    Arguments,
}

/// Returns the `wanted` declarations of a module with the declarations that their values need.
pub(super) fn needed_declarations(
    interface: &ModuleInterface,
    wanted: &BTreeSet<DeclarationId>,
    parts: ResourceParts,
) -> TopologicalOrder {
    let declarations = &interface.module.declarations;
    dependencies_first(declarations.len(), wanted.iter().copied(), |id| {
        let needs_only_keys = declarations[id].resource().is_some()
            && parts == ResourceParts::InstanceKeys
            && !wanted.contains(&id);
        let is_needed = move |reference: &&DependencyEdge| {
            if needs_only_keys { reference.is_in_repetition() } else { reference.uses_value() }
        };
        interface.graph.references(id).iter().filter(is_needed).map(DependencyEdge::target)
    })
}

/// Checks whether a scenario can refine any of the declarations in `order`.
fn depends_on_scenario(called: &ModuleInterface, order: &TopologicalOrder) -> bool {
    order.vertices.iter().map(|id| &called.module.declarations[*id]).any(|declaration| {
        matches!(declaration.symbol.kind, SymbolKind::Variable | SymbolKind::Module)
            || declaration.repetition.is_some()
    })
}

/// Returns the object with the outputs of one `run` of a module. `values` has the value of each declaration.
fn instance_value(
    called: &ModuleInterface,
    used: &BTreeSet<DeclarationId>,
    values: &[Option<Type>],
    run: &Scenario,
) -> Type {
    let declared = called.instance();
    let caller_depth = run.callers.len() - 1;

    let mut planned = Vec::new();
    for &id in used {
        let name = called.module.declarations[id].symbol.name();
        let Some(declared_value) = declared.field(name) else { continue };
        let Some(value) = &values[id] else { continue };

        // If only its type is known, the output stays as declared, so that its uses are not evaluated again.
        let is_more_precise = value.has_cause()
            || value.is_present()
            || value.is_null()
            || values[id] != called.outputs[id];
        let is_exposed = called.unmarked_sensitive_outputs.contains(&id);
        if !is_more_precise && !is_exposed {
            continue;
        }

        let value =
            if is_more_precise { into_caller(value, caller_depth) } else { declared_value.clone() };
        let value = value.marked(Marks::DEFERRED | Marks::SENSITIVE.when(is_exposed));
        let is_secret = value.marks().has(Marks::CONFIDENTIAL);
        planned.push(ObjectField::new(name, if is_secret { value.hidden() } else { value }));
    }

    let Some(fields) = declared.fields() else { return declared };
    let has_no_outputs = fields.is_empty() && called.module.is_complete;
    if planned.is_empty() && !has_no_outputs {
        return declared;
    }
    Type::object(fields.iter().cloned().chain(planned))
}

/// Returns the `declared` outputs with the sensitive marks that they have in `planned`, if that adds any.
fn with_sensitive_outputs(declared: &Type, planned: &Type) -> Option<Type> {
    let marked = |field: &ObjectField| {
        let marks = planned.field(&field.name).map_or(Marks::NONE, Type::marks);
        field.with_value(field.value.clone().marked(marks & Marks::SENSITIVE))
    };

    let instance = Type::object(declared.fields()?.iter().map(marked)).or_null();
    (instance != *declared).then_some(instance)
}
