//! The values that come back from a call through the outputs of the called module.
//!
//! Only the outputs that the caller uses are evaluated, and only the declarations that these need.

use super::calls::is_local;
use super::focus::Visit;
use super::instances::Instances;
use super::planner::Planner;
use super::scenario::Scenario;
use super::values::Purpose;
use crate::analysis::cycles::{Order, dependencies_first};
use crate::id::DeclarationId;
use crate::terraform::model::{Declaration, Sources, SymbolKind};
use crate::terraform::typing::block_references::{any_instances, call_instance};
use crate::terraform::typing::cycles::Edge;
use crate::terraform::typing::directories::into_caller;
use crate::terraform::typing::{Interface, Typing};
use crate::types::{Field, Marks, Type};
use foldhash::HashMap;
use std::collections::BTreeSet;
use std::iter::repeat;
use std::rc::Rc;

/// The steps of the budget for setting up the evaluation of a called module, besides one for each declaration.
const STEPS_PER_CALL: usize = 500;

/// By the id of each call, the ids of the outputs in the called module whose values are used.
pub(super) struct UsedOutputs(HashMap<DeclarationId, BTreeSet<DeclarationId>>);

impl UsedOutputs {
    /// Finds the outputs that the declarations in `order` use. With `needs_all`, all count as used.
    fn of(interface: &Interface, order: &Order, needs_all: bool) -> Self {
        let graph = &interface.graph;
        let references = order.vertices.iter().flat_map(|id| graph.references(*id));

        let mut by_call: HashMap<DeclarationId, BTreeSet<DeclarationId>> = HashMap::default();
        let mut used_as_whole: BTreeSet<_> =
            order.vertices.iter().copied().filter(|_| needs_all).collect();
        for reference in references.filter(|reference| reference.uses_value()) {
            match reference.output() {
                Some(output) => by_call.entry(reference.target()).or_default().insert(output),
                None if graph.called[reference.target()].is_none() => continue,
                None => used_as_whole.insert(reference.target()),
            };
        }

        for (call, called) in
            used_as_whole.iter().filter_map(|id| Some((*id, graph.called[*id].as_ref()?)))
        {
            let outputs = called.module.symbols(SymbolKind::Output);
            let ids =
                outputs.filter_map(|output| called.find(SymbolKind::Output, output.symbol.name()));
            by_call.insert(call, ids.collect());
        }
        Self(by_call)
    }
}

impl Planner<'_> {
    /// Returns the value of a call, if the scenario adds something to its type. `runs` has the inputs of each
    /// of the `instances`. If these are not known, it has the inputs that all instances share.
    pub(super) fn call_value(
        &self,
        visit: &mut Visit<'_>,
        instances: Option<&Instances>,
        runs: &[Scenario],
    ) -> Option<Type> {
        let call = visit.declaration;
        let declared = call_instance(call, &self.facts);
        let mut planned = self.plan_instance_values(visit, runs);
        let are_as_declared = planned.iter().all(|instance| *instance == declared);
        let is_turned_off = matches!(instances, Some(Instances::Single { exists: false }));
        if are_as_declared && !self.is_asked() && call.repetition.is_none() && !is_turned_off {
            return None;
        }

        if !are_as_declared && self.calls_skipped_module(call) {
            planned = planned.iter().map(Type::hidden).collect();
        }

        let values = planned.iter().chain(repeat(&declared)).cloned();
        if let Some(value) = instances.and_then(|instances| instances.collect(values)) {
            return Some(value);
        }

        // There may be no instance, so the values of outputs are not certain. Their marks are.
        let marked = with_sensitive_outputs(&declared, planned.first()?)?;
        Some(match call.repetition {
            Some(repetition) => any_instances(repetition, marked),
            None => marked,
        })
    }

    /// Checks whether the called module is ignored or excluded. Its own check shows its code, since users have
    /// to ask for that check, but its callers must not.
    fn calls_skipped_module(&self, call: &Declaration) -> bool {
        let called = self.typing.interface.called(call);
        called.is_some_and(|called| self.facts.files.is_skipped(called.directory()))
    }

    /// Returns the object with the outputs for each of the `runs` of a call. There are none if no output is used.
    fn plan_instance_values(&self, visit: &mut Visit<'_>, runs: &[Scenario]) -> Vec<Type> {
        let call = visit.declaration;
        let interface = &self.typing.interface;
        let Some(called) = interface.called(call) else { return Vec::new() };
        let used_outputs = self.used_outputs.get_or_init(|| {
            UsedOutputs::of(interface, &self.order, self.purpose == Purpose::Answer)
        });
        let Some(used) = used_outputs.0.get(&call.id) else { return Vec::new() };

        // The value of each instance has all outputs.
        self.output_budget.spend(runs.len() * called.instance().length().unwrap_or(0));
        if self.output_budget.is_exhausted() {
            return Vec::new();
        }

        // The types of an installed module are freed at once. They are only inferred again to follow a secret.
        let is_evaluated =
            self.is_asked() || is_local(call) || runs.iter().any(Scenario::has_sensitive_input);
        let has_workspace = runs.iter().any(|run| run.workspace.is_some());
        let order = is_evaluated.then(|| needed_declarations(called, used, self.is_asked()));
        let Some(order) = order
            .filter(|order| self.is_asked() || has_workspace || depends_on_scenario(called, order))
        else {
            let without_evaluation = |run| instance_value(called, used, &called.outputs, run);
            return runs.iter().map(without_evaluation).collect();
        };

        let files = self.facts.files;
        let typing = files.get::<Typing>(&called.module.directory);
        let sources = Sources::new(&called.module, files);
        let mut planner = Planner::with_order(&typing, &sources, Purpose::Outputs, order, files);
        planner.values.budget = Rc::clone(&self.output_budget);
        planner.output_budget = Rc::clone(&self.output_budget);
        planner.values.causes.clone_from(&self.values.causes);
        self.output_budget.spend(STEPS_PER_CALL + called.module.declarations.len());

        let mut values = Vec::new();
        for run in runs.iter().take_while(|_| !self.output_budget.is_exhausted()) {
            planner.run(run);
            values.push(instance_value(called, used, &planner.values.of, run));

            visit.focus.depends_on_callers |= planner.depends_on_callers();
        }
        values
    }
}

