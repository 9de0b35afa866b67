//! Evaluates a module in one scenario after the other.
//!
//! A declaration is only evaluated again if a value that it refers to differs from the previous scenario,
//! and then only in the parts that refer to [refined](super#terms) declarations.

use super::calls::Call;
use super::causes::{Cause, Causes};
use super::custom::CustomRun;
use super::distinct::DistinctScenarios;
use super::focus::{Focus, Visit};
use super::outputs::UsedOutputs;
use super::places::ReportedPlaces;
use super::scenario::{Layer, Scenario};
use super::values::{Evaluation, Observed, Purpose};
use super::{MAX_EVALUATIONS, ScenarioResults};
use crate::analysis::cycles::{Order, dependencies_first};
use crate::db::Files;
use crate::diagnostic::Severity;
use crate::diagnostic::omission::{OmissionKind, Omissions, UncheckedValues};
use crate::diagnostic::run_names::RunNames;
use crate::id::{DeclarationId, FileId, Id, ScenarioId};
use crate::messages::late_repetition;
use crate::sort;
use crate::span::Span;
use crate::terraform::model::{Declaration, Sources, SymbolKind};
use crate::terraform::reporter::{Origin, Reporter};
use crate::terraform::scripts::Scripts;
use crate::terraform::typing::Typing;
use crate::terraform::typing::cycles::Edge;
use crate::terraform::typing::evaluator::Evaluator;
use crate::terraform::typing::facts::{Facts, Values};
use crate::types::{StepBudget, Type};
use foldhash::HashMap;
use indexmap::IndexMap;
use std::cell::OnceCell;
use std::collections::BTreeSet;
use std::mem;
use std::path::{Path, PathBuf};
use std::rc::Rc;
use std::sync::Arc;

/// The budget for an answer, which only evaluates the modules that one question needs.
pub(super) const ANSWER_STEPS: usize = 20_000_000;

/// The state of the evaluation of one module, which is kept from one scenario to the next.
pub(crate) struct Planner<'m> {
    pub(crate) typing: &'m Typing,
    pub(crate) facts: Facts<'m>,
    /// The values in the latest scenario.
    pub(super) values: Values,
    pub(super) purpose: Purpose,
    /// In a test, the attributes that mocks give to resources, by the ids of these.
    pub(super) mocks: HashMap<DeclarationId, Type>,
    /// Whether code is evaluated even if no input affects it.
    pub(super) needs_all: bool,
    pub(super) scripts: OnceCell<Arc<Scripts>>,
    pub(super) custom: Option<CustomRun<'m>>,
    pub(super) order: Order,
    /// The outputs that the declarations in `order` use. It is computed for the first call.
    pub(super) used_outputs: OnceCell<UsedOutputs>,
    /// The steps for the outputs of called modules. They are separate, so that these cannot use up the steps for
    /// the module itself.
    pub(super) output_budget: Rc<StepBudget>,
    /// By the ids of the declarations.
    pub(super) states: Vec<State>,
    /// The [runs](Visit::runs) of the latest evaluation of each declaration that has a mistake or is a call.
    latest_runs: Vec<Option<RunNames>>,
    /// The number of scenarios that have been evaluated.
    scenario_count: usize,
    /// Whether the latest scenario [is changed](Scenario::is_changed).
    is_in_change: bool,

    // The results.
    reporter: Reporter,
    omissions: Omissions,
    read_files: BTreeSet<(DeclarationId, PathBuf)>,
    /// The places of its reports, and of the mistakes that show without a scenario.
    reported: ReportedPlaces,
    /// The scenarios that it gives to each local module.
    pub(super) calls: IndexMap<&'m Path, DistinctScenarios>,
    evaluations: HashMap<DeclarationId, Vec<Evaluation>>,
    /// The addresses of the blocks with more instances than are evaluated.
    pub(super) with_skipped_instances: BTreeSet<&'m str>,
}

