//! Evaluates a module in one scenario after the other.
//!
//! ```hcl
//! # `dev.tfvars` sets `size = 2` and `zone = "a"`, and then `prod.tfvars` sets `size = 8` and `zone = "a"`.
//! locals {
//!   disk = { size = var.size, type = "gp3" } # evaluated in both scenarios
//!   name = "shop-${var.zone}"                # only evaluated in `dev`
//! }
//! ```
//!
//! - A declaration is *refined* if its value is more precise than without a scenario. `var.size` is `2`, and not just
//!   a number.
//! - A declaration is *outdated* if a value that it refers to differs from the previous scenario, as `local.disk` is
//!   in `prod`. Only outdated declarations are evaluated again.
//! - The *focus* is the items of a declaration that refer to refined declarations. The evaluation skips other items.
//!
//! This file decides what is evaluated. [`super::declarations`] evaluates it, and [`crate::languages::terraform::evaluation::results::reporting`] collects the
//! results.

use super::focus::Focus;
use super::instances::InstancePresence;
use super::used_outputs::UsedOutputs;
use super::visit::DeclarationVisit;
use crate::db::Files;
use crate::diagnostic::run_names::RunNames;
use crate::id::{DeclarationId, Id, ScenarioId};
use crate::languages::interface::cycles::{TopologicalOrder, dependencies_first};
use crate::languages::terraform::evaluation::EvaluationPurpose;
use crate::languages::terraform::evaluation::custom_lints::checks::CustomLintState;
use crate::languages::terraform::evaluation::results::declaration_values::{
    DeclarationValues, InstanceValues,
};
use crate::languages::terraform::evaluation::results::reporting::PlanResults;
use crate::languages::terraform::evaluation::scenarios::scenario::Scenario;
use crate::languages::terraform::model::{Declaration, ModuleSources, SymbolKind};
use crate::languages::terraform::scripts::RepositoryScripts;
use crate::languages::terraform::typing::Typing;
use crate::languages::terraform::typing::analysis::evaluator::BlockEvaluator;
use crate::languages::terraform::typing::analysis::facts::{ModuleFacts, ModuleValues};
use crate::languages::terraform::typing::blocks::bodies::ImportedInstance;
use crate::languages::terraform::typing::dependencies::cycles::DependencyEdge;
use crate::semantic::types::{StepBudget, Type};
use foldhash::HashMap;
use std::cell::OnceCell;
use std::mem;
use std::rc::Rc;
use std::sync::Arc;

/// The steps for answering the question of a user. An answer only evaluates the modules that the question needs.
pub(crate) const ANSWER_STEPS: usize = 20_000_000;

/// The state of the evaluation of one module, which is kept from one scenario to the next.
pub(crate) struct Planner<'m> {
    pub(crate) typing: &'m Typing,
    pub(crate) facts: ModuleFacts<'m>,
    /// The values in the latest scenario.
    pub(crate) values: ModuleValues,
    pub(crate) purpose: EvaluationPurpose,
    /// In a test, the attributes that mocks give to each resource.
    pub(crate) mocks: HashMap<DeclarationId, Type>,
    /// Whether code is evaluated even if no input affects it.
    pub(crate) evaluates_all_code: bool,
    /// The scripts that may pass variables to the module. They are only searched if a default is needed.
    pub(super) scripts: OnceCell<Arc<RepositoryScripts>>,
    /// The instances that the `import` blocks need. They are read for the first block with known instances.
    pub(super) imported_instances: OnceCell<Vec<ImportedInstance>>,
    /// The custom lints, if any are enabled in a search for mistakes.
    pub(crate) custom_lints: Option<CustomLintState<'m>>,
    /// The declarations to evaluate, each after the declarations that it refers to.
    pub(crate) order: TopologicalOrder,
    /// The outputs that the declarations in `order` use. They are computed for the first call.
    pub(crate) used_outputs: OnceCell<UsedOutputs>,
    /// The steps for the outputs of child modules, which must not use up the steps for the module itself.
    pub(crate) output_budget: Rc<StepBudget>,
    /// The state of each declaration, by its id.
    pub(crate) states: Vec<DeclarationState>,
    /// The [runs](DeclarationVisit::run_names) of the latest evaluation of each declaration that has a mistake or
    /// is a call.
    latest_run_names: Vec<Option<RunNames>>,
    /// The number of scenarios that have been evaluated.
    scenario_count: usize,
    /// Whether the latest scenario [is changed](Scenario::is_changed).
    has_changed_inputs: bool,
    /// The results of all scenarios so far.
    pub(crate) results: PlanResults<'m>,
}

