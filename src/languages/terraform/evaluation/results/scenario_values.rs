//! The values that the expressions of a module have in each of its scenarios.
//!
//! An *evaluation* is the values in one declaration in one scenario. It also holds in the following scenarios, until
//! one of them changes the declaration:
//!
//! ```text
//! scenario                              dev     staging   prod
//! value of `var.size`                   2       2         8
//! evaluation of `disk = var.size * 2`   first   first     second
//! ```

use super::declaration_values::DeclarationValues;
use crate::db::{Derived, Files};
use crate::diagnostic::omission::{OmissionKind, UncheckedInputs, UncheckedValues};
use crate::diagnostic::run_names::RunNames;
use crate::id::{DeclarationId, FileId, Id, ScenarioId};
use crate::languages::lint_files::custom::CustomCheck;
use crate::languages::terraform::deployment::overlay::FileOverlay;
use crate::languages::terraform::evaluation::causes::CauseFinder;
use crate::languages::terraform::evaluation::custom_lints::checks::CustomLintState;
use crate::languages::terraform::evaluation::planning::instances::InstancePresence;
use crate::languages::terraform::evaluation::planning::planner::Planner;
use crate::languages::terraform::evaluation::scenarios::layers::InputLayer;
use crate::languages::terraform::evaluation::scenarios::run_search::ModuleRuns;
use crate::languages::terraform::evaluation::scenarios::scenario::Scenario;
use crate::languages::terraform::evaluation::scenarios::sources::{ModuleScenarios, scenarios_of};
use crate::languages::terraform::evaluation::terraform_tests::assertions;
use crate::languages::terraform::evaluation::witnesses::VariableAssignment;
use crate::languages::terraform::evaluation::{EvaluationPurpose, ScenarioResults, witnesses};
use crate::languages::terraform::guards::GuardContext;
use crate::languages::terraform::model::{Declaration, Module, ModuleSources};
use crate::languages::terraform::typing::Typing;
use crate::languages::terraform::typing::analysis::legacy::is_untyped;
use crate::languages::terraform::typing::reporter::MistakeCause;
use crate::semantic::types::{StepBudget, Type};
use crate::source::file_types::Language;
use crate::span::Span;
use foldhash::HashMap;
use std::path::Path;
use std::rc::Rc;
use std::sync::Arc;

/// A module after its evaluation in all scenarios. It is freed with the syntax of the module.
#[derive(Default)]
pub(crate) struct ScenarioValues {
    pub(crate) results: Arc<ScenarioResults>,
    /// The scenarios that do not come from tests, by their ids.
    scenarios: Vec<PlannedScenario>,
    /// The evaluations of each declaration, in the order of the scenarios.
    evaluations: HashMap<DeclarationId, Vec<DeclarationValues>>,
    /// Whether all inputs and all instances were evaluated.
    pub(crate) is_exhaustive: bool,
}

/// The module, the scenario and the instance in which [`ScenarioValues::find_causes`] searches.
pub(crate) struct CauseSearch<'a> {
    pub(crate) scenario: ScenarioId,
    /// The index of the instance, if it is known.
    pub(crate) instance: Option<usize>,
    pub(crate) typing: &'a Typing,
    pub(crate) sources: &'a ModuleSources<'a>,
    pub(crate) budget: &'a StepBudget,
    pub(crate) files: Files<'a>,
}

/// A scenario that has been evaluated.
struct PlannedScenario {
    inputs: Scenario,
    /// For each declaration, whether its value is more precise than without a scenario.
    is_refined: Box<[bool]>,
}

/// What the scenarios that do not come from tests have shown.
#[derive(Default)]
struct DeployedPlans {
    scenarios: Vec<PlannedScenario>,
    /// The constant inputs of each scenario. Made-up inputs do not have to repeat them.
    covered_inputs: Vec<Vec<VariableAssignment>>,
    /// See [`ScenarioResults::presence`].
    presence: Vec<Box<[InstancePresence]>>,
}

impl DeployedPlans {
    /// Runs a planner in each of the `scenarios`, as long as its budget lasts.
    fn run(planner: &mut Planner<'_>, scenarios: Vec<Scenario>) -> Self {
        let mut plans = Self::default();
        for inputs in scenarios {
            planner.run(&inputs);

            plans.covered_inputs.push(planner.constant_inputs());
            let has_only_defaults = inputs.layers.is_empty() && inputs.workspace.is_none();
            if !has_only_defaults {
                plans.presence.push(planner.presence());
            }
            plans.scenarios.push(PlannedScenario { inputs, is_refined: planner.refinements() });

            if planner.budget().is_exhausted() {
                break;
            }
        }
        plans
    }
}