/// A declaration in the latest scenario.
#[derive(Clone, Copy, Default)]
#[expect(clippy::struct_excessive_bools, reason = "the flags are independent")]
pub(super) struct State {
    is_evaluated: bool,
    /// Whether its value is more precise than without a scenario.
    is_refined: bool,
    /// Whether its value differs from that in the scenario before.
    has_changed: bool,
    pub(super) has_instances: Option<bool>,
    /// Whether it has to be evaluated in each scenario, since it reads files of the callers.
    depends_on_callers: bool,
}

impl<'m> Planner<'m> {
    pub(crate) fn new(
        typing: &'m Typing,
        sources: &'m Sources<'m>,
        purpose: Purpose,
        files: Files<'m>,
    ) -> Self {
        let graph = &typing.interface.graph;
        let count = sources.module.declarations.len();
        let targets_of = |id| graph.references(id).iter().map(Edge::target);
        let order = dependencies_first(count, DeclarationId::all(count), targets_of);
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
        let is_answer = purpose == Purpose::Answer;
        let budget =
            |steps| Rc::new(StepBudget::with_steps(if is_answer { ANSWER_STEPS } else { steps }));
        let mut values = Values::new(typing.declaration_values.clone(), budget(typing.steps_left));
        values.causes = is_answer.then(|| files.get(Path::new("")));

        Self {
            typing,
            facts: typing.facts(sources, files),
            values,
            purpose,
            scripts: OnceCell::new(),
            custom: None,
            needs_all: false,
            mocks: HashMap::default(),
            order,
            used_outputs: OnceCell::new(),
            output_budget: budget(StepBudget::for_size(0).left()),
            states: vec![State::default(); sources.module.declarations.len()],
            latest_runs: vec![None; sources.module.declarations.len()],
            scenario_count: 0,
            is_in_change: false,
            reporter: Reporter::default(),
            omissions: Omissions::default(),
            read_files: typing.read_files.iter().cloned().collect(),
            reported: ReportedPlaces::of(&typing.findings),
            calls: IndexMap::new(),
            evaluations: HashMap::default(),
            with_skipped_instances: BTreeSet::new(),
        }
    }

    /// Evaluates the declarations in a scenario, each after the declarations that it refers to.
    pub(super) fn run(&mut self, scenario: &Scenario) {
        let module = self.facts.module;

        // In a cycle, a value is read before it is evaluated, and must not come from the previous scenario. And a
        // mistake that a change shares with the previous scenario has to be found again, to name that change.
        let is_changed = scenario.is_changed(self.facts.files);
        let was_changed = mem::replace(&mut self.is_in_change, is_changed);
        if self.order.has_cycle || (is_changed && !was_changed) {
            self.values.of.clone_from(&self.typing.declaration_values);
            self.states.fill(State::default());
        }

        if self.values.workspace != scenario.workspace {
            self.switch_workspace(scenario);
        }

        for position in 0..self.order.vertices.len() {
            let declaration = &module.declarations[self.order.vertices[position]];
            if module.is_reliable(declaration) {
                self.evaluate_if_outdated(declaration, scenario);
            }
        }

        // Custom lints also apply to an unused `provider` block, whose references are not recorded.
        if self.custom.is_some() {
            for provider in module.declarations.iter().filter(|found| found.provider().is_some()) {
                let focus = Focus::on(Vec::new(), scenario, false);
                self.check_custom(&mut Visit::new(provider, scenario, focus));
            }
        }
        self.scenario_count += 1;
    }

    /// Reports the values that variables reject in a file that is in no scenario.
    pub(super) fn report_rejections(&mut self, layer: Layer) {
        let scenario = Scenario { layers: vec![layer], ..Scenario::default() };
        for given in scenario.layers[0].given.iter().filter(|given| given.rejection.is_some()) {
            let variable = &self.facts.module.declarations[given.variable];
            let mut visit =
                Visit::new(variable, &scenario, Focus::on(Vec::new(), &scenario, false));
            self.plan_variable(&mut visit);
            self.report(&mut visit);
        }
    }

    /// Sets the workspace, and outdates the declarations that use it or pass it on.
    fn switch_workspace(&mut self, scenario: &Scenario) {
        self.values.workspace.clone_from(&scenario.workspace);

        let graph = &self.typing.interface.graph;
        for &id in &self.order.vertices {
            if !graph.workspace_uses(id).is_empty() || graph.called[id].is_some() {
                self.states[id].is_evaluated = false;
            }
        }
    }

