//! The evaluation of a module in one scenario after the other.
//!
//! A declaration is only evaluated if something that it refers to has another value than in the scenario
//! before, and then only in the parts of which the scenario knows more than the types do.

use super::causes::Causes;
use super::custom::CustomRun;
use super::exposure::exposing_instance;
use super::instances::Instances;
use super::places::ReportedPlaces;
use super::scenario::{Layer, Scenario, Unset};
use super::{Call, Focus, MAX_EVALUATIONS};
use crate::analysis::cycles::{Order, dependencies_first};
use crate::db::Files;
use crate::diagnostic::Diagnostic;
use crate::messages::{exposed_value, wrong_type};
use crate::syntax::document::Node;
use crate::terraform::model::{Declaration, Sources, SymbolKind, is_placeholder};
use crate::terraform::scripts::Scripts;
use crate::terraform::typing::Typing;
use crate::terraform::typing::checker::{Checker, Finding, find};
use crate::terraform::typing::context::Context;
use crate::terraform::typing::cycles::Edge;
use crate::terraform::typing::inputs::Given;
use crate::terraform::typing::repetition::{any_instances, with_instances};
use crate::terraform::typing::variables::DefaultValue;
use crate::types::{Certainty, Key, Marks, StepBudget, Type, convert};
use std::cell::OnceCell;
use std::mem;
use std::path::Path;
use std::rc::Rc;
use std::sync::Arc;

pub(super) struct Planner<'m> {
    typing: &'m Typing,
    checker: Checker<'m>,
    order: Order,
    /// By the ids of the declarations.
    states: Vec<State>,
    findings: Vec<Finding>,
    /// The places of these, and of the mistakes that show without a scenario.
    reported: ReportedPlaces,
    calls: Vec<Call>,
    scripts: OnceCell<Arc<Scripts>>,
    pub(super) custom: Option<CustomRun<'m>>,
}

/// What the latest scenario has made of a declaration.
#[derive(Clone, Copy, Default)]
#[expect(clippy::struct_excessive_bools, reason = "the flags are independent")]
struct State {
    is_evaluated: bool,
    /// Whether more is known of its value than without a scenario.
    is_refined: bool,
    /// Whether its value differs from that in the scenario before.
    has_changed: bool,
    has_instances: Option<bool>,
    /// Whether it is an output that is only sensitive because of its value.
    is_unflagged: bool,
}

/// The value of a variable in a scenario.
struct Input {
    value: Type,
    /// Whether its own validations are known to accept it.
    is_validated: bool,
}

impl<'m> Planner<'m> {
    pub(super) fn new(typing: &'m Typing, sources: &'m Sources<'m>, files: Files<'m>) -> Self {
        let graph = &typing.interface.graph;
        let count = sources.module.declarations.len();
        Self {
            typing,
            checker: Checker::resume(typing, sources, files),
            order: dependencies_first(count, |id| graph.references(id).iter().map(Edge::target)),
            states: vec![State::default(); count],
            findings: Vec::new(),
            reported: ReportedPlaces::of(&typing.findings),
            calls: Vec::new(),
            scripts: OnceCell::new(),
            custom: None,
        }
    }

    /// Returns a planner that only evaluates what outputs can get their marks from.
    pub(super) fn for_outputs(
        typing: &'m Typing,
        sources: &'m Sources<'m>,
        files: Files<'m>,
    ) -> Self {
        let mut planner = Self::new(typing, sources, files);
        planner.order.vertices.retain(|id| sources.module.declarations[*id].resource().is_none());
        planner
    }

    pub(super) fn run(&mut self, scenario: &Scenario) {
        // In a cycle, a value is needed before its turn, and must not be that of another scenario.
        if self.order.has_cycle {
            self.checker.values.clone_from(&self.typing.values);
            self.states.fill(State::default());
        }
        for position in 0..self.order.vertices.len() {
            let declaration = &self.checker.module.declarations[self.order.vertices[position]];
            if self.checker.module.is_reliable(declaration) {
                self.visit(declaration, scenario);
            }
        }
        // The references of a `provider` block are not recorded.
        for provider in
            self.checker.module.declarations.iter().filter(|found| found.provider().is_some())
        {
            self.checker.context = Context::default();
            self.check_custom(provider, scenario);
        }
    }