impl Derived for ScenarioValues {
    fn is_temporary(&self) -> bool {
        true
    }

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        Self::new(directory, EvaluationPurpose::Mistakes, files)
    }
}

impl ScenarioValues {
    /// Evaluates the module in a directory in all of its scenarios.
    pub(crate) fn new(directory: &Path, purpose: EvaluationPurpose, files: Files<'_>) -> Self {
        let module = files.get::<Module>(directory);

        // Terraform 0.11 has different types, so its modules are not searched for mistakes. A fix still has
        // to be right with the types of current versions.
        if purpose != EvaluationPurpose::Proof && is_untyped(&module, files) {
            return Self::default();
        }

        // An excerpt lacks a part of its module, and a directory without configuration has nothing to evaluate.
        if module.is_excerpt || module.configuration_files().next().is_none() {
            return Self::default();
        }

        let typing = files.get::<Typing>(directory);
        let scenarios = scenarios_of(&typing, purpose, files);

        // A proof has to cover all scenarios.
        if purpose == EvaluationPurpose::Proof && !scenarios.is_complete {
            return Self::default();
        }

        let sources = ModuleSources::new(&module, files);
        let passes = files.engine().passes(&mut module.files.iter().map(|file| &*file.path), files);

        let mut planner = Planner::new(&typing, &sources, purpose, files);
        if purpose == EvaluationPurpose::Mistakes {
            let budget = Rc::clone(planner.budget());
            let language = Language::Terraform;
            let check = CustomCheck::new(&passes.custom, language, || budget);
            planner.custom_lints =
                check.map(|check| CustomLintState::new(check, &typing, &sources, files));
        }
        Self::evaluate(planner, scenarios)
    }

    /// Runs a planner in each scenario. A search for mistakes then goes on with made-up inputs for the code that no
    /// scenario reaches, and with the assertions of tests.
    fn evaluate(mut planner: Planner<'_>, scenarios: ModuleScenarios) -> Self {
        let Planner { typing, purpose, facts, .. } = planner;
        let broken_file = facts.module.files.iter().find_map(|file| file.why_broken(&file.path));
        let input_gap = broken_file.map(Into::into).or_else(|| scenarios.first_omission());

        let deployed = DeployedPlans::run(&mut planner, scenarios.deployed.scenarios);
        let mut results = ScenarioResults {
            input_gap,
            presence: deployed.presence,
            omissions: scenarios.omissions,
            checked_files: scenarios.checked_files,
            ..ScenarioResults::default()
        };

        let lacks_overlay =
            |scenario: &PlannedScenario| scenario.inputs.overlay == FileOverlay::Unknown;
        if !typing.overlay_readers.is_empty() && deployed.scenarios.iter().all(lacks_overlay) {
            results.omissions.add(OmissionKind::Values, UncheckedValues::ReplacedFile, None);
        }

        for layer in scenarios.shared_layers {
            planner.report_rejections(layer);
        }

        // Tests come last, since the values of a declaration are not recorded for them.
        for inputs in &scenarios.tests.scenarios {
            planner.run(inputs);
        }

        // If inference has already used up the budget, it has recorded an omission itself.
        let is_cut_short = !scenarios.is_complete || planner.budget().is_exhausted();
        if is_cut_short && typing.is_complete() {
            results.omissions.add(OmissionKind::Values, UncheckedInputs::TooManyScenarios, None);
        }

        let is_exhaustive = !is_cut_short && !planner.has_skipped_instances();
        let evaluations = planner.finish(&mut results);

        if purpose == EvaluationPurpose::Mistakes && !is_cut_short {
            let guards = GuardContext { typing, sources: facts.sources };
            let inputs = deployed.scenarios.iter().map(|scenario| &scenario.inputs);
            witnesses::report_mistakes(
                guards,
                inputs,
                &deployed.covered_inputs,
                &mut results,
                facts.files,
            );
            assertions::report_failures(typing, facts.sources, &mut results, facts.files);
        }
        Self {
            results: Arc::new(results),
            scenarios: deployed.scenarios,
            evaluations,
            is_exhaustive,
        }
    }

    /// Returns the evaluations of a declaration in the scenarios that change its values.
    pub(crate) fn evaluations(&self, declaration: &Declaration) -> &[DeclarationValues] {
        self.evaluations_by_id(declaration.id)
    }