    /// Returns the value of a declaration, if it is refined.
    pub(super) fn refined_value(&self, id: DeclarationId) -> Option<&Type> {
        if self.states[id].is_refined { self.values.of[id].as_ref() } else { None }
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
        &self.values.budget
    }

    /// Adds what all scenarios have shown to `results`, and returns the values of the declarations.
    pub(super) fn finish(
        self,
        results: &mut ScenarioResults,
    ) -> HashMap<DeclarationId, Vec<Evaluation>> {
        results.omissions.extend(&self.omissions);
        if self.has_skipped_instances() {
            let reason = UncheckedValues::TooManyInstances { limit: MAX_EVALUATIONS };
            let addresses = self.with_skipped_instances.into_iter().map(str::to_owned);
            results.omissions.add(OmissionKind::Values, reason, addresses);
        }
        // A witness leaves those outputs unknown on purpose.
        if self.output_budget.is_exhausted() && self.values.witness.is_none() {
            results.omissions.add(OmissionKind::Values, UncheckedValues::OutputBudget, None);
        }

        results.findings = self.reporter.into_findings();
        sort::by_key(&mut results.findings, |finding| (finding.file, finding.diagnostic.span));
        results.read_files = self.read_files;
        for (directory, scenarios) in self.calls {
            let call = |scenario| Call { directory: directory.to_owned(), scenario };
            results.calls.extend(scenarios.all.into_iter().map(call));
        }
        results.custom_diagnostics =
            self.custom.map(|run| run.reporter.into_diagnostics()).unwrap_or_default();
        self.evaluations
    }

    /// Evaluates a declaration, unless nothing that it depends on has changed.
    fn evaluate_if_outdated(&mut self, declaration: &'m Declaration, scenario: &Scenario) {
        let id = declaration.id;
        let references = self.typing.interface.graph.references(id);
        self.values.budget.spend(1 + references.len());

        let used = || references.iter().filter(|edge| edge.uses_value());
        let is_outdated = !self.states[id].is_evaluated
            || self.is_asked()
            || self.states[id].depends_on_callers
            || declaration.symbol.kind == SymbolKind::Variable
            || used().any(|edge| self.states[edge.target()].has_changed);
        self.states[id].has_changed = false;
        if !is_outdated {
            if let (Some(latest), Some(runs)) = (&self.latest_runs[id], &scenario.runs) {
                latest.include(runs);
            }
            return;
        }

        let refined = used().filter(|edge| self.is_refined_at(edge));
        let mut places: Vec<_> = refined.map(|edge| (edge.file, edge.span)).collect();
        // The validation checks a `dynamic` block once for all of its elements, even if it knows them.
        places.extend(self.typing.known_elements.get(&id).into_iter().flatten());
        if scenario.workspace.is_some() {
            places.extend(self.typing.interface.graph.workspace_uses(id));
        }
        let is_observed = self.purpose != Purpose::Outputs && !scenario.is_test;
        let focus = if self.is_asked() || self.needs_all {
            Focus::on_all(scenario, self.has_secret(declaration), is_observed)
        } else {
            Focus::on(places, scenario, is_observed)
        };
        let mut visit = Visit::new(declaration, scenario, focus);

        let before =
            mem::replace(&mut self.values.of[id], self.typing.declaration_values[id].clone());
        let instances = self.plan(&mut visit);
        self.explain(&mut visit);

        let value = &self.values.of[id];
        let state = &mut self.states[id];
        state.is_evaluated = true;
        state.is_refined = *value != self.typing.declaration_values[id];
        state.has_changed = *value != before;
        state.depends_on_callers = visit.focus.depends_on_callers;

        // The mistakes in a called module are found in its own scenarios.
        if self.purpose == Purpose::Outputs {
            return;
        }
        self.report(&mut visit);
        self.read_files.extend(visit.focus.read_files.drain(..));
        if is_observed {
            self.keep_values(&visit, instances);
        }
        self.latest_runs[id] = visit.into_used_runs();
    }

