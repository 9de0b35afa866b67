//! The calls of modules in a scenario. Each instance of a call is a scenario for the called module.

use super::MAX_EVALUATIONS;
use super::focus::Visit;
use super::instances::Instances;
use super::planner::Planner;
use super::scenario::{CallSite, Layer, Scenario, Unset};
use super::values::{Observed, Purpose};
use crate::syntax::document::Node;
use crate::syntax::fingerprint::Fingerprint;
use crate::terraform::guards::Guards;
use crate::terraform::model::Declaration;
use crate::terraform::typing::calls::check_arguments;
use crate::terraform::typing::directories::into_called;
use crate::terraform::typing::inputs::Given;
use crate::types::{Marks, Shape, Type};
use std::path::PathBuf;
use std::sync::Arc;

/// A scenario for the module in a directory.
#[derive(Clone)]
pub(super) struct Call {
    pub(super) directory: PathBuf,
    pub(super) scenario: Scenario,
}

pub(super) fn is_local(call: &Declaration) -> bool {
    call.source().is_some_and(|source| source.local_path().is_some())
}

impl Planner<'_> {
    /// Evaluates the arguments and the outputs of each instance of a call, and returns the values in the
    /// arguments.
    pub(super) fn plan_call(&mut self, visit: &mut Visit<'_>) -> Option<Vec<Observed>> {
        let Visit { declaration: call, scenario, .. } = *visit;
        let items = self.facts.sources.items(call);
        let mut arguments = self.typing.given.arguments.get(&call.id).cloned().unwrap_or_default();

        let Some(instances) = self.evaluate_repetition(visit, &items) else {
            // The instances are not known. The arguments as inferred without a scenario still hold whenever
            // the module is called, so the called module is evaluated with them.
            if self.is_asked() {
                visit.instance = Instances::Unknown(call.repetition).contexts().remove(0);
                arguments =
                    self.evaluate(visit, |evaluator| check_arguments(evaluator, call, &items));
            }
            let guards = Guards { typing: self.typing, sources: self.facts.sources };
            assume_enabled(&items, &mut arguments, guards);
            let without_environment =
                Scenario { environment: None, declared: None, workspace: None, ..scenario.clone() };
            let runs =
                Vec::from_iter(self.scenario_of_call(visit, &arguments, &without_environment));
            self.values.of[call.id] = self.call_value(visit, None, &runs);
            self.add_runs(call, runs);
            return None;
        };

        let mut observed = Vec::new();
        let mut runs = Vec::new();
        for instance in instances.contexts() {
            visit.instance = instance;
            for new in self.evaluate(visit, |evaluator| check_arguments(evaluator, call, &items)) {
                if let Some(old) = arguments.iter_mut().find(|old| old.variable == new.variable) {
                    *old = new;
                }
            }

            runs.extend(self.scenario_of_call(visit, &arguments, scenario));
            self.check_custom(visit);
            observed.push(visit.finish_instance());
        }

        self.values.of[call.id] = self.call_value(visit, Some(&instances), &runs);
        self.add_runs(call, runs);
        Some(observed)
    }

    /// Returns the scenario that one instance of a call gives to the called module, if that module is known.
    fn scenario_of_call(
        &self,
        visit: &Visit<'_>,
        arguments: &[Given],
        outer: &Scenario,
    ) -> Option<Scenario> {
        let call = visit.declaration;
        let called = self.facts.called[call.id].as_ref()?;
        let module = self.facts.module;

        // The arguments of a call with overrides are in several files, and a layer has only one.
        let (arguments, unset) = if call.overrides.is_empty() {
            (arguments, Unset::Default)
        } else {
            (&[][..], Unset::Unknown)
        };
        let depth = outer.callers.len();
        let passed =
            |given: &Given| Given { value: into_called(&given.value, depth), ..given.clone() };

        let path = module.files[call.file].path.clone();
        let site = CallSite {
            caller: Arc::clone(&self.typing.interface),
            id: call.id,
            keys: visit.instance.keys(),
            layers: outer.layers.as_slice().into(),
        };
        let runs = if self.purpose == Purpose::Mistakes && is_local(call) {
            visit.runs().map(|runs| runs.through_call(&site.address()))
        } else {
            None
        };
        let layer = Layer {
            call: Some(site),
            ..Layer::new(path, arguments.iter().map(passed).collect(), self.facts.files)
        };
        Some(Scenario {
            layers: vec![layer],
            unset,
            environment: outer.environment.clone(),
            declared: outer.declared.clone(),
            // Runs that only differ in a workspace which they do not use are one scenario.
            workspace: outer.workspace.clone().filter(|_| called.graph.needs_workspace),
            callers: outer.callers.iter().chain([&module.directory]).cloned().collect(),
            is_test: outer.is_test,
            witness: outer.witness.clone(),
            runs,
        })
    }

    /// Records the scenarios that a call gives to a local module.
    fn add_runs(&mut self, call: &Declaration, runs: Vec<Scenario>) {
        let Some(called) = self.facts.called[call.id].as_ref() else { return };
        if self.purpose == Purpose::Outputs || !is_local(call) {
            return;
        }

        let is_asked = self.is_asked();
        let known = self.calls.entry(&called.module.directory).or_default();
        if is_asked {
            return known.all.extend(runs);
        }
        for scenario in runs {
            // Keep one scenario beyond the limit, so that the called module notices that there are too many.
            known.add(scenario, MAX_EVALUATIONS + 1, self.facts.files);
        }
    }
}

/// Refines the arguments by the condition under which a call has instances. With `count = var.on ? 1 : 0` and
/// `enabled = var.on`, the module only runs if `enabled` is true.
fn assume_enabled(items: &[Node<'_>], arguments: &mut [Given], context: Guards<'_>) {
    let guard = context.of_block(items);
    for Given { value, value_span, .. } in arguments.iter_mut().filter(|_| !guard.is_empty()) {
        let item = items.iter().find(|item| item.value_span() == *value_span);
        let Some(tree) = item.and_then(|item| item.tree()) else { continue };
        let argument = Fingerprint::of(tree.expression());
        match guard.decided.iter().find(|(condition, _)| *condition == argument) {
            Some((_, holds)) if matches!(value.shape(), Shape::Bool(None)) => {
                *value = Type::bool(*holds).marked(value.marks());
            }
            // No value can say "not empty", so the mark says that a test has been passed.
            _ => *value = value.clone().marked(Marks::GUARD.when(guard.tested.contains(&argument))),
        }
    }
}
