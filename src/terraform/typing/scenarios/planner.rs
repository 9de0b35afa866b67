//! Evaluates a module in one scenario after the other.
//!
//! A declaration is only evaluated again if a value that it refers to differs from the previous scenario,
//! and then only in the parts that refer to [refined](super#terms) declarations.

use super::calls::Call;
use super::causes::Causes;
use super::custom::CustomRun;
use super::instances::Instances;
use super::outputs::UsedOutputs;
use super::places::ReportedPlaces;
use super::plans::{Evaluation, Observed, Purpose};
use super::scenario::Scenario;
use super::{Focus, MAX_EVALUATIONS, ScenarioResults};
use crate::analysis::cycles::{Order, dependencies_first};
use crate::db::Files;
use crate::messages::{exposed_value, late_repetition};
use crate::omission::OmissionKind;
use crate::span::Span;
use crate::syntax::document::Node;
use crate::terraform::model::{Declaration, Sources, SymbolKind};
use crate::terraform::scripts::Scripts;
use crate::terraform::typing::Typing;
use crate::terraform::typing::checker::{Checker, Finding};
use crate::terraform::typing::context::{Context, Section};
use crate::terraform::typing::cycles::Edge;
use crate::types::{Marks, StepBudget, Type};
use foldhash::HashMap;
use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};
use std::mem;
use std::rc::Rc;
use std::sync::Arc;

/// The state of the evaluation of one module, which is kept from one scenario to the next.
pub(super) struct Planner<'m> {
    pub(super) typing: &'m Typing,
    pub(super) checker: Checker<'m>,
    pub(super) purpose: Purpose,
    pub(super) scripts: OnceCell<Arc<Scripts>>,
    pub(super) custom: Option<CustomRun<'m>>,
    pub(super) order: Order,
    /// The outputs that the declarations in `order` use. It is computed for the first call.
    pub(super) used_outputs: OnceCell<UsedOutputs>,
    /// The steps for the outputs of called modules. They are separate, so that these cannot use up the steps for
    /// the module itself.
    pub(super) output_budget: Rc<StepBudget>,
    /// By the ids of the declarations.
    states: Vec<State>,
    /// The number of scenarios that have been evaluated.
    scenario_count: usize,

    // The results.
    findings: BTreeMap<(usize, Span), Finding>,
    /// The places of `findings`, and of the mistakes that show without a scenario.
    reported: ReportedPlaces,
    pub(super) calls: Vec<Call>,
    evaluations: HashMap<usize, Vec<Evaluation>>,
    /// The addresses of the blocks with more instances than are evaluated.
    with_skipped_instances: BTreeSet<&'m str>,
}

/// A declaration in the latest scenario.
#[derive(Clone, Copy, Default)]
#[expect(clippy::struct_excessive_bools, reason = "the flags are independent")]
struct State {
    is_evaluated: bool,
    /// Whether its value is more precise than without a scenario.
    is_refined: bool,
    /// Whether its value differs from that in the scenario before.
    has_changed: bool,
    has_instances: Option<bool>,
    /// Whether it has to be evaluated in each scenario, since it reads files of the callers.
    depends_on_callers: bool,
}

impl<'m> Planner<'m> {
    pub(super) fn new(
        typing: &'m Typing,
        sources: &'m Sources<'m>,
        purpose: Purpose,
        files: Files<'m>,
    ) -> Self {
        let graph = &typing.interface.graph;
        let count = sources.module.declarations.len();
        let targets_of = |id| graph.references(id).iter().map(Edge::target);
        let order = dependencies_first(count, 0..count, targets_of);
        Self::with_order(typing, sources, purpose, order, files)
    }

    /// Returns a planner that only evaluates the declarations in `order`.
    pub(super) fn with_order(
        typing: &'m Typing,
        sources: &'m Sources<'m>,
        purpose: Purpose,
        order: Order,
        files: Files<'m>,
    ) -> Self {
        Self {
            typing,
            checker: Checker::resume(typing, sources, files),
            purpose,
            scripts: OnceCell::new(),
            custom: None,
            order,
            used_outputs: OnceCell::new(),
            output_budget: Rc::new(StepBudget::for_size(0)),
            states: vec![State::default(); sources.module.declarations.len()],
            scenario_count: 0,
            findings: BTreeMap::new(),
            reported: ReportedPlaces::of(&typing.findings),
            calls: Vec::new(),
            evaluations: HashMap::default(),
            with_skipped_instances: BTreeSet::new(),
        }
    }