    /// Runs the custom lints for the current instance of a block.
    fn check_custom(&mut self, declaration: &Declaration, scenario: &Scenario) {
        if let Some(custom) = &mut self.custom {
            custom
                .check(declaration, &mut self.checker, scenario, &|id| self.states[id].is_refined);
        }
    }

    /// Returns the value of a declaration, if more is known of it than without a scenario.
    pub(super) fn refined_value(&self, id: usize) -> Option<&Type> {
        self.checker.values[id].as_ref().filter(|_| self.states[id].is_refined)
    }

    /// Returns for each declaration whether it has instances, if that is known.
    pub(super) fn presence(&self) -> Vec<Option<bool>> {
        self.states.iter().map(|state| state.has_instances).collect()
    }

    /// Returns the outputs that are only sensitive because of their values.
    pub(super) fn unflagged_outputs(&self) -> Vec<usize> {
        (0..self.states.len()).filter(|id| self.states[*id].is_unflagged).collect()
    }

    pub(super) fn budget(&self) -> &Rc<StepBudget> {
        &self.checker.budget
    }

    pub(super) fn finish(self) -> (Vec<Finding>, Vec<Call>) {
        (self.findings, self.calls)
    }

    fn visit(&mut self, declaration: &'m Declaration, scenario: &Scenario) {
        let id = declaration.id;
        let references = self.typing.interface.graph.references(id);
        self.checker.budget.spend(1 + references.len());
        let is_due = !self.states[id].is_evaluated
            || declaration.symbol.kind == SymbolKind::Variable
            || references.iter().any(|edge| self.states[edge.target()].has_changed);
        self.states[id].has_changed = false;
        if !is_due {
            return;
        }
        let refined = references.iter().filter(|edge| self.states[edge.target()].is_refined);
        let focus = Focus::on(refined.map(|edge| (edge.file, edge.span)).collect());
        let is_affected = !focus.references.is_empty();
        self.checker.focus = Some(focus);
        self.checker.context = Context::of(declaration);
        let before = self.checker.values[id].take();
        self.checker.values[id].clone_from(&self.typing.values[id]);
        match declaration.symbol.kind {
            SymbolKind::Variable => self.plan_variable(declaration, scenario),
            SymbolKind::Local if is_affected => {
                let attribute = self.checker.sources.nodes(declaration).last();
                let value = attribute.map(|attribute| self.checker.infer(attribute));
                self.checker.values[id] =
                    value.map(|value| self.hidden_if_secret(declaration, value));
            }
            SymbolKind::Output => self.plan_output(declaration, is_affected, scenario),
            SymbolKind::Module => self.plan_call(declaration, scenario),
            SymbolKind::Resource | SymbolKind::Data | SymbolKind::Ephemeral => {
                self.plan_resource(declaration, is_affected, scenario);
            }
            SymbolKind::Local | SymbolKind::Provider => {}
        }
        let value = &self.checker.values[id];
        let state = &mut self.states[id];
        state.is_evaluated = true;
        state.is_refined = *value != self.typing.values[id];
        state.has_changed = *value != before;
        self.keep_findings(declaration, scenario);
    }

    /// Keeps the mistakes in a declaration that were not reported before, with their causes.
    fn keep_findings(&mut self, declaration: &Declaration, scenario: &Scenario) {
        for mut finding in mem::take(&mut self.checker.findings) {
            if !self.reported.insert(&finding) {
                continue;
            }

            // Other scenarios may need the code as it is.
            finding.diagnostic.fix_in_words();
            // Whether a value is sensitive does not depend on what it is.
            if finding.diagnostic.lint != exposed_value::NAME {
                finding.diagnostic = finding.diagnostic.warning();
            }
            let is_refined = |id: usize| self.states[id].is_refined;
            Causes { checker: &self.checker, scenario, is_refined: &is_refined }
                .add_to(&mut finding, declaration);
            self.findings.push(finding);
        }
    }

    fn hidden_if_secret(&self, declaration: &Declaration, value: Type) -> Type {
        if self.typing.interface.is_secret(declaration.id) { value.hidden() } else { value }
    }

