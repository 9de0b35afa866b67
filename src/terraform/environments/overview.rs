//! Describes the environments of a root module or a Terragrunt unit for `rf environments`, without any value.

use super::declared::Environments;
use super::guess::Guess;
use super::origin::EnvironmentOrigin;
use crate::db::Files;
use crate::diagnostic::omission::UnknownRunInputs;
use crate::terraform::deployment::orchestrator;
use crate::terraform::evaluation::planner::Planner;
use crate::terraform::evaluation::runs::Run;
use crate::terraform::evaluation::sources::only_shares_variables;
use crate::terraform::evaluation::{Purpose, UnknownInputReason};
use crate::terraform::model::{Module, Sources, SymbolKind};
use crate::terraform::providers::LOCK_FILE;
use crate::terraform::purpose::is_library;
use crate::terraform::typing::Typing;
use crate::terraform::typing::legacy::is_untyped;
use crate::terraform::variable_setters::VariableSetters;
use serde::{Serialize, Serializer};
use std::collections::BTreeSet;
use std::path::Path;
use thiserror::Error;

#[derive(Clone, Serialize)]
pub(crate) struct EnvironmentSummary {
    pub(crate) name: String,
    pub(crate) origin: EnvironmentOrigin,
    /// In the order of loading.
    pub(crate) files: Vec<String>,
    pub(crate) unknown: Vec<Unknown>,
    pub(crate) skipped: Option<SkippedEnvironment>,
    /// The required variables that none of its files sets, if these are guessed.
    #[serde(skip)]
    pub(crate) missing_variables: Vec<String>,
    /// The variables that its own file sets, if that is guessed.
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
pub(crate) struct Unknown {
    pub(crate) name: String,
    pub(crate) reason: UnknownInputReason,
}

/// Checks whether a directory has a root module, a unit or a stack that can be planned there.
pub(crate) fn is_planned(directory: &Path, files: Files<'_>) -> bool {
    orchestrator(files).plans(directory, files) || is_plain_root(directory, files)
}

/// Checks for a root module that is run without Terragrunt. The `*.tf` files in a unit are a part of that.
fn is_plain_root(directory: &Path, files: Files<'_>) -> bool {
    let module = files.get::<Module>(directory);
    let is_only_copied = || {
        !module.has_backend()
            && module
                .configuration()
                .all(|(_, file)| orchestrator(files).is_template(&file.path, files))
    };
    let is_guessed = || {
        orchestrator(files).deployment_in(directory, files).configs.is_empty()
            && Guess::of(&module, files).is_plain_root(&module, files)
            && !only_shares_variables(&module, files)
            && !is_only_copied()
    };
    module.has_primary_file() && (Environments::of(&module, files).is_some() || is_guessed())
}

/// Checks for a module that nothing calls, but that cannot be planned either: it is below `modules`, has no part
/// of a root module, and nothing sets its required variables. Other repositories probably call it.
pub(crate) fn is_uncalled_library(directory: &Path, files: Files<'_>) -> bool {
    let module = files.get::<Module>(directory);
    let has_part_of_root = || {
        module.has_backend()
            || files.file(directory, LOCK_FILE).is_some()
            || Environments::of(&module, files).is_some()
            || Guess::of(&module, files).has_inputs()
    };
    let has_required_variable = module.required_variables().next().is_some();
    if !has_required_variable
        || !is_library(&module, files)
        || has_part_of_root()
        || !is_plain_root(directory, files)
    {
        return false;
    }

    let setters = VariableSetters::of(directory, files);
    let mut required = module.required_variables();
    !required.any(|variable| setters.may_set_from_outside(variable.symbol.name()))
}

/// Returns the required variables that some guessed environment of the root module in a directory lacks.
pub(crate) fn missing_variables(directory: &Path, files: Files<'_>) -> BTreeSet<String> {
    let module = files.get::<Module>(directory);
    if Environments::of(&module, files).is_some() || !is_plain_root(directory, files) {
        return BTreeSet::new();
    }

    let guess = Guess::of(&module, files);
    let mut environments: Vec<_> = guess.selected.iter().map(Some).collect();
    if environments.is_empty() {
        environments.push(None);
    }

    let missing =
        environments.into_iter().flat_map(|own| guess.missing_variables(own, &module, files));
    missing.map(str::to_owned).collect()
}

/// Returns the environments of the root module, the Terragrunt unit or the stack in a directory. Others have none.
pub(crate) fn environments_in(directory: &Path, files: Files<'_>) -> Vec<EnvironmentSummary> {
    let mut all = Vec::new();
    if is_plain_root(directory, files) {
        let module = files.get::<Module>(directory);
        let guess = Environments::of(&module, files).is_none().then(|| Guess::of(&module, files));

        for run in Run::of_root(&files.get(directory), files) {
            let own_file = run.scenario.as_ref().ok().and_then(|run| run.environment.clone());
            let mut summary = EnvironmentSummary::of(run, directory, files);
            if let Some(guess) = &guess {
                summary.add_variables(own_file.as_deref(), guess, &module, files);
            }
            all.push(summary);
        }
    }

    let unit = orchestrator(files).deployment_in(directory, files);
    if orchestrator(files).plans(directory, files) {
        let module = unit.modules.first().unwrap_or(&unit.directory);
        all.push(EnvironmentSummary::of(
            Run::of_unit(&unit, Purpose::Mistakes, files),
            module,
            files,
        ));
    }
    all
}

impl EnvironmentSummary {
    /// Checks whether its file may only be a layer on top of the file of `other`, which has what it lacks.
    pub(super) fn may_be_layer_of(&self, other: &Self) -> bool {
        !self.own_variables.is_empty()
            && self.own_variables.is_disjoint(&other.own_variables)
            && self.missing_variables.iter().any(|name| other.own_variables.contains(name))
    }

