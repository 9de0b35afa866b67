//! Describes the environments of a root module or a Terragrunt unit for `rf environments`, without any value.

pub(crate) mod listing;
mod roots;

pub(crate) use roots::{can_be_planned, is_uncalled_library};

use super::deployment::orchestrator;
use super::environments::declared::DeclaredEnvironments;
use super::environments::guess::EnvironmentGuess;
use super::environments::origin::EnvironmentOrigin;
use super::evaluation::planning::planner::Planner;
use super::evaluation::scenarios::runs::ModuleRun;
use super::evaluation::scenarios::scenario::Scenario;
use super::evaluation::{EvaluationPurpose, UnknownInputReason};
use super::model::{Module, ModuleSources, SymbolKind};
use super::typing::Typing;
use super::typing::analysis::legacy::is_untyped;
use crate::db::Files;
use crate::diagnostic::omission::UnknownRunInputs;
use crate::text::PathText;
use roots::is_plain_root;
use serde::{Serialize, Serializer};
use std::collections::BTreeSet;
use std::path::Path;
use thiserror::Error;

/// The files of one environment, and the inputs that they leave unknown.
#[derive(Clone, Serialize)]
pub(crate) struct EnvironmentSummary {
    pub(crate) name: String,
    pub(crate) origin: EnvironmentOrigin,
    /// The files with its inputs, in the order of loading.
    pub(crate) files: Vec<String>,
    /// The inputs to which the files give no known value.
    pub(crate) unknown: Vec<UnknownInput>,
    /// The reason why the environment is not evaluated, if there is one.
    pub(crate) skipped: Option<SkippedEnvironment>,
    /// For a guessed environment, the required variables that none of its files sets.
    #[serde(skip)]
    pub(crate) missing_variables: Vec<String>,
    /// For a guessed environment, the variables that its own file sets.
    #[serde(skip)]
    pub(crate) own_variables: BTreeSet<String>,
}

/// Reason why an environment is not evaluated.
#[derive(Clone, Debug, Error)]
pub(crate) enum SkippedEnvironment {
    #[error(transparent)]
    UnknownInputs(UnknownRunInputs),
    #[error("the module is for Terraform 0.11")]
    OldTerraform,
}

