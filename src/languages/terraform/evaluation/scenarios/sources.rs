//! Collects the scenarios of a module.
//!
//! | Source                    | Example                                            |
//! |---------------------------|----------------------------------------------------|
//! | A declared environment    | `[[terraform.environments]]`, or `--var-file`      |
//! | A guessed environment     | `prod.tfvars` next to the module                   |
//! | A Terragrunt unit         | `inputs = { size = 2 }`                            |
//! | A test                    | `run "small" { variables { size = 2 } }`           |
//! | A call in another module  | `module "disk" { size = 2 }`                       |
//!
//! The inputs from one file are a *layer*. The *automatic* layers, such as `terraform.tfvars`, are below the other
//! layers in each run of a root module.

use super::callers::is_left_out;
use super::declared_environments::add_declared_omissions;
use super::distinct::DistinctScenarios;
use super::layers::InputLayer;
use super::run_search::ModuleRuns;
use super::scenario::{Scenario, UnsetVariables};
use super::terragrunt_units::scenario_of_unit;
use super::variable_files::{CheckedFiles, ValueReader};
use crate::db::Files;
use crate::diagnostic::omission::{OmissionKind, OmissionReason, Omissions, UncheckedInputs};
use crate::diagnostic::run_names::RunNames;
use crate::languages::terraform::deployment::{Deployment, orchestrator};
use crate::languages::terraform::environments::MAX_EVALUATIONS;
use crate::languages::terraform::environments::declared::{
    DeclaredEnvironments, FlagEnvironment, takes_inputs,
};
use crate::languages::terraform::environments::guess::{EnvironmentGuess, MAX_ENVIRONMENTS};
use crate::languages::terraform::evaluation::EvaluationPurpose;
use crate::languages::terraform::evaluation::terraform_tests::test_runs::test_scenarios;
use crate::languages::terraform::model::{Declaration, Module, SymbolKind};
use crate::languages::terraform::typing::Typing;
use crate::text::PathText;
use std::path::PathBuf;
use std::sync::Arc;

/// The scenarios of a module, without duplicates, and at most [`MAX_EVALUATIONS`] of them.
#[derive(Default)]
pub(crate) struct ModuleScenarios {
    /// The scenarios that do not come from tests. There is at least one.
    pub(crate) deployed: DistinctScenarios,
    /// The scenarios that come from tests. They have a limit of their own, so that they do not displace the others.
    pub(crate) tests: DistinctScenarios,
    /// Whether all scenarios are within the limits, so that none was left out.
    pub(crate) is_complete: bool,
    pub(crate) omissions: Omissions,
    pub(crate) checked_files: CheckedFiles,
    /// See [`ValueReader::shared_layers`].
    pub(crate) shared_layers: Vec<InputLayer>,
    /// The directory from which the [names of runs](Scenario::run_names) are made. Only a search for mistakes needs
    /// names.
    directory_in_run_names: Option<PathBuf>,
}

/// Returns the scenarios of a module. Searches the repository.
pub(crate) fn scenarios_of(
    typing: &Typing,
    purpose: EvaluationPurpose,
    files: Files<'_>,
) -> ModuleScenarios {
    let module = &*typing.interface.module;
    let mut scenarios = ModuleScenarios { is_complete: true, ..ModuleScenarios::default() };
    if purpose == EvaluationPurpose::Mistakes {
        scenarios.directory_in_run_names = Some(module.directory.clone());
    }

    // A caller in another repository may leave all variables at their defaults.
    if purpose == EvaluationPurpose::Proof || !module.has_variables() {
        scenarios.add(&Scenario::default(), files);
    }

    if purpose == EvaluationPurpose::Answer {
        for run in &files.get::<ModuleRuns>(&module.directory).runs {
            if let Ok(scenario) = &run.scenario {
                scenarios.add(scenario, files);
            }
        }
    } else if takes_inputs(module, files) || !typing.overlay_readers.is_empty() {
        scenarios.add_root_runs(typing, purpose, files);
        scenarios.add_calls(module, purpose, files);
    }

    if scenarios.deployed.scenarios.is_empty() {
        scenarios.add(&Scenario::default(), files);
    }
    scenarios
}

impl ModuleScenarios {
    /// Returns the first reason why inputs could not be read.
    pub(crate) fn first_omission(&self) -> Option<OmissionReason> {
        self.omissions.iter().next().map(|omission| omission.reason.clone())
    }

    /// Adds a scenario, or merges it into an earlier scenario with the same inputs.
    pub(crate) fn add(&mut self, scenario: &Scenario, files: Files<'_>) {
        let mut scenario = scenario.clone();
        if let Some(directory) = &self.directory_in_run_names
            && scenario.callers.is_empty()
        {
            scenario.run_names =
                Some(RunNames::of_root(&scenario.name_in_baseline(directory, files), directory));
        }

        let list = if scenario.is_made_up() { &mut self.tests } else { &mut self.deployed };
        self.is_complete &= list.add(scenario, MAX_EVALUATIONS, files);
    }

