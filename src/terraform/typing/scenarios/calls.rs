//! The calls of modules in a scenario. Each instance of a call is a scenario for the called module.

use super::MAX_EVALUATIONS;
use super::exposure::exposing_instance;
use super::planner::Planner;
use super::plans::Observed;
use super::scenario::{CallSite, Layer, Scenario, Unset};
use crate::syntax::document::Node;
use crate::syntax::fingerprint::Fingerprint;
use crate::syntax::parse::unwrapped;
use crate::terraform::model::Declaration;
use crate::terraform::typing::block_references::{any_instances, with_instances};
use crate::terraform::typing::checker::find;
use crate::terraform::typing::inputs::Given;
use crate::types::{Shape, Type};
use hcl_edit::expr::Expression;
use std::path::{Path, PathBuf};

/// A scenario for the module in a directory.
#[derive(Clone)]
pub(super) struct Call {
    pub(super) directory: PathBuf,
    pub(super) scenario: Scenario,
}

impl<'m> Planner<'m> {
    /// Evaluates the arguments of each instance of a call, and returns the values in them.
    pub(super) fn plan_call(
        &mut self,
        call: &'m Declaration,
        scenario: &Scenario,
    ) -> Option<Vec<Observed>> {
        let items = self.checker.sources.items(call);
        let mut arguments = self.typing.given.arguments.get(&call.id).cloned().unwrap_or_default();

        let Some(instances) = self.evaluate_repetition(call, &items) else {
            // The instances are not known. The arguments as inferred without a scenario still hold whenever
            // the module is called, so the called module is evaluated with them.
            assume_enabled(&items, &mut arguments);
            self.add_call(call, &arguments, None);
            self.checker.declaration_values[call.id] = self.call_value(call, &arguments, None);
            return None;
        };

        let mut observed = Vec::new();
        for context in instances.contexts(&self.checker.context) {
            self.checker.context = context;
            for new in self.checker.check_arguments(call, &items) {
                if let Some(old) = arguments.iter_mut().find(|old| old.variable == new.variable) {
                    *old = new;
                }
            }

            self.add_call(call, &arguments, scenario.environment.as_deref());
            self.check_custom(call, scenario);
            observed.push(self.checker.finish_instance());
        }

        self.checker.declaration_values[call.id] =
            self.call_value(call, &arguments, instances.keys());
        Some(observed)
    }

    /// Returns the value of a call if the scenario adds something to its type: the `keys` of its instances,
    /// or outputs that its arguments make sensitive.
    fn call_value(
        &self,
        call: &Declaration,
        arguments: &[Given],
        keys: Option<Type>,
    ) -> Option<Type> {
        let called = self.checker.graph.called(call.id);
        let exposing =
            called.and_then(|called| exposing_instance(&self.checker, called, arguments));

        if let Some(keys) = keys {
            let instance = exposing.unwrap_or_else(|| self.checker.call_instance(call));
            return Some(with_instances(&keys, &instance));
        }
        match call.repetition {
            Some(repetition) => Some(any_instances(repetition, exposing?)),
            None => exposing,
        }
    }

    /// Records the scenario of one instance of a call of a local module.
    fn add_call(&mut self, call: &Declaration, arguments: &[Given], environment: Option<&Path>) {
        let is_local = call.source().is_some_and(|source| source.local_path().is_some());
        let Some(called) = self.checker.graph.called(call.id).filter(|_| is_local) else { return };

        // The arguments of a call with overrides are in several files, and a layer has only one.
        let (given, unset) = if call.overrides.is_empty() {
            (arguments.to_vec(), Unset::Default)
        } else {
            (Vec::new(), Unset::Unknown)
        };
        let path = self.checker.module.files[call.file].path.clone();
        let layer = Layer {
            call: Some(CallSite {
                address: call.symbol.address.as_ref().into(),
                header: call.header,
            }),
            is_checked: true,
            ..Layer::new(path, given, self.checker.files)
        };
        let environment = environment.map(Path::to_owned);
        let scenario = Scenario { layers: vec![layer], unset, environment };

        let directory = &called.module.directory;
        let earlier = || self.calls.iter().filter(|other| other.directory.as_os_str() == directory);
        // Keep one scenario beyond the limit, so that the called module notices that there are too many.
        if earlier().count() <= MAX_EVALUATIONS
            && !earlier().any(|other| other.scenario.has_same_inputs(&scenario))
        {
            self.calls.push(Call { directory: directory.clone(), scenario });
        }
    }
}

/// Sets the arguments that repeat the condition of `count` to `true`. With `count = var.on ? 1 : 0` and
/// `enabled = var.on`, the module only runs if `enabled` is true.
fn assume_enabled(items: &[Node<'_>], arguments: &mut [Given]) {
    let Some(count) = find(items, "count").and_then(Node::tree) else { return };
    let Expression::Conditional(choice) = unwrapped(count.expression()) else { return };
    if unwrapped(&choice.false_expr).as_number().and_then(hcl_edit::Number::as_u64) != Some(0) {
        return;
    }

    let condition = Fingerprint::of(&choice.cond_expr);
    let is_unknown_bool = |given: &&mut Given| matches!(given.value.shape(), Shape::Bool(None));
    for given in arguments.iter_mut().filter(is_unknown_bool) {
        if let Some(argument) = items.iter().find(|item| item.value_span() == given.value_span)
            && let Some(tree) = argument.tree()
            && Fingerprint::of(tree.expression()) == condition
        {
            given.value = Type::bool(true).marked(given.value.marks());
        }
    }
}