/// Returns the `outputs` of a module with the declarations that their values need.
pub(super) fn needed_declarations(
    called: &Interface,
    outputs: &BTreeSet<DeclarationId>,
    is_asked: bool,
) -> Order {
    let declarations = &called.module.declarations;
    dependencies_first(declarations.len(), outputs.iter().copied(), |id| {
        // A lint only knows the instance keys of a resource.
        let needs_only_keys =
            declarations[id].resource().is_some() && !is_asked && !outputs.contains(&id);
        let is_needed = move |edge: &&Edge| {
            if needs_only_keys { edge.is_in_repetition() } else { edge.uses_value() }
        };
        called.graph.references(id).iter().filter(is_needed).map(Edge::target)
    })
}

/// Checks whether a scenario can refine any of the declarations in `order`.
fn depends_on_scenario(called: &Interface, order: &Order) -> bool {
    order.vertices.iter().map(|id| &called.module.declarations[*id]).any(|declaration| {
        matches!(declaration.symbol.kind, SymbolKind::Variable | SymbolKind::Module)
            || declaration.repetition.is_some()
    })
}

/// Returns the object with the outputs of one `run` of a module. `values` has the value of each declaration.
fn instance_value(
    called: &Interface,
    used: &BTreeSet<DeclarationId>,
    values: &[Option<Type>],
    run: &Scenario,
) -> Type {
    let declared = called.instance();
    let caller_depth = run.callers.len() - 1;

    let mut planned = Vec::new();
    for &id in used {
        let name = called.module.declarations[id].symbol.name();
        let (Some(field), Some(value)) = (declared.field(name), &values[id]) else { continue };

        // If only its type is known, the output stays as declared, so that its uses are not evaluated again.
        let says_more = value.has_cause()
            || value.is_present()
            || value.is_null()
            || values[id] != called.outputs[id];
        let is_exposed = called.unmarked_sensitive_outputs.contains(&id);
        if says_more || is_exposed {
            let value = if says_more { &into_caller(value, caller_depth) } else { field };
            let value = value.clone().marked(Marks::DEFERRED | Marks::SENSITIVE.when(is_exposed));
            let is_secret = value.marks().has(Marks::CONFIDENTIAL);
            planned.push(Field::new(name, if is_secret { value.hidden() } else { value }));
        }
    }

    match declared.fields() {
        Some(fields) if !planned.is_empty() || (fields.is_empty() && called.module.is_complete) => {
            Type::object(fields.iter().cloned().chain(planned))
        }
        _ => declared,
    }
}

/// Returns the `declared` outputs with the sensitive marks that they have in `planned`, if that adds any.
fn with_sensitive_outputs(declared: &Type, planned: &Type) -> Option<Type> {
    let marked = |field: &Field| {
        let marks = planned.field(&field.name).map_or(Marks::NONE, Type::marks);
        field.with(field.of.clone().marked(marks & Marks::SENSITIVE))
    };

    let instance = Type::object(declared.fields()?.iter().map(marked)).or_null();
    (instance != *declared).then_some(instance)
}