    /// Adds the scenarios in which the module is run as a root: by its environments, its units and its tests.
    fn add_root_runs(&mut self, typing: &Typing, purpose: EvaluationPurpose, files: Files<'_>) {
        let module = &typing.interface.module;
        let guess = EnvironmentGuess::of(module, files);
        let mut reader = ValueReader::new(typing, files);
        let automatic_layers = reader.read_automatic_files(&guess);

        let mut units = orchestrator(files).deployments_of(&module.directory, files);
        units.retain(|unit| unit.modules.contains(&module.directory));

        match reader.declared.clone() {
            Some(declared) => {
                self.add_declared_environments(&declared, &automatic_layers, &mut reader);
            }
            None => self.omissions.extend(&guess.omissions),
        }

        let selection = RunSelection::new(purpose, &units, &reader);
        if selection.includes_replaced_configuration
            && let Some(configured) =
                DeclaredEnvironments::from_configuration(&module.directory, files)
        {
            self.add_declared_environments(&configured, &automatic_layers, &mut reader);
        }
        if selection.includes_guess {
            self.add_guessed_environments(&guess, &automatic_layers, &mut reader);
        }
        if selection.includes_units {
            self.add_units(&units, purpose, &automatic_layers, &mut reader);
        }
        if purpose != EvaluationPurpose::Proof {
            for test in test_scenarios(typing, &automatic_layers, files) {
                self.add(&test, files);
            }
        }

        // If the budget has run out, the validations of the remaining inputs were not evaluated.
        self.is_complete &= !reader.budget.is_exhausted();
        self.checked_files = reader.checked_files;
        self.shared_layers = reader.shared_layers;
    }

    /// Adds the environments that the configuration or the command line declares.
    fn add_declared_environments(
        &mut self,
        declared: &DeclaredEnvironments,
        automatic_layers: &[InputLayer],
        reader: &mut ValueReader<'_>,
    ) {
        add_declared_omissions(declared, &mut self.omissions, reader.files);

        self.is_complete &= declared.present.len() <= MAX_ENVIRONMENTS;
        for environment in declared.present.iter().take(MAX_ENVIRONMENTS) {
            self.add(&reader.declared_scenario(environment, automatic_layers), reader.files);
        }
    }

    /// Adds the environments that are guessed, if the module is a root.
    fn add_guessed_environments(
        &mut self,
        guess: &EnvironmentGuess,
        automatic_layers: &[InputLayer],
        reader: &mut ValueReader<'_>,
    ) {
        let files = reader.files;
        let module = &reader.typing.interface.module;
        if !guess.can_run(module, files) {
            return;
        }

        self.is_complete &= guess.is_complete;
        if !guess.selected.is_empty() && only_shares_variables(module, files) {
            self.omissions.add(OmissionKind::Values, UncheckedInputs::LinkedVariables, None);
        }
        for scenario in reader.read_guessed_scenarios(guess, automatic_layers) {
            self.add(&scenario, files);
        }
    }

    /// Adds the scenarios of the Terragrunt units that are not excluded.
    fn add_units(
        &mut self,
        units: &[Arc<Deployment>],
        purpose: EvaluationPurpose,
        automatic_layers: &[InputLayer],
        reader: &mut ValueReader<'_>,
    ) {
        for unit in units {
            let mut defining_files = unit.configs.first().into_iter().chain(unit.stack_files());
            if !defining_files.any(|path| is_left_out(path, purpose, reader.files)) {
                self.add_unit(unit, automatic_layers, reader);
            }
        }
    }

    /// Adds the scenario of a Terragrunt unit, and records an omission if some of its inputs are not known.
    fn add_unit(
        &mut self,
        unit: &Deployment,
        automatic_layers: &[InputLayer],
        reader: &mut ValueReader<'_>,
    ) {
        let files = reader.files;
        let module = &reader.typing.interface.module;

        let scenario = match orchestrator(files).values_of(unit, EvaluationPurpose::Mistakes, files)
        {
            Ok(values) => scenario_of_unit(unit, &values, automatic_layers, reader),
            Err(reason) => {
                self.omissions.add(OmissionKind::Values, reason, None);
                self.add(&Scenario::in_unit(unit, files), files);
                return;
            }
        };

        let is_unset = |variable: &Declaration| !scenario.sets(variable.id);
        if scenario.unset == UnsetVariables::Unknown
            && module.symbols(SymbolKind::Variable).any(is_unset)
        {
            let directory = files.shown(&unit.directory).with_slashes();
            let unit_name = if directory.is_empty() { None } else { Some(directory) };
            self.omissions.add(OmissionKind::Values, UncheckedInputs::UnknownKeys, unit_name);
        }
        self.add(&scenario, files);
    }
}

/// The runs of a root module that count besides its declared environments.
struct RunSelection {
    /// The environments in the configuration, although the command line replaces them.
    includes_replaced_configuration: bool,
    includes_guess: bool,
    includes_units: bool,
}

impl RunSelection {
    fn new(
        purpose: EvaluationPurpose,
        units: &[Arc<Deployment>],
        reader: &ValueReader<'_>,
    ) -> Self {
        let is_declared = reader.declared.is_some();
        let has_flags = is_declared && reader.files.option::<FlagEnvironment>().is_some();

        // A fix has to be right for every environment, so no kind of environment replaces another kind.
        if purpose == EvaluationPurpose::Proof {
            return Self {
                includes_replaced_configuration: has_flags,
                includes_guess: true,
                includes_units: true,
            };
        }

        Self {
            includes_replaced_configuration: false,
            // A declaration or a unit replaces the guess.
            includes_guess: units.is_empty() && !is_declared,
            // The command line replaces the units.
            includes_units: !has_flags,
        }
    }
}

/// Checks whether a directory has nothing but variables, which other modules have through symlinks.
pub(crate) fn only_shares_variables(module: &Module, files: Files<'_>) -> bool {
    module.declarations.iter().all(|declaration| declaration.variable().is_some())
        && module.configuration_files().any(|(_, file)| files.is_target_of_links(&file.path))
}