    /// Evaluates the declarations in a scenario, each after the declarations that it refers to.
    pub(super) fn run(&mut self, scenario: &Scenario) {
        let module = self.checker.module;

        // In a cycle, a value is read before it is evaluated. Reset all values, so that it does not come
        // from the previous scenario.
        if self.order.has_cycle {
            self.checker.declaration_values.clone_from(&self.typing.declaration_values);
            self.states.fill(State::default());
        }

        for position in 0..self.order.vertices.len() {
            let declaration = &module.declarations[self.order.vertices[position]];
            if module.is_reliable(declaration) {
                self.evaluate_if_outdated(declaration, scenario);
            }
        }

        // The references of a `provider` block are not recorded, so it has no place in the order.
        if self.custom.is_some() {
            for provider in module.declarations.iter().filter(|found| found.provider().is_some()) {
                self.checker.context = Context::default();
                self.check_custom(provider, scenario);
            }
        }
        self.scenario_count += 1;
    }

    /// Returns the value of a declaration, if it is refined.
    pub(super) fn refined_value(&self, id: usize) -> Option<&Type> {
        if self.states[id].is_refined { self.checker.declaration_values[id].as_ref() } else { None }
    }

    /// Returns for each declaration whether it is refined.
    pub(super) fn refinements(&self) -> Box<[bool]> {
        self.states.iter().map(|state| state.is_refined).collect()
    }

    /// Returns for each declaration whether it has instances, if that is known.
    pub(super) fn presence(&self) -> Box<[Option<bool>]> {
        self.states.iter().map(|state| state.has_instances).collect()
    }

    /// Checks whether any value depends on the [callers](Scenario::callers).
    pub(super) fn depends_on_callers(&self) -> bool {
        self.order.vertices.iter().any(|id| self.states[*id].depends_on_callers)
    }

    pub(super) fn has_skipped_instances(&self) -> bool {
        !self.with_skipped_instances.is_empty()
    }

    pub(super) fn budget(&self) -> &Rc<StepBudget> {
        &self.checker.budget
    }

    /// Adds what all scenarios have shown to `results`, and returns the values of the declarations.
    pub(super) fn finish(self, results: &mut ScenarioResults) -> HashMap<usize, Vec<Evaluation>> {
        results.omissions.extend(&self.checker.omissions);
        if self.has_skipped_instances() {
            let reason =
                format!("only the first {MAX_EVALUATIONS} instances of a block are evaluated");
            let addresses = self.with_skipped_instances.into_iter().map(str::to_owned);
            results.omissions.add(OmissionKind::Values, &reason, addresses);
        }
        if self.output_budget.is_exhausted() {
            let reason = "the outputs of called modules need more steps than their budget has";
            results.omissions.add(OmissionKind::Values, reason, None);
        }

        results.findings = self.findings.into_values().collect();
        results.calls = self.calls;
        results.custom_diagnostics = self.custom.map(|run| run.found).unwrap_or_default();
        self.evaluations
    }

    /// Evaluates a declaration, unless nothing that it depends on has changed.
    fn evaluate_if_outdated(&mut self, declaration: &'m Declaration, scenario: &Scenario) {
        let id = declaration.id;
        let references = self.typing.interface.graph.references(id);
        self.checker.budget.spend(1 + references.len());

        let used = || references.iter().filter(|edge| edge.uses_value());
        let is_outdated = !self.states[id].is_evaluated
            || self.states[id].depends_on_callers
            || declaration.symbol.kind == SymbolKind::Variable
            || used().any(|edge| self.states[edge.target()].has_changed);
        self.states[id].has_changed = false;
        if !is_outdated {
            return;
        }

        let refined = used().filter(|edge| self.is_refined_at(edge));
        let is_observed = self.purpose != Purpose::Outputs && !scenario.is_test;
        let focus =
            Focus::on(refined.map(|edge| (edge.file, edge.span)).collect(), scenario, is_observed);
        let is_affected = !focus.references.is_empty();
        self.checker.focus = Some(focus);
        self.checker.context = Context::of(declaration);

        let before = mem::replace(
            &mut self.checker.declaration_values[id],
            self.typing.declaration_values[id].clone(),
        );
        let instances = self.evaluate(declaration, is_affected, scenario);

        let value = &self.checker.declaration_values[id];
        let state = &mut self.states[id];
        state.is_evaluated = true;
        state.is_refined = *value != self.typing.declaration_values[id];
        state.has_changed = *value != before;
        state.depends_on_callers =
            self.checker.focus.as_ref().is_some_and(|focus| focus.depends_on_callers);

        // The mistakes in a called module are found in its own scenarios.
        if self.purpose == Purpose::Outputs {
            return self.checker.findings.clear();
        }
        self.keep_findings(declaration, scenario);
        if is_observed {
            self.keep_values(declaration, instances);
        }
    }

