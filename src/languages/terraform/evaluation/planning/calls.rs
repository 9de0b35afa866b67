//! Evaluates the calls of modules in a scenario.
//!
//! Each instance of a call is in turn a scenario for the child module:
//!
//! ```hcl
//! module "queue" {
//!   source   = "./queue"
//!   for_each = toset(["mail", "orders"])
//!   name     = each.key # `./queue` gets the scenarios `name = "mail"` and `name = "orders"`
//! }
//! ```

use super::instances::BlockInstances;
use super::planner::Planner;
use super::visit::DeclarationVisit;
use crate::languages::terraform::environments::MAX_EVALUATIONS;
use crate::languages::terraform::evaluation::EvaluationPurpose;
use crate::languages::terraform::evaluation::results::declaration_values::InstanceValues;
use crate::languages::terraform::evaluation::scenarios::layers::{CallSite, InputLayer};
use crate::languages::terraform::evaluation::scenarios::scenario::{Scenario, UnsetVariables};
use crate::languages::terraform::guards::GuardContext;
use crate::languages::terraform::model::Declaration;
use crate::languages::terraform::typing::analysis::interface::may_read_workspace;
use crate::languages::terraform::typing::blocks::calls::check_arguments;
use crate::languages::terraform::typing::file_access::directories::value_for_callee;
use crate::languages::terraform::typing::inputs::GivenValue;
use crate::semantic::types::{Marks, Type, TypeShape};
use crate::syntax::document::Node;
use crate::syntax::fingerprint::Fingerprint;
use std::path::PathBuf;
use std::sync::Arc;

/// A scenario for the module in a directory.
#[derive(Clone)]
pub(crate) struct CallScenario {
    pub(crate) directory: PathBuf,
    pub(crate) scenario: Scenario,
}

/// Checks whether the `source` of a call is a local path.
pub(super) fn is_local(call: &Declaration) -> bool {
    call.source().is_some_and(|source| source.local_path().is_some())
}