    fn plan_variable(&mut self, variable: &Declaration, scenario: &Scenario) {
        let input = self.input(variable, scenario);
        let is_validated = input.as_ref().is_none_or(|input| input.is_validated);
        if let Some(input) = input {
            self.checker.values[variable.id] = Some(self.hidden_if_secret(variable, input.value));
        }
        if !is_validated || !self.checker.graph.references(variable.id).is_empty() {
            self.checker.check_validations(variable);
        }
        if !self.checker.findings.is_empty() {
            self.checker.values[variable.id].clone_from(&self.typing.values[variable.id]);
        }
    }

    /// Returns the value of a variable, if anything is known of it and its type is right.
    fn input(&mut self, variable: &Declaration, scenario: &Scenario) -> Option<Input> {
        let interface = &self.typing.interface;
        let id = interface
            .find(SymbolKind::Variable, variable.symbol.name())
            .filter(|id| *id == variable.id)?;
        let declared = interface.input(id)?;
        let given = scenario.given(id);
        let Some((Given { value, .. }, layer)) =
            given.filter(|(given, _)| declared.is_nullable || !given.value.is_null())
        else {
            if given.is_some() && !declared.has_default {
                self.reject(variable, wrong_type::not_nullable(variable.name, &declared.name));
            }
            let default = self.typing.given.defaults.get(&id)?;
            let applies = match scenario.unset {
                Unset::Unknown => false,
                Unset::RealDefault => self.is_real_default(default, &declared.name),
                Unset::Default => true,
            };
            return applies
                .then(|| Input { value: default.value.clone(), is_validated: !default.is_empty });
        };
        if value.is_unknown() && !value.is_null() && value.marks() == Marks::NONE {
            return None;
        }
        if layer.is_checked {
            return Some(Input { value: value.clone(), is_validated: true });
        }
        let value = declared.marked(value);
        match convert(&value, &declared.constraint) {
            Ok(value) => Some(Input { value, is_validated: false }),
            Err(mismatches) => {
                let is_secret = value.all_marks().has(Marks::SECRET);
                let path = if is_secret { &[] } else { &mismatches[0].path[..] };
                let name = format!("{}{}", declared.name, Key::written(path));
                self.reject(
                    variable,
                    wrong_type::mismatch(variable.name, &name, &mismatches[0].reason, None),
                );
                None
            }
        }
    }

    /// Checks whether a root module is run with the default of a variable, if no file sets it.
    fn is_real_default(&self, default: &DefaultValue, variable: &str) -> bool {
        let Checker { module, files, .. } = self.checker;
        !default.is_empty
            && !default.value.as_str().is_some_and(is_placeholder)
            && !self
                .scripts
                .get_or_init(|| Scripts::around(&module.directory, files))
                .passes(variable)
    }

    /// Reports that a variable does not accept its value.
    fn reject(&mut self, variable: &Declaration, diagnostic: Diagnostic) {
        self.checker.file = variable.file;
        self.checker.fail(Certainty::Evaluated, diagnostic);
    }

    fn plan_output(&mut self, output: &Declaration, is_affected: bool, scenario: &Scenario) {
        if is_affected {
            self.checker.check_output(output, &self.checker.sources.items(output));
            self.check_custom(output, scenario);
        }
        self.states[output.id].is_unflagged = self.checker.unflagged.pop().is_some();
    }