    /// Checks whether the value that a reference selects is refined. Most outputs of a refined call are not.
    fn is_refined_at(&self, reference: &Edge) -> bool {
        let id = reference.target();
        let Some(value) = self.refined_value(id) else { return false };

        let is_repeated = self.checker.module.declarations[id].repetition.is_some();
        match (reference.output(), self.checker.graph.called(id)) {
            (Some(output), Some(called)) if !is_repeated => {
                let name = called.module.declarations[output].symbol.name();
                value.field(name) != called.instance().field(name)
            }
            _ => true,
        }
    }

    /// Updates the value of a declaration, and returns the values in its instances if it has evaluated them.
    /// `is_affected` says whether it refers to a refined declaration.
    fn evaluate(
        &mut self,
        declaration: &'m Declaration,
        is_affected: bool,
        scenario: &Scenario,
    ) -> Option<Vec<Observed>> {
        match declaration.symbol.kind {
            SymbolKind::Variable => {
                self.plan_variable(declaration, scenario);
                None
            }
            SymbolKind::Local if is_affected => self.plan_local(declaration),
            SymbolKind::Output => self.plan_output(declaration, is_affected, scenario),
            SymbolKind::Module => self.plan_call(declaration, scenario),
            SymbolKind::Resource | SymbolKind::Data | SymbolKind::Ephemeral => {
                self.plan_resource(declaration, is_affected, scenario)
            }
            SymbolKind::Local | SymbolKind::Provider => None,
        }
    }

    /// Keeps the mistakes in a declaration that were not reported before, with their causes.
    fn keep_findings(&mut self, declaration: &Declaration, scenario: &Scenario) {
        for mut finding in mem::take(&mut self.checker.findings) {
            // In a test, earlier runs and mocks give values to attributes that are otherwise late.
            let may_be_known = scenario.is_test && finding.diagnostic.lint == late_repetition::NAME;
            if may_be_known {
                continue;
            }

            let is_refined = |id: usize| self.states[id].is_refined;
            let (file, span) = (finding.file, finding.diagnostic.span);
            let causes =
                || Causes::new(&self.checker, scenario, &is_refined).of(declaration, file, span);
            if !self.reported.insert(&finding) {
                if let Some(first) = self.findings.get_mut(&(file, span)) {
                    first.diagnostic.add_causes(causes);
                }
                continue;
            }

            // Do not offer a fix, since other scenarios may need the code as it is.
            finding.diagnostic.fix_in_words();
            // A mistake that depends on the inputs of one scenario is only a warning. An exposed value keeps
            // its severity, since a value is sensitive whatever its content is.
            if finding.diagnostic.lint != exposed_value::NAME {
                finding.diagnostic = finding.diagnostic.warning();
            }

            finding.diagnostic.add_causes(causes);
            self.findings.insert((file, span), finding);
        }
    }

    /// Records the values in the instances of a declaration as its [`Evaluation`] in the current scenario.
    fn keep_values(&mut self, declaration: &Declaration, instances: Option<Vec<Observed>>) {
        // An evaluation holds until the next one. So an evaluation without values is only recorded to keep
        // earlier values from applying to this scenario.
        if instances.is_none() && !self.evaluations.contains_key(&declaration.id) {
            return;
        }

        let has_secret = self.checker.focus.as_ref().is_some_and(|focus| focus.has_secret);
        let evaluation = Evaluation { scenario: self.scenario_count, instances, has_secret };
        self.evaluations.entry(declaration.id).or_default().push(evaluation);
    }