impl Planner<'_> {
    /// Evaluates the arguments and the outputs of each instance of a call, and returns the values in the
    /// arguments.
    pub(super) fn plan_call(&mut self, visit: &mut DeclarationVisit<'_>) -> InstanceValues {
        let DeclarationVisit { declaration: call, scenario, .. } = *visit;
        let items = self.facts.sources.items(call);
        let mut arguments =
            self.typing.given_values.arguments.get(&call.id).cloned().unwrap_or_default();

        let Some(instances) = self.plan_and_record_instances(visit, &items) else {
            self.plan_unknown_instances(visit, &items, arguments);
            return InstanceValues::Skipped;
        };

        let mut instance_values = Vec::new();
        let mut scenarios = Vec::new();
        for instance in instances.contexts() {
            visit.instance = instance;

            // Only the arguments that the scenario can affect are evaluated. The others keep their values.
            let updates =
                self.evaluate(visit, |evaluator| check_arguments(evaluator, call, &items));
            update_arguments(&mut arguments, updates);

            scenarios.extend(self.child_scenario(visit, &arguments, scenario));
            self.check_custom(visit);
            instance_values.push(visit.finish_instance());
        }

        self.values.by_declaration[call.id] = self.call_value(visit, &instances, &scenarios);
        self.add_child_scenarios(call, scenarios);
        InstanceValues::Evaluated(instance_values)
    }

    /// Evaluates a call whose instances are not known. The `arguments` were inferred without a scenario. They hold
    /// whenever the child module is called, so the child module is evaluated with them.
    fn plan_unknown_instances(
        &mut self,
        visit: &mut DeclarationVisit<'_>,
        items: &[Node<'_>],
        mut arguments: Vec<GivenValue>,
    ) {
        let DeclarationVisit { declaration: call, scenario, .. } = *visit;

        // A user who asks also gets the arguments that depend on the inputs of the scenario.
        if self.is_answering() {
            // Unknown instances have exactly one context, in which `each` and `count.index` are unknown.
            visit.instance = BlockInstances::Unknown(call.repetition).contexts().remove(0);
            arguments = self.evaluate(visit, |evaluator| check_arguments(evaluator, call, items));
        }
        let guards = GuardContext { typing: self.typing, sources: self.facts.sources };
        assume_enabled(items, &mut arguments, guards);

        // The call may have no instance in this environment, so a mistake in the child module must not name it.
        let without_environment = Scenario {
            environment_path: None,
            instance: None,
            declared_environment: None,
            workspace: None,
            ..scenario.clone()
        };
        let scenarios =
            Vec::from_iter(self.child_scenario(visit, &arguments, &without_environment));

        let instances = BlockInstances::Unknown(call.repetition);
        self.values.by_declaration[call.id] = self.call_value(visit, &instances, &scenarios);
        self.add_child_scenarios(call, scenarios);
    }

    /// Returns the scenario that one instance of a call gives to the child module, if that module is known.
    fn child_scenario(
        &self,
        visit: &DeclarationVisit<'_>,
        arguments: &[GivenValue],
        caller_scenario: &Scenario,
    ) -> Option<Scenario> {
        let call = visit.declaration;
        let child = self.facts.called_interfaces[call.id].as_ref()?;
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
            keys: visit.instance.known_keys(),
            layers: caller_scenario.layers.as_slice().into(),
        };
        // Only the diagnostics in local modules name the runs that fail.
        let run_names = if self.purpose == EvaluationPurpose::Mistakes && is_local(call) {
            visit.run_names().map(|caller_runs| caller_runs.through_call(&site.address()))
        } else {
            None
        };

        let layer = self.argument_layer(call, site, arguments, caller_scenario);

        // Runs that only differ in a workspace which they do not use are one scenario.
        let workspace = if may_read_workspace(child, self.facts.files) {
            caller_scenario.workspace.clone()
        } else {
            None
        };

        Some(Scenario {
            layers: vec![layer],
            unset,
            environment_path: caller_scenario.environment_path.clone(),
            declared_environment: caller_scenario.declared_environment.clone(),
            workspace,
            instance: caller_scenario.instance.clone(),
            overlay: caller_scenario.overlay.clone(),
            callers: caller_scenario.callers.iter().chain([&module.directory]).cloned().collect(),
            origin: caller_scenario.origin.clone(),
            run_names,
        })
    }

    /// Returns the `arguments` of a call as the inputs that the child module sees.
    fn argument_layer(
        &self,
        call: &Declaration,
        site: CallSite,
        arguments: &[GivenValue],
        caller_scenario: &Scenario,
    ) -> InputLayer {
        let depth = caller_scenario.callers.len();
        let passed_values = arguments
            .iter()
            .map(|given| GivenValue {
                value: value_for_callee(&given.value, depth),
                ..given.clone()
            })
            .collect();

        let path = self.facts.module.files[call.file].path.clone();
        InputLayer { call: Some(site), ..InputLayer::new(path, passed_values, self.facts.files) }
    }

    /// Records the scenarios that a call gives to a local module.
    fn add_child_scenarios(&mut self, call: &Declaration, scenarios: Vec<Scenario>) {
        let Some(child) = self.facts.called_interfaces[call.id].as_ref() else { return };

        // The module with this call records its calls when it is evaluated in its own scenarios.
        if self.purpose == EvaluationPurpose::Outputs {
            return;
        }
        if !is_local(call) {
            return;
        }

        let is_answering = self.is_answering();
        let distinct_scenarios =
            self.results.child_scenarios.entry(&child.module.directory).or_default();

        // A user who asks needs each run, even if its inputs equal those of another run.
        if is_answering {
            distinct_scenarios.scenarios.extend(scenarios);
            return;
        }
        for scenario in scenarios {
            // Keep one scenario beyond the limit, so that the child module notices that there are too many.
            distinct_scenarios.add(scenario, MAX_EVALUATIONS + 1, self.facts.files);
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

/// Makes the arguments of a call more precise with its *guard*, the condition under which the call has instances.
///
/// ```hcl
/// module "backup" {
///   count   = var.on && var.bucket != "" ? 1 : 0
///   enabled = var.on     # true, whenever the module runs
///   bucket  = var.bucket # unknown, but it has passed a test
/// }
/// ```
fn assume_enabled(items: &[Node<'_>], arguments: &mut [GivenValue], guards: GuardContext<'_>) {
    let guard = guards.block_guard(items);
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
        } else if guard.tested_values.contains(&argument) {
            // A type cannot express "not empty", so a mark records that the value has passed a test.
            *value = value.clone().marked(Marks::GUARD);
        }
    }
}