/// A declaration in the latest scenario.
#[derive(Clone, Copy, Default)]
#[expect(clippy::struct_excessive_bools, reason = "the flags are independent")]
pub(crate) struct DeclarationState {
    /// Whether it has been evaluated since the values were last reset.
    is_evaluated: bool,
    /// Whether its value is more precise than without a scenario.
    pub(crate) is_refined: bool,
    /// Whether its value differs from its value in the previous scenario.
    has_changed: bool,
    pub(crate) presence: InstancePresence,
    /// Whether it has to be evaluated in each scenario, since it reads files of the callers.
    depends_on_callers: bool,
}

impl<'m> Planner<'m> {
    /// Returns a planner that evaluates all declarations of a module.
    pub(crate) fn new(
        typing: &'m Typing,
        sources: &'m ModuleSources<'m>,
        purpose: EvaluationPurpose,
        files: Files<'m>,
    ) -> Self {
        let graph = &typing.interface.graph;
        let count = sources.module.declarations.len();
        let targets_of = |id| graph.references(id).iter().map(DependencyEdge::target);
        let order = dependencies_first(count, DeclarationId::all(count), targets_of);
        Self::with_order(typing, sources, purpose, order, files)
    }

    /// Returns a planner that only evaluates the declarations in `order`.
    pub(crate) fn with_order(
        typing: &'m Typing,
        sources: &'m ModuleSources<'m>,
        purpose: EvaluationPurpose,
        order: TopologicalOrder,
        files: Files<'m>,
    ) -> Self {
        let is_answer = purpose == EvaluationPurpose::Answer;
        let new_budget = |steps| {
            let steps = if is_answer { ANSWER_STEPS } else { steps };
            Rc::new(StepBudget::with_steps(steps))
        };

        let mut values =
            ModuleValues::new(typing.declaration_values.clone(), new_budget(typing.steps_left));
        if is_answer {
            // The table belongs to no directory, since causes pass from one module to another.
            values.causes = Some(files.get_global());
        }

        Self {
            typing,
            facts: typing.facts(sources, files),
            values,
            purpose,
            scripts: OnceCell::new(),
            imported_instances: OnceCell::new(),
            custom_lints: None,
            evaluates_all_code: false,
            mocks: HashMap::default(),
            order,
            used_outputs: OnceCell::new(),
            output_budget: new_budget(StepBudget::for_size(0).remaining_steps()),
            states: vec![DeclarationState::default(); sources.module.declarations.len()],
            latest_run_names: vec![None; sources.module.declarations.len()],
            scenario_count: 0,
            has_changed_inputs: false,
            results: PlanResults::new(typing),
        }
    }

    /// Evaluates the declarations in a scenario, each after the declarations that it refers to.
    pub(crate) fn run(&mut self, scenario: &Scenario) {
        let module = self.facts.module;

        self.discard_stale_values(scenario);
        if self.values.workspace != scenario.workspace {
            self.switch_workspace(scenario);
        }
        if self.values.overlay != scenario.overlay {
            self.switch_overlay(scenario);
        }

        for position in 0..self.order.vertices.len() {
            let declaration = &module.declarations[self.order.vertices[position]];
            if module.is_reliable(declaration) {
                self.evaluate_if_outdated(declaration, scenario);
            }
        }

        self.finish_custom_lints(scenario);
        self.scenario_count += 1;
    }

    /// Discards all values of the previous scenario, if `scenario` must not reuse them.
    fn discard_stale_values(&mut self, scenario: &Scenario) {
        // With `--affected`, a mistake that a changed scenario shares with an unchanged scenario has to be found again,
        // so that its diagnostic names the changed file.
        let is_changed = scenario.is_changed(self.facts.files);
        let was_changed = mem::replace(&mut self.has_changed_inputs, is_changed);
        let follows_unchanged_scenario = is_changed && !was_changed;

        // In a cycle, a value is read before it is evaluated, and must not come from the previous scenario.
        if follows_unchanged_scenario || self.order.has_cycle {
            self.values.by_declaration.clone_from(&self.typing.declaration_values);
            self.states.fill(DeclarationState::default());
        }
    }