    /// Runs the custom lints for the current instance of a block.
    pub(super) fn check_custom(&mut self, declaration: &Declaration, scenario: &Scenario) {
        if let Some(custom) = &mut self.custom
            && !scenario.is_test
        {
            let is_refined = |id: usize| self.states[id].is_refined;
            custom.check(declaration, &mut self.checker, scenario, &is_refined);
        }
    }

    /// Stores the value of a variable or a local value.
    pub(super) fn set_value(&mut self, declaration: &Declaration, value: Type) {
        let is_secret = self.typing.interface.is_secret(declaration.id);
        self.checker.declaration_values[declaration.id] =
            Some(if is_secret { value.hidden() } else { value });
    }

    fn plan_local(&mut self, local: &Declaration) -> Option<Vec<Observed>> {
        let attribute = self.checker.sources.nodes(local).last()?;
        let value = self.checker.infer(attribute);
        self.set_value(local, value);
        Some(vec![self.checker.finish_instance()])
    }

    fn plan_output(
        &mut self,
        output: &Declaration,
        is_affected: bool,
        scenario: &Scenario,
    ) -> Option<Vec<Observed>> {
        let sources = self.checker.sources;
        if is_affected {
            self.checker.check_output(output, &sources.items(output));
            self.check_custom(output, scenario);
        } else if let Some(block) = sources.nodes(output).last() {
            // A precondition can be false without any input.
            for precondition in block.items().iter().filter(|item| item.is("precondition")) {
                self.checker.check_conditions(precondition, Section::Condition);
            }
        }
        is_affected.then(|| vec![self.checker.finish_instance()])
    }

    /// Evaluates the repetition of a block, and returns its instances if they are known. Also records whether
    /// the block has instances, and whether it has too many to evaluate.
    pub(super) fn evaluate_repetition(
        &mut self,
        block: &'m Declaration,
        items: &[Node<'m>],
    ) -> Option<Instances> {
        let is_known_without_scenario = self.typing.with_known_instances.contains(&block.id);
        let instances = self.checker.plan_instances(items, is_known_without_scenario);

        let count = instances.as_ref().and_then(Instances::count);
        self.states[block.id].has_instances =
            count.map(|count| count > 0).or(self.is_guarded_by_caller(block).then_some(true));
        if count > Some(MAX_EVALUATIONS) {
            self.with_skipped_instances.insert(&block.symbol.address);
        }

        match self.purpose {
            // A fix also has to be right for a block whose instances are unknown, or that has none here.
            Purpose::Proof if count.unwrap_or(0) == 0 => Some(Instances::Unknown(block.repetition)),
            _ => instances,
        }
    }

    /// Checks whether the repetition of a block uses an input that the call has tested in its own repetition.
    fn is_guarded_by_caller(&self, block: &Declaration) -> bool {
        let is_guarded = |value: &Option<Type>| {
            value.as_ref().is_some_and(|value| value.marks().has(Marks::GUARD))
        };
        let used =
            self.checker.graph.references(block.id).iter().filter(|edge| edge.is_in_repetition());
        used.map(Edge::target).any(|id| {
            is_guarded(&self.checker.declaration_values[id])
                && !is_guarded(&self.typing.declaration_values[id])
        })
    }

    fn plan_resource(
        &mut self,
        resource: &'m Declaration,
        is_affected: bool,
        scenario: &Scenario,
    ) -> Option<Vec<Observed>> {
        // Without any input, `each` can still be known, and a precondition can be false.
        let is_worth_evaluating = is_affected
            || self.typing.with_known_instances.contains(&resource.id)
            || resource.resource().is_some_and(|details| details.has_conditions);
        if !is_worth_evaluating {
            self.states[resource.id].has_instances = None;
            return None;
        }

        let items = self.checker.sources.items(resource);
        let instances = self.evaluate_repetition(resource, &items)?;

        // An output cannot get the arguments of a resource, only its instance keys.
        if self.purpose == Purpose::Outputs {
            self.checker.declaration_values[resource.id] = instances.keys();
            return None;
        }

        let mut observed = Vec::new();
        for context in instances.contexts(&self.checker.context) {
            self.checker.context = context;
            self.checker.plan_resource(&items);
            if is_affected {
                self.checker.check_body_rules(resource, &items);
            }
            self.check_custom(resource, scenario);
            observed.push(self.checker.finish_instance());
        }

        self.checker.declaration_values[resource.id] = instances.keys();
        Some(observed)
    }
}