impl Serialize for SkippedEnvironment {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

/// A variable without a known value, or `terraform.workspace`.
#[derive(Clone, Serialize)]
pub(crate) struct UnknownInput {
    pub(crate) name: String,
    pub(crate) reason: UnknownInputReason,
}

/// Returns the required variables that some guessed environment of the root module in a directory lacks.
pub(crate) fn missing_variables(directory: &Path, files: Files<'_>) -> BTreeSet<String> {
    let module = files.get::<Module>(directory);
    let is_guessed = DeclaredEnvironments::of(&module, files).is_none();
    if !is_guessed || !is_plain_root(directory, files) {
        return BTreeSet::new();
    }

    let guess = EnvironmentGuess::of(&module, files);
    if guess.selected.is_empty() {
        return guess
            .missing_variables(None, &module, files)
            .into_iter()
            .map(str::to_owned)
            .collect();
    }

    guess
        .selected
        .iter()
        .flat_map(|environment| guess.missing_variables(Some(environment), &module, files))
        .map(str::to_owned)
        .collect()
}

/// Returns the environments of the root module, the Terragrunt unit or the stack in a directory. Any other directory
/// has no environments.
pub(crate) fn summarize_environments(
    directory: &Path,
    files: Files<'_>,
) -> Vec<EnvironmentSummary> {
    let mut summaries = Vec::new();
    if is_plain_root(directory, files) {
        summaries = environments_of_root(directory, files);
    }

    if !orchestrator(files).is_planned_in_place(directory, files) {
        return summaries;
    }

    // A stack is an environment of its own if that has to stand for units which are not known.
    let (mut units, are_all_known) = orchestrator(files).units_of_stack(directory, files);
    let own_unit = orchestrator(files).deployment_in(directory, files);
    if own_unit.is_unit() || units.is_empty() || !are_all_known {
        units.insert(0, own_unit);
    }

    for unit in units {
        let run = ModuleRun::of_unit(&unit, EvaluationPurpose::Mistakes, files);
        let module_directory = unit.modules.first().unwrap_or(&unit.directory);
        summaries.push(EnvironmentSummary::new(&run, module_directory, files));
    }
    summaries
}

/// Returns the environments of a root module that is run without Terragrunt.
fn environments_of_root(directory: &Path, files: Files<'_>) -> Vec<EnvironmentSummary> {
    let module = files.get::<Module>(directory);
    let is_guessed = DeclaredEnvironments::of(&module, files).is_none();

    // The checks fall back on a sample, but nobody deploys it.
    let mut guess = EnvironmentGuess::of(&module, files);
    guess.selected.retain(|environment| !environment.is_sample);

    let mut summaries = Vec::new();
    for run in ModuleRun::of_root_with(&guess, &files.get(directory), files) {
        let mut summary = EnvironmentSummary::new(&run, directory, files);
        if is_guessed {
            let scenario = run.scenario.as_ref().ok();
            let own_file = scenario.and_then(|scenario| scenario.environment_path.as_deref());
            summary.add_variables(own_file, &guess, &module, files);
        }
        summaries.push(summary);
    }
    summaries
}

impl EnvironmentSummary {
    /// Describes a run of the module in a directory.
    fn new(run: &ModuleRun, directory: &Path, files: Files<'_>) -> Self {
        let mut summary = Self {
            name: run.environment.clone(),
            origin: run.origin,
            files: Vec::new(),
            unknown: Vec::new(),
            skipped: None,
            missing_variables: Vec::new(),
            own_variables: BTreeSet::new(),
        };

        let scenario = match &run.scenario {
            Ok(scenario) => scenario,
            Err(reason) => {
                summary.skipped = Some(SkippedEnvironment::UnknownInputs(reason.clone()));
                return summary;
            }
        };

        let typing = files.get::<Typing>(directory);
        if is_untyped(&typing.interface.module, files) {
            summary.skipped = Some(SkippedEnvironment::OldTerraform);
            return summary;
        }

        summary.unknown = unknown_inputs(scenario, &typing, files);
        summary.files = scenario
            .layers
            .iter()
            .filter(|layer| !layer.is_inline())
            .map(|layer| files.shown(&layer.path).with_slashes())
            .collect();
        summary.files.dedup();
        summary
    }

    /// Records the variables that a guessed environment sets in its `own_file`, and the variables that it lacks.
    fn add_variables(
        &mut self,
        own_file: Option<&Path>,
        guess: &EnvironmentGuess,
        module: &Module,
        files: Files<'_>,
    ) {
        let environment = guess.selected.iter().find(|selected| Some(&*selected.path) == own_file);
        let missing_names = guess.missing_variables(environment, module, files);
        self.missing_variables.extend(missing_names.into_iter().map(str::to_owned));

        let Some(environment) = environment else { return };
        for &variable in &environment.variables {
            self.own_variables.insert(module.declarations[variable].symbol.name().to_owned());
        }
    }

    /// Checks whether the file of this environment may really be passed together with the file of `other`.
    ///
    /// For example, `eu.tfvars` only sets `region`, and lacks the required `stage` that only `prod.tfvars` sets.
    pub(super) fn may_be_layer_of(&self, other: &Self) -> bool {
        !self.own_variables.is_empty()
            && self.own_variables.is_disjoint(&other.own_variables)
            && self.missing_variables.iter().any(|name| other.own_variables.contains(name))
    }
}

/// Returns the inputs of a module that have no known value in a scenario.
fn unknown_inputs(scenario: &Scenario, typing: &Typing, files: Files<'_>) -> Vec<UnknownInput> {
    let module = &typing.interface.module;
    let sources = ModuleSources::new(module, files);
    let planner = Planner::new(typing, &sources, EvaluationPurpose::Mistakes, files);

    let mut inputs = Vec::new();
    for variable in module.symbols(SymbolKind::Variable) {
        if let Some(reason) = planner.find_unknown_reason(variable, scenario) {
            inputs.push(UnknownInput { name: variable.symbol.name().to_owned(), reason });
        }
    }

    if typing.interface.graph.needs_workspace && scenario.workspace.is_none() {
        inputs.push(UnknownInput {
            name: "terraform.workspace".into(),
            reason: UnknownInputReason::UndeclaredWorkspace,
        });
    }
    inputs
}