    /// Evaluates the repetition of a block. Returns its instances with their contexts, if they are known.
    fn instances(
        &mut self,
        block: &Declaration,
        items: &[Node<'m>],
    ) -> Option<(Instances, Vec<Context<'m>>)> {
        let are_known = self.typing.with_known_instances.contains(&block.id);
        self.states[block.id].has_instances = None;
        let instances = self.checker.plan_instances(items, are_known)?;
        let contexts = instances.contexts(&self.checker.context);
        self.states[block.id].has_instances = Some(!contexts.is_empty());
        Some((instances, contexts))
    }

    fn plan_resource(&mut self, resource: &Declaration, is_affected: bool, scenario: &Scenario) {
        if !is_affected && !self.typing.with_known_instances.contains(&resource.id) {
            self.states[resource.id].has_instances = None;
            return;
        }
        let items = self.checker.sources.items(resource);
        let (instances, contexts) = self.instances(resource, &items).unzip();
        for context in contexts.into_iter().flatten() {
            self.checker.context = context;
            self.checker.plan_resource(&items);
            if is_affected {
                self.checker.check_body_rules(resource, &items);
            }
            self.check_custom(resource, scenario);
            self.checker.focus_on_keys();
        }
        self.checker.values[resource.id] = instances.and_then(|instances| instances.keys());
    }

    fn plan_call(&mut self, call: &Declaration, scenario: &Scenario) {
        let items = self.checker.sources.items(call);
        let (instances, contexts) = self.instances(call, &items).unzip();
        let mut arguments = self.typing.given.arguments.get(&call.id).cloned().unwrap_or_default();
        match contexts {
            // What does not depend on the scenario holds whenever the module is called.
            None => {
                assume_enabled(&items, &mut arguments);
                self.add_call(call, &arguments, None);
            }
            Some(contexts) => {
                for context in contexts {
                    self.checker.context = context;
                    for given in self.checker.check_arguments(call, &items) {
                        let earlier =
                            arguments.iter_mut().find(|earlier| earlier.variable == given.variable);
                        if let Some(earlier) = earlier {
                            *earlier = given;
                        }
                    }
                    self.add_call(call, &arguments, scenario.environment.as_deref());
                    self.check_custom(call, scenario);
                    self.checker.focus_on_keys();
                }
            }
        }
        let keys = instances.and_then(|instances| instances.keys());
        self.checker.values[call.id] = self.call_value(call, &arguments, keys.as_ref());
    }

    /// Returns the value of a call, if more is known of it than without a scenario.
    fn call_value(
        &self,
        call: &Declaration,
        arguments: &[Given],
        keys: Option<&Type>,
    ) -> Option<Type> {
        let called = self.checker.graph.called(call.id);
        let exposing =
            called.and_then(|called| exposing_instance(&self.checker, called, arguments));
        if let Some(keys) = keys {
            let instance = exposing.unwrap_or_else(|| self.checker.call_instance(call));
            return Some(with_instances(keys, &instance));
        }
        let instance = exposing?;
        Some(match call.repetition {
            Some(repetition) => any_instances(repetition, instance),
            None => instance,
        })
    }

    /// Records the scenario of one instance of a call of a local module.
    fn add_call(&mut self, call: &Declaration, arguments: &[Given], environment: Option<&Path>) {
        let is_local = call.source().is_some_and(|source| source.local_path().is_some());
        let Some(called) = self.checker.graph.called(call.id).filter(|_| is_local) else { return };
        // The arguments of a call with overrides are in several files.
        let is_whole = call.overrides.is_empty();
        let path = self.checker.module.files[call.file].path.clone();
        let given = if is_whole { arguments.to_vec() } else { Vec::new() };
        let layer = Layer {
            call: Some((call.symbol.address.as_ref().into(), call.header)),
            is_checked: true,
            ..Layer::new(path, given, self.checker.files)
        };
        let scenario = Scenario {
            layers: vec![layer],
            unset: if is_whole { Unset::Default } else { Unset::Unknown },
            environment: environment.map(Path::to_owned),
        };
        let directory = &called.module.directory;
        let others = || {
            self.calls.iter().filter(|other| other.directory.as_os_str() == directory.as_os_str())
        };
        // One more than is evaluated shows the module that there are too many.
        if others().count() <= MAX_EVALUATIONS
            && !others().any(|other| other.scenario.has_same_inputs(&scenario))
        {
            self.calls.push(Call { directory: directory.clone(), scenario });
        }
    }
}

/// Makes the arguments of a call true that are written like the condition in `count = C ? 1 : 0`.
fn assume_enabled(items: &[Node<'_>], arguments: &mut [Given]) {
    let Some(count) = find(items, "count") else { return };
    let Some(condition) = count.word().strip_suffix(" ? 1 : 0") else { return };
    let is_condition = |given: &&mut Given| {
        count.document().text().get(given.value_span.range()) == Some(condition)
            && given.value == Type::BOOL
    };
    arguments.iter_mut().filter(is_condition).for_each(|given| given.value = Type::bool(true));
}