    /// Sets the workspace. The declarations that use it, and the calls that may pass it on, become outdated.
    fn switch_workspace(&mut self, scenario: &Scenario) {
        self.values.workspace.clone_from(&scenario.workspace);

        let graph = &self.typing.interface.graph;
        for &id in &self.order.vertices {
            if !graph.workspace_uses(id).is_empty() || graph.called_interfaces[id].is_some() {
                self.states[id].is_evaluated = false;
            }
        }
    }

    /// Sets the files of a Terragrunt unit. The calls become outdated, since they pass these files on.
    fn switch_overlay(&mut self, scenario: &Scenario) {
        self.values.overlay.clone_from(&scenario.overlay);

        for &id in &self.order.vertices {
            if self.facts.called_interfaces[id].is_some() {
                self.states[id].is_evaluated = false;
            }
        }
    }

    /// Returns the value of a declaration, if it is refined.
    pub(crate) fn refined_value(&self, id: DeclarationId) -> Option<&Type> {
        if self.states[id].is_refined { self.values.by_declaration[id].as_ref() } else { None }
    }

    /// Returns for each declaration whether it is refined.
    pub(crate) fn refinements(&self) -> Box<[bool]> {
        self.states.iter().map(|state| state.is_refined).collect()
    }

    /// Returns for each declaration whether it has instances.
    pub(crate) fn presence(&self) -> Box<[InstancePresence]> {
        self.states.iter().map(|state| state.presence).collect()
    }

    /// Checks whether any value depends on the [callers](Scenario::callers).
    pub(super) fn depends_on_callers(&self) -> bool {
        self.order.vertices.iter().any(|id| self.states[*id].depends_on_callers)
    }

    pub(crate) fn has_skipped_instances(&self) -> bool {
        !self.results.truncated_blocks.is_empty()
    }

    pub(crate) fn budget(&self) -> &Rc<StepBudget> {
        &self.values.budget
    }

    /// Evaluates a declaration, unless nothing that it depends on has changed.
    fn evaluate_if_outdated(&mut self, declaration: &'m Declaration, scenario: &Scenario) {
        let id = declaration.id;
        let references = self.typing.interface.graph.references(id);
        self.values.budget.spend(1 + references.len());

        let is_outdated = self.is_outdated(declaration, references);
        self.states[id].has_changed = false;

        if is_outdated {
            self.reevaluate(declaration, references, scenario);
        } else if let Some(latest_run_names) = &self.latest_run_names[id]
            && let Some(run_names) = &scenario.run_names
        {
            // The latest evaluation holds for the runs of this scenario too.
            latest_run_names.include(run_names);
        }
    }

    /// Checks whether a declaration with these `references` may have another value than in the previous scenario.
    fn is_outdated(&self, declaration: &Declaration, references: &[DependencyEdge]) -> bool {
        let state = &self.states[declaration.id];
        let has_new_value = |reference: &DependencyEdge| {
            reference.uses_value() && self.states[reference.target()].has_changed
        };

        !state.is_evaluated
            || self.is_answering()
            || state.depends_on_callers
            || declaration.symbol.kind == SymbolKind::Variable
            || references.iter().any(has_new_value)
    }

    /// Evaluates a declaration with these `references`, and records its state, its mistakes and its values.
    fn reevaluate(
        &mut self,
        declaration: &'m Declaration,
        references: &[DependencyEdge],
        scenario: &Scenario,
    ) {
        let id = declaration.id;
        let records_values = self.purpose != EvaluationPurpose::Outputs && !scenario.is_made_up();

        let mut focus = self.focus_on(declaration, references, scenario);
        if records_values {
            focus.observe_values();
        }
        focus.read_files = mem::take(&mut self.results.read_files);
        let mut visit = DeclarationVisit::new(declaration, scenario, focus);

        if let Some(lints) = &mut self.custom_lints {
            lints.decisions.restart(id);
        }
        let instances = self.update_value(&mut visit);
        self.results.read_files.append(&mut visit.focus.read_files);

        // The mistakes in a child module are found in its own scenarios.
        if self.purpose == EvaluationPurpose::Outputs {
            return;
        }

        self.report_problems(&mut visit);
        if records_values {
            self.record_values(&mut visit, instances);
        }
        self.latest_run_names[id] = visit.into_run_names();
    }

