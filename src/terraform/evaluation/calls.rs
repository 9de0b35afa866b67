//! The calls of modules in a scenario. Each instance of a call is a scenario for the child module.

use super::MAX_EVALUATIONS;
use super::declaration_values::ObservedValues;
use super::focus::DeclarationVisit;
use super::instances::BlockInstances;
use super::planner::Planner;
use super::scenario::{CallSite, InputLayer, Scenario, UnsetVariables};
use super::values::EvaluationPurpose;
use crate::syntax::document::Node;
use crate::syntax::fingerprint::Fingerprint;
use crate::terraform::guards::GuardContext;
use crate::terraform::model::Declaration;
use crate::terraform::typing::calls::check_arguments;
use crate::terraform::typing::directories::into_called;
use crate::terraform::typing::inputs::GivenValue;
use crate::types::{Marks, Type, TypeShape};
use std::path::PathBuf;
use std::sync::Arc;

/// A scenario for the module in a directory.
#[derive(Clone)]
pub(super) struct CallScenario {
    pub(super) directory: PathBuf,
    pub(super) scenario: Scenario,
}

/// Checks whether the `source` of a call is a local path.
pub(super) fn is_local(call: &Declaration) -> bool {
    call.source().is_some_and(|source| source.local_path().is_some())
}

impl Planner<'_> {
    /// Evaluates the arguments and the outputs of each instance of a call, and returns the values in the
    /// arguments.
    pub(super) fn plan_call(
        &mut self,
        visit: &mut DeclarationVisit<'_>,
    ) -> Option<Vec<ObservedValues>> {
        let DeclarationVisit { declaration: call, scenario, .. } = *visit;
        let items = self.facts.sources.items(call);
        let mut arguments = self.typing.given.arguments.get(&call.id).cloned().unwrap_or_default();

        let Some(instances) = self.evaluate_repetition(visit, &items) else {
            self.plan_unknown_instances(visit, &items, arguments);
            return None;
        };

        let mut observed = Vec::new();
        let mut runs = Vec::new();
        for instance in instances.contexts() {
            visit.instance = instance;

            // Only the arguments in the focus are evaluated. The others keep their values.
            let updates =
                self.evaluate(visit, |evaluator| check_arguments(evaluator, call, &items));
            update_arguments(&mut arguments, updates);

            runs.extend(self.scenario_of_call(visit, &arguments, scenario));
            self.check_custom(visit);
            observed.push(visit.finish_instance());
        }

        self.values.by_declaration[call.id] = self.call_value(visit, Some(&instances), &runs);
        self.add_runs(call, runs);
        Some(observed)
    }

    /// Evaluates a call whose instances are not known. Its `arguments` as inferred without a scenario still hold
    /// whenever the module is called, so the child module is evaluated with them.
    fn plan_unknown_instances(
        &mut self,
        visit: &mut DeclarationVisit<'_>,
        items: &[Node<'_>],
        mut arguments: Vec<GivenValue>,
    ) {
        let DeclarationVisit { declaration: call, scenario, .. } = *visit;

        if self.is_asked() {
            visit.instance = BlockInstances::Unknown(call.repetition).contexts().remove(0);
            arguments = self.evaluate(visit, |evaluator| check_arguments(evaluator, call, items));
        }
        let guards = GuardContext { typing: self.typing, sources: self.facts.sources };
        assume_enabled(items, &mut arguments, guards);

        let without_environment =
            Scenario { environment: None, declared: None, workspace: None, ..scenario.clone() };
        let runs = Vec::from_iter(self.scenario_of_call(visit, &arguments, &without_environment));

        self.values.by_declaration[call.id] = self.call_value(visit, None, &runs);
        self.add_runs(call, runs);
    }

    /// Returns the scenario that one instance of a call gives to the child module, if that module is known.
    fn scenario_of_call(
        &self,
        visit: &DeclarationVisit<'_>,
        arguments: &[GivenValue],
        outer: &Scenario,
    ) -> Option<Scenario> {
        let call = visit.declaration;
        let called = self.facts.called[call.id].as_ref()?;
        let module = self.facts.module;

        // The arguments of a call with overrides are in several files, and a layer has only one file.
        let (arguments, unset) = if call.overrides.is_empty() {
            (arguments, UnsetVariables::Default)
        } else {
            (&[][..], UnsetVariables::Unknown)
        };

        let site = CallSite {
            caller: Arc::clone(&self.typing.interface),
            id: call.id,
            keys: visit.instance.keys(),
            layers: outer.layers.as_slice().into(),
        };
        let runs = if self.purpose == EvaluationPurpose::Mistakes && is_local(call) {
            visit.runs().map(|runs| runs.through_call(&site.address()))
        } else {
            None
        };

        let depth = outer.callers.len();
        let passed_values = arguments
            .iter()
            .map(|given| GivenValue { value: into_called(&given.value, depth), ..given.clone() })
            .collect();
        let path = module.files[call.file].path.clone();
        let layer = InputLayer {
            call: Some(site),
            ..InputLayer::new(path, passed_values, self.facts.files)
        };

        // Runs that only differ in a workspace which they do not use are one scenario.
        let workspace = if called.graph.needs_workspace { outer.workspace.clone() } else { None };

        Some(Scenario {
            layers: vec![layer],
            unset,
            environment: outer.environment.clone(),
            declared: outer.declared.clone(),
            workspace,
            callers: outer.callers.iter().chain([&module.directory]).cloned().collect(),
            is_test: outer.is_test,
            witness: outer.witness.clone(),
            runs,
        })
    }

    /// Records the scenarios that a call gives to a local module.
    fn add_runs(&mut self, call: &Declaration, runs: Vec<Scenario>) {
        let Some(called) = self.facts.called[call.id].as_ref() else { return };
        if self.purpose == EvaluationPurpose::Outputs || !is_local(call) {
            return;
        }

        let is_asked = self.is_asked();
        let recorded = self.calls.entry(&called.module.directory).or_default();

        // A user who asks needs each run, even if its inputs equal those of another run.
        if is_asked {
            recorded.scenarios.extend(runs);
            return;
        }
        for scenario in runs {
            // Keep one scenario beyond the limit, so that the child module notices that there are too many.
            recorded.add(scenario, MAX_EVALUATIONS + 1, self.facts.files);
        }
    }
}