    /// Checks whether the value that a reference selects is refined. Most outputs of a refined call are not.
    fn is_refined_at(&self, reference: &Edge) -> bool {
        let id = reference.target();
        let Some(value) = self.refined_value(id) else { return false };

        let is_repeated = self.facts.module.declarations[id].repetition.is_some();
        match (reference.output(), self.facts.called[id].as_ref()) {
            (Some(output), Some(called)) if !is_repeated => {
                let name = called.module.declarations[output].symbol.name();
                value.field(name) != called.instance().field(name)
            }
            _ => true,
        }
    }

    /// Evaluates code of the current instance, and keeps its problems.
    pub(super) fn evaluate<T>(
        &self,
        visit: &mut Visit<'_>,
        check: impl FnOnce(&mut Evaluator<'_>) -> T,
    ) -> T {
        let owner = Some(visit.declaration);
        let (value, problems) =
            Evaluator::run(&self.facts, &self.values, &mut visit.focus, owner, |evaluator| {
                evaluator.context = visit.instance.clone();
                check(evaluator)
            });
        visit.problems.extend(problems);
        value
    }

    /// Reports the problems of a declaration, with their causes.
    fn report(&mut self, visit: &mut Visit<'_>) {
        self.omissions.extend(&visit.problems.omissions);

        // The search for causes borrows the whole planner.
        let mut reporter = mem::take(&mut self.reporter);
        for mut finding in mem::take(&mut visit.problems.findings) {
            // In a test, earlier runs and mocks give values to attributes that are otherwise late.
            if visit.scenario.is_test && finding.diagnostic.lint == late_repetition::NAME {
                continue;
            }

            if let Some(runs) = visit.runs() {
                finding.diagnostic.set_failing_runs(runs.clone());
            }

            if let Some(witness) = &visit.scenario.witness {
                if self.reported.insert(&mut finding, None) {
                    // No input in the repository has this mistake.
                    finding.diagnostic = finding.diagnostic.at_most(Severity::Warning);
                    finding.diagnostic.text_mut().message.extend([", ", &**witness]);
                    reporter.report_failure(finding, Origin::Plan, Cause::default);
                }
            } else if reporter.has_place_of(&finding)
                || finding.diagnostic.is_superseded()
                || self.reported.insert(&mut finding, visit.runs())
            {
                let (file, span) = (finding.file, finding.diagnostic.span);
                let keys = mem::take(&mut finding.keys);
                reporter.report_failure(finding, Origin::Plan, || {
                    self.causes(visit, &keys, file, span)
                });
            }
        }
        self.reporter = reporter;
    }

    /// Returns the inputs from which the instance with these `keys` computes the expression at a span.
    pub(super) fn causes(
        &self,
        visit: &Visit<'_>,
        keys: &[Type],
        file: FileId,
        span: Span,
    ) -> Cause {
        let causes = Causes {
            sources: self.facts.sources,
            graph: &self.typing.interface.graph,
            budget: &self.values.budget,
            files: self.facts.files,
            scenario: visit.scenario,
            is_refined: &|id| self.states[id].is_refined,
            has_secret: visit.focus.has_secret,
            keys,
        };
        causes.of(visit.declaration, file, span)
    }

    /// Records the values in the instances of a declaration as its [`Evaluation`] in the current scenario.
    fn keep_values(&mut self, visit: &Visit<'_>, instances: Option<Vec<Observed>>) {
        let declaration = visit.declaration;

        // An evaluation holds until the next one. So an evaluation without values is only recorded to keep
        // earlier values from applying to this scenario.
        if instances.is_none() && !self.evaluations.contains_key(&declaration.id) {
            return;
        }

        let has_secret = visit.focus.has_secret;
        let evaluation =
            Evaluation { scenario: ScenarioId::new(self.scenario_count), instances, has_secret };
        self.evaluations.entry(declaration.id).or_default().push(evaluation);
    }

    /// Stores the value of a variable or a local value.
    pub(super) fn set_value(&mut self, declaration: &Declaration, value: Type) {
        let is_secret = self.typing.interface.is_secret(declaration.id);
        self.values.of[declaration.id] = Some(if is_secret { value.hidden() } else { value });
    }
}