    fn evaluations_by_id(&self, declaration: DeclarationId) -> &[DeclarationValues] {
        self.evaluations.get(&declaration).map_or(&[], Vec::as_slice)
    }

    /// Returns the evaluation of a declaration that holds in a scenario.
    pub(crate) fn evaluation_in(
        &self,
        declaration: &Declaration,
        scenario: ScenarioId,
    ) -> Option<&DeclarationValues> {
        let evaluations = self.evaluations(declaration);
        let end = evaluations.partition_point(|evaluation| evaluation.scenario <= scenario);
        evaluations[..end].last()
    }

    /// Returns the keys of the instances of a block in all scenarios together, if they are known in each scenario.
    pub(crate) fn instance_keys(&self, block: &Declaration) -> Option<Vec<&Type>> {
        if !self.is_exhaustive || self.results.input_gap.is_some() {
            return None;
        }

        let mut keys = Vec::new();
        for scenario in ScenarioId::all(self.scenarios.len()) {
            let evaluation = self.evaluation_in(block, scenario)?;
            for instance in 0..evaluation.instance_count()? {
                keys.push(evaluation.keys_of(instance).first()?);
            }
        }
        Some(keys)
    }

    pub(crate) fn layers_of(&self, scenario: ScenarioId) -> &[InputLayer] {
        &self.scenarios[scenario].inputs.layers
    }

    /// Returns the runs in which a declaration has the values that it has in `scenario`.
    pub(crate) fn runs_with_values_of(
        &self,
        declaration: DeclarationId,
        scenario: ScenarioId,
    ) -> RunNames {
        // The values hold until the next evaluation.
        let evaluations = self.evaluations_by_id(declaration);
        let next = evaluations.partition_point(|evaluation| evaluation.scenario <= scenario);
        let end = match evaluations.get(next) {
            Some(next_evaluation) => next_evaluation.scenario.index(),
            None => self.scenarios.len(),
        };

        let run_names = RunNames::default();
        for planned_scenario in &self.scenarios[scenario.index()..end] {
            if let Some(scenario_runs) = &planned_scenario.inputs.run_names {
                run_names.include(scenario_runs);
            }
        }
        run_names
    }

    /// Returns the id and the name of each scenario. If an `environment` is selected, only returns the scenarios of
    /// its runs, under the names of these runs.
    pub(crate) fn scenario_labels(
        &self,
        directory: &Path,
        environment: Option<&str>,
        files: Files<'_>,
    ) -> Vec<(ScenarioId, String)> {
        let Some(environment) = environment else {
            return ScenarioId::enumerate(&self.scenarios)
                .map(|(id, scenario)| (id, scenario.inputs.name(files)))
                .collect();
        };

        let mut names = Vec::new();
        for run in &files.get::<ModuleRuns>(directory).runs {
            if run.is_selected_by(environment)
                && let Ok(inputs) = &run.scenario
                && let Some(id) = self.find_scenario(inputs)
            {
                names.push((id, format!("`{}`", run.label())));
            }
        }
        names
    }

    /// Returns the id of the evaluated scenario that has the same values as `inputs`.
    fn find_scenario(&self, inputs: &Scenario) -> Option<ScenarioId> {
        self.scenarios
            .iter()
            .position(|scenario| scenario.inputs.has_same_inputs(inputs))
            .map(ScenarioId::new)
    }

    /// Returns the inputs from which an instance in a scenario computes the expression at a span.
    pub(crate) fn find_causes(
        &self,
        search: &CauseSearch<'_>,
        declaration: &Declaration,
        file: FileId,
        span: Span,
    ) -> MistakeCause {
        let PlannedScenario { inputs, is_refined } = &self.scenarios[search.scenario];
        let evaluation = self.evaluation_in(declaration, search.scenario);

        let keys = match (evaluation, search.instance) {
            (Some(evaluation), Some(instance)) => evaluation.keys_of(instance),
            _ => &[],
        };
        let finder = CauseFinder {
            sources: search.sources,
            graph: &search.typing.interface.graph,
            budget: search.budget,
            files: search.files,
            scenario: inputs,
            // A declaration that Terragrunt adds is not in the list.
            is_refined: &|id| is_refined.get(id.index()) == Some(&true),
            overlay_readers: &search.typing.overlay_readers,
            has_secret: evaluation.is_some_and(|evaluation| evaluation.has_secret),
            keys,
        };
        finder.find(declaration, file, span)
    }
}