/// Replaces each argument that has an update for the same variable.
fn update_arguments(arguments: &mut [GivenValue], updates: Vec<GivenValue>) {
    for update in updates {
        let argument = arguments.iter_mut().find(|argument| argument.variable == update.variable);
        if let Some(argument) = argument {
            *argument = update;
        }
    }
}

/// Refines the arguments by the condition under which a call has instances.
///
/// ```hcl
/// module "backup" {
///   count   = var.on && var.bucket != "" ? 1 : 0
///   enabled = var.on     # true, whenever the module runs
///   bucket  = var.bucket # unknown, but it has passed a test
/// }
/// ```
fn assume_enabled(items: &[Node<'_>], arguments: &mut [GivenValue], guards: GuardContext<'_>) {
    let guard = guards.of_block(items);
    if guard.is_empty() {
        return;
    }

    for GivenValue { value, value_span, .. } in arguments {
        let Some(item) = items.iter().find(|item| item.value_span() == *value_span) else {
            continue;
        };
        let Some(tree) = item.tree() else { continue };
        let argument = Fingerprint::of(tree.expression());

        if let Some(holds) = guard.value_of(&argument)
            && matches!(value.shape(), TypeShape::Bool(None))
        {
            *value = Type::bool(holds).marked(value.marks());
        } else if guard.tested.contains(&argument) {
            // No value can say "not empty", so the mark says that a test has been passed.
            *value = value.clone().marked(Marks::GUARD);
        }
    }
}