    /// Records which variables a guessed environment sets in its `own_file`, and which ones it lacks.
    fn add_variables(
        &mut self,
        own_file: Option<&Path>,
        guess: &Guess,
        module: &Module,
        files: Files<'_>,
    ) {
        let own = guess.selected.iter().find(|guessed| Some(&*guessed.path) == own_file);
        let missing = guess.missing_variables(own, module, files);
        self.missing_variables.extend(missing.into_iter().map(str::to_owned));

        for variable in own.iter().flat_map(|own| &own.variables) {
            self.own_variables.insert(module.declarations[*variable].symbol.name().to_owned());
        }
    }

    /// Describes a run of the module in a directory.
    fn of(run: Run, directory: &Path, files: Files<'_>) -> Self {
        let named = Self {
            name: run.environment,
            origin: run.origin,
            files: Vec::new(),
            unknown: Vec::new(),
            skipped: None,
            missing_variables: Vec::new(),
            own_variables: BTreeSet::new(),
        };
        let scenario = match run.scenario {
            Ok(scenario) => scenario,
            Err(reason) => {
                return Self { skipped: Some(SkippedEnvironment::UnknownInputs(reason)), ..named };
            }
        };

        let typing = &files.get::<Typing>(directory);
        let module = &typing.interface.module;
        if is_untyped(module, files) {
            return Self { skipped: Some(SkippedEnvironment::OldTerraform), ..named };
        }

        let sources = Sources::new(module, files);
        let planner = Planner::new(typing, &sources, Purpose::Mistakes, files);
        let mut unknown = Vec::new();
        for variable in module.symbols(SymbolKind::Variable) {
            if let Some(reason) = planner.why_unknown(variable, &scenario) {
                unknown.push(Unknown { name: variable.symbol.name().to_owned(), reason });
            }
        }
        if typing.interface.graph.needs_workspace && scenario.workspace.is_none() {
            unknown.push(Unknown {
                name: "terraform.workspace".into(),
                reason: UnknownInputReason::UndeclaredWorkspace,
            });
        }

        let layers = scenario.layers.iter().filter(|layer| !layer.is_inline());
        let mut paths: Vec<_> =
            layers.map(|layer| files.shown(&layer.path).display().to_string()).collect();
        paths.dedup();
        Self { files: paths, unknown, ..named }
    }
}
