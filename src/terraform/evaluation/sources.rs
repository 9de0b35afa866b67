//! Where the scenarios of a module come from: its callers, Terragrunt units, variable files, and tests.

use super::declared::add_declared_omissions;
use super::distinct::DistinctScenarios;
use super::runs::ModuleRuns;
use super::scenario::{InputLayer, Scenario, UnsetVariables};
use super::test_runs::test_scenarios;
use super::units::scenario_of_unit;
use super::value_files::{CheckedFiles, ValueReader};
use super::{EvaluationPurpose, MAX_EVALUATIONS, ScenarioResults, ScenarioValues};
use crate::db::{Derived, Files};
use crate::diagnostic::omission::{OmissionKind, Omissions, UncheckedInputs};
use crate::diagnostic::run_names::RunNames;
use crate::path::is_same_path;
use crate::terraform::deployment::{Deployment, orchestrator};
use crate::terraform::environments::declared::{self, FlagEnvironment, takes_inputs};
use crate::terraform::environments::guess::{EnvironmentGuess, MAX_ENVIRONMENTS};
use crate::terraform::model::{
    Declaration, Module, SymbolKind, callers, calls_directory, has_finite_calls,
};
use crate::terraform::typing::Typing;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The scenarios of a module, without duplicates, and at most [`MAX_EVALUATIONS`] of them.
#[derive(Default)]
pub(super) struct ModuleScenarios {
    /// The scenarios that do not come from tests. There is at least one.
    pub(super) deployed: DistinctScenarios,
    /// The scenarios that come from tests. They have a limit of their own, so that they do not displace the others.
    pub(super) tests: DistinctScenarios,
    /// `false` if a limit has left out a scenario.
    pub(super) is_complete: bool,
    pub(super) omissions: Omissions,
    pub(super) checked_files: CheckedFiles,
    /// See [`ValueReader::shared`].
    pub(super) shared: Vec<InputLayer>,
    /// The directory of the module, if its scenarios get the names of their [runs](Scenario::runs).
    named_root: Option<PathBuf>,
}

/// Returns the scenarios of a module. Searches the repository.
pub(super) fn scenarios_of(
    typing: &Typing,
    purpose: EvaluationPurpose,
    files: Files<'_>,
) -> ModuleScenarios {
    let module = &*typing.interface.module;
    let mut scenarios = ModuleScenarios {
        is_complete: true,
        named_root: (purpose == EvaluationPurpose::Mistakes).then(|| module.directory.clone()),
        ..ModuleScenarios::default()
    };

    // A caller in another repository may leave all variables at their defaults.
    if purpose == EvaluationPurpose::Proof || !module.has_variables() {
        scenarios.add(&Scenario::default(), files);
    }

    if purpose == EvaluationPurpose::Answer {
        for run in &files.get::<ModuleRuns>(&module.directory).0 {
            if let Ok(scenario) = &run.scenario {
                scenarios.add(scenario, files);
            }
        }
    } else if takes_inputs(module, files) {
        scenarios.add_root_runs(typing, purpose, files);
        scenarios.add_calls(module, purpose, files);
    }

    if scenarios.deployed.scenarios.is_empty() {
        scenarios.add(&Scenario::default(), files);
    }
    scenarios
}

impl ModuleScenarios {
    /// Checks whether any inputs could not be read.
    pub(super) fn has_omissions(&self) -> bool {
        self.omissions.iter().next().is_some()
    }

    fn add(&mut self, scenario: &Scenario, files: Files<'_>) {
        let mut scenario = scenario.clone();
        if let Some(directory) = &self.named_root
            && scenario.callers.is_empty()
        {
            scenario.runs = Some(RunNames::of_root(&scenario.name_in_baseline(directory, files)));
        }

        let list = if scenario.is_test { &mut self.tests } else { &mut self.deployed };
        self.is_complete &= list.add(scenario, MAX_EVALUATIONS, files);
    }

    /// Adds the scenarios in which the module is run as a root: by its environments, its units and its tests.
    fn add_root_runs(&mut self, typing: &Typing, purpose: EvaluationPurpose, files: Files<'_>) {
        let module = &typing.interface.module;
        let guess = EnvironmentGuess::of(module, files);
        let mut reader = ValueReader::new(typing, files);
        let automatic = reader.read_automatic(&guess);

        let mut units = orchestrator(files).deployments_of(&module.directory, files);
        units.retain(|unit| unit.modules.contains(&module.directory));

        match reader.declared.clone() {
            Some(declared) => self.add_declared(&declared, &automatic, &mut reader),
            None => self.omissions.extend(&guess.omissions),
        }

        // The command line replaces all other environments, and a declaration or a unit replaces the guess. But a fix has
        // to be right for all of them.
        let is_proof = purpose == EvaluationPurpose::Proof;
        let has_flags = reader.declared.is_some() && files.option::<FlagEnvironment>().is_some();
        if is_proof
            && has_flags
            && let Some(configured) =
                declared::DeclaredEnvironments::configured(&module.directory, files)
        {
            self.add_declared(&configured, &automatic, &mut reader);
        }
        if is_proof || (units.is_empty() && reader.declared.is_none()) {
            self.add_guessed(&guess, &automatic, &mut reader);
        }
        if is_proof || !has_flags {
            for unit in &units {
                if !unit.configs.first().is_some_and(|path| is_left_out(path, purpose, files)) {
                    self.add_unit(unit, &automatic, &mut reader);
                }
            }
        }

        if !is_proof {
            for test in test_scenarios(typing, &automatic, files) {
                self.add(&test, files);
            }
        }

        // Without steps, the validations of the remaining inputs were not evaluated.
        self.is_complete &= !reader.budget.is_exhausted();
        self.checked_files = reader.checked_files;
        self.shared = reader.shared;
    }