    /// Computes the value of a declaration anew, updates its state, and returns the values in its instances.
    fn update_value(&mut self, visit: &mut DeclarationVisit<'_>) -> InstanceValues {
        let id = visit.declaration.id;
        let value_without_scenario = &self.typing.declaration_values[id];

        let previous_value =
            mem::replace(&mut self.values.by_declaration[id], value_without_scenario.clone());
        let instances = self.plan(visit);
        self.explain_unknown_value(visit);

        let value = &self.values.by_declaration[id];
        let state = &mut self.states[id];
        state.is_evaluated = true;
        state.is_refined = value != value_without_scenario;
        state.has_changed = *value != previous_value;
        state.depends_on_callers = visit.focus.depends_on_callers;
        instances
    }

    /// Returns the parts of a declaration that a scenario may affect.
    fn focus_on(
        &self,
        declaration: &Declaration,
        references: &[DependencyEdge],
        scenario: &Scenario,
    ) -> Focus {
        let reads_overlay = self.typing.overlay_readers.contains(&declaration.id);
        if self.is_answering() || self.evaluates_all_code || reads_overlay {
            return Focus::on_all(scenario, self.has_secret(declaration));
        }

        let mut places: Vec<_> = references
            .iter()
            .filter(|reference| reference.uses_value() && self.is_refined_at(reference))
            .map(|reference| (reference.file, reference.span))
            .collect();

        // Without a scenario, a `dynamic` block is checked once for all of its elements, even if they are known.
        // So its collection is always in the focus.
        if let Some(collections) = self.typing.known_elements.get(&declaration.id) {
            places.extend(collections);
        }
        if scenario.workspace.is_some() {
            places.extend(self.typing.interface.graph.workspace_uses(declaration.id));
        }
        Focus::on(places, scenario)
    }

    /// Checks whether the value that a reference selects is refined.
    fn is_refined_at(&self, reference: &DependencyEdge) -> bool {
        let id = reference.target();
        let Some(value) = self.refined_value(id) else { return false };

        // In `module.network.vpc_id`, only that output counts. Most outputs of a refined call are not refined.
        if let Some(output) = reference.output()
            && let Some(child) = &self.facts.called_interfaces[id]
            && self.facts.module.declarations[id].repetition.is_none()
        {
            let name = child.module.declarations[output].symbol.name();
            return value.field(name) != child.instance().field(name);
        }
        true
    }

    /// Evaluates code of the current instance, and keeps its problems.
    pub(crate) fn evaluate<T>(
        &self,
        visit: &mut DeclarationVisit<'_>,
        check: impl FnOnce(&mut BlockEvaluator<'_>) -> T,
    ) -> T {
        let owner = Some(visit.declaration);
        let (value, problems) =
            BlockEvaluator::run(&self.facts, &self.values, &mut visit.focus, owner, |evaluator| {
                evaluator.context = visit.instance.clone();
                check(evaluator)
            });
        visit.problems.extend(problems);
        value
    }

    /// Records the values in the instances of a declaration as its [`DeclarationValues`] in the current scenario.
    fn record_values(&mut self, visit: &mut DeclarationVisit<'_>, instances: InstanceValues) {
        let declaration = visit.declaration;

        // Recorded values hold until the next record. So a skipped declaration only needs a record if the values of
        // an earlier scenario would otherwise apply to this scenario.
        if matches!(instances, InstanceValues::Skipped)
            && !self.results.evaluations.contains_key(&declaration.id)
        {
            return;
        }

        let evaluation = DeclarationValues {
            scenario: ScenarioId::new(self.scenario_count),
            instances,
            without_instance: visit.focus.take_values(),
            has_secret: visit.focus.has_secret,
        };
        self.results.evaluations.entry(declaration.id).or_default().push(evaluation);
    }

    /// Stores the value of a variable or a local value.
    pub(super) fn set_value(&mut self, declaration: &Declaration, value: Type) {
        self.values.by_declaration[declaration.id] =
            Some(self.typing.interface.hide_if_secret(declaration.id, value));
    }
}