    fn add_declared(
        &mut self,
        declared: &declared::DeclaredEnvironments,
        automatic: &[InputLayer],
        reader: &mut ValueReader<'_>,
    ) {
        add_declared_omissions(declared, &mut self.omissions, reader.files);

        self.is_complete &= declared.present.len() <= MAX_ENVIRONMENTS;
        for environment in declared.present.iter().take(MAX_ENVIRONMENTS) {
            self.add(&reader.declared_scenario(environment, automatic), reader.files);
        }
    }

    /// Adds the environments that are guessed, if the module is a root.
    fn add_guessed(
        &mut self,
        guess: &EnvironmentGuess,
        automatic: &[InputLayer],
        reader: &mut ValueReader<'_>,
    ) {
        let files = reader.files;
        let module = &reader.typing.interface.module;
        if !guess.is_root(module, files) {
            return;
        }

        self.is_complete &= guess.is_complete;
        if !guess.selected.is_empty() && only_shares_variables(module, files) {
            self.omissions.add(OmissionKind::Values, UncheckedInputs::LinkedVariables, None);
        }
        for scenario in reader.scenarios(guess, automatic) {
            self.add(&scenario, files);
        }
    }

    fn add_unit(
        &mut self,
        unit: &Deployment,
        automatic: &[InputLayer],
        reader: &mut ValueReader<'_>,
    ) {
        let files = reader.files;
        let module = &reader.typing.interface.module;
        let environment = unit.configs.first().cloned();

        let scenario = match orchestrator(files).values_of(unit, EvaluationPurpose::Mistakes, files)
        {
            Ok(values) => scenario_of_unit(&values, automatic, reader),
            Err(reason) => {
                self.omissions.add(OmissionKind::Values, reason, None);
                self.add(&Scenario { environment, ..Scenario::default() }, files);
                return;
            }
        };

        let is_unset = |variable: &Declaration| scenario.given(variable.id).is_none();
        if scenario.unset == UnsetVariables::Unknown
            && module.symbols(SymbolKind::Variable).any(is_unset)
        {
            let directory = files.shown(&unit.directory).display().to_string();
            let unit_name = if directory.is_empty() { None } else { Some(directory) };
            self.omissions.add(OmissionKind::Values, UncheckedInputs::UnknownKeys, unit_name);
        }
        self.add(&Scenario { environment, ..scenario }, files);
    }

    /// Adds the scenarios that `module` blocks pass to `module`. This evaluates the calling modules.
    fn add_calls(&mut self, module: &Module, purpose: EvaluationPurpose, files: Files<'_>) {
        self.is_complete &= callers(&module.directory, files).len() <= MAX_EVALUATIONS;

        for caller in evaluated_callers(module, files) {
            if is_left_out(&caller, purpose, files) {
                continue;
            }

            let caller_results = match purpose {
                EvaluationPurpose::Mistakes
                | EvaluationPurpose::Outputs
                | EvaluationPurpose::Answer => ScenarioResults::of(&caller, files),
                // The proof has already failed.
                EvaluationPurpose::Proof if !self.is_complete => return,
                EvaluationPurpose::Proof => {
                    let for_proof = files.get::<ProofScenarios>(&caller);
                    self.is_complete &= for_proof.is_exhaustive;
                    Arc::clone(&for_proof.results)
                }
            };
            if caller_results.lacks_inputs {
                self.omissions.add(OmissionKind::Values, UncheckedInputs::IncompleteCaller, None);
            }

            for call in &caller_results.calls {
                if !is_same_path(&call.directory, &module.directory) {
                    continue;
                }
                if let Some(arguments) = call.scenario.layers.last()
                    && is_left_out(&arguments.path, purpose, files)
                {
                    continue;
                }
                self.add(&call.scenario, files);
            }
        }
    }
}

/// Returns the modules whose calls give scenarios to `module`. Searches the repository.
pub(crate) fn evaluated_callers(module: &Module, files: Files<'_>) -> Vec<PathBuf> {
    if !takes_inputs(module, files) {
        return Vec::new();
    }

    // A caller is skipped if an override file gives its call a different `source`. It is also skipped if its
    // calls may form a cycle, since the scenarios of each module in the cycle would wait for the others.
    callers(&module.directory, files)
        .iter()
        .take(MAX_EVALUATIONS)
        .filter(|caller| {
            calls_directory(caller, &module.directory, files) && has_finite_calls(caller, files)
        })
        .cloned()
        .collect()
}

/// Checks whether the inputs that the caller or the unit at `path` gives are not evaluated. Users exclude code that is
/// broken on purpose, so it must not cause diagnostics elsewhere. A fix still has to be right for it.
fn is_left_out(path: &Path, purpose: EvaluationPurpose, files: Files<'_>) -> bool {
    purpose == EvaluationPurpose::Mistakes && files.is_excluded(path)
}

/// The result of evaluating a caller with [`EvaluationPurpose::Proof`].
struct ProofScenarios {
    results: Arc<ScenarioResults>,
    is_exhaustive: bool,
}

impl Derived for ProofScenarios {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let values = ScenarioValues::new(directory, EvaluationPurpose::Proof, files);

        // The evaluation has loaded the syntax trees of the caller again. Its own check, which normally frees
        // them, is already over.
        files.get::<Module>(directory).release(files);
        Self { results: values.results, is_exhaustive: values.is_exhaustive }
    }
}

/// Checks whether a directory has nothing but variables, which other modules have through symlinks.
pub(crate) fn only_shares_variables(module: &Module, files: Files<'_>) -> bool {
    module.declarations.iter().all(|declaration| declaration.variable().is_some())
        && module.configuration().any(|(_, file)| files.is_target_of_links(&file.path))
}
