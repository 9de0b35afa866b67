//! The *runs* of a module: its scenarios, or sets of inputs, with the names that users know them by. For example,
//! `prod (shop: module.queue)` is the run through the call `module.queue` in the root `shop`, with `prod.tfvars`.
//!
//! Lints merge scenarios with equal inputs. A user who asks for `prod` needs it even if it equals `dev`.

use super::layers::InputLayer;
use super::names::from_repository;
use super::scenario::Scenario;
use super::terragrunt_units::scenario_of_unit;
use super::variable_files::{FileAssociation, ValueReader};
use crate::db::{Derived, Files, parent};
use crate::diagnostic::omission::UnknownRunInputs;
use crate::languages::terraform::deployment::deployed::with_added_files;
use crate::languages::terraform::deployment::{Deployment, UnitValues, orchestrator};
use crate::languages::terraform::environments::declared::DeclaredEnvironments;
use crate::languages::terraform::environments::guess::EnvironmentGuess;
use crate::languages::terraform::environments::origin::EnvironmentOrigin;
use crate::languages::terraform::environments::request::EvalRequest;
use crate::languages::terraform::evaluation::EvaluationPurpose;
use crate::languages::terraform::model::Module;
use crate::languages::terraform::typing::Typing;
use crate::text::PathText;
use std::fmt;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Maximum number of runs of a module.
pub(crate) const MAX_RUNS: usize = crate::languages::terraform::environments::MAX_EVALUATIONS;

/// One way in which a module is run.
#[derive(Clone)]
pub(crate) struct ModuleRun {
    /// The environment of the root module, as `rf environments` lists it.
    pub(crate) environment: String,
    pub(crate) origin: EnvironmentOrigin,
    /// The root module or the unit that leads to the module. A module that is run in its own directory has no caller.
    pub(crate) caller: Option<CallChain>,
    /// The inputs, or the reason why they are not known.
    pub(crate) scenario: Result<Scenario, UnknownRunInputs>,
    /// The values of the Terragrunt unit that runs the module itself.
    pub(crate) unit: Option<Arc<UnitValues>>,
    /// The directory of the module that this unit runs, or of the unit if it has no single local module.
    pub(crate) module_of_unit: Option<PathBuf>,
    /// What the evaluation of its callers has assumed.
    pub(crate) notes: Vec<String>,
}

/// A root module or a unit, with the calls that lead from it to a module. It is shown as `shop: module.queue`.
#[derive(Clone)]
pub(crate) struct CallChain {
    /// The path of the root module or the unit, as it is shown.
    root: String,
    /// The addresses of the calls, starting with the outermost.
    calls: Vec<String>,
}

impl CallChain {
    pub(super) fn starting_at(directory: &Path, files: Files<'_>) -> Self {
        Self { root: files.shown_name(directory), calls: Vec::new() }
    }

    pub(super) fn with_call(&self, address: String) -> Self {
        let mut chain = self.clone();
        chain.calls.push(address);
        chain
    }
}

impl fmt::Display for CallChain {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.calls.is_empty() {
            return f.write_str(&self.root);
        }
        write!(f, "{}: {}", self.root, self.calls.join("."))
    }
}

impl ModuleRun {
    pub(crate) fn new(
        environment: &str,
        origin: EnvironmentOrigin,
        scenario: Result<Scenario, UnknownRunInputs>,
    ) -> Self {
        Self {
            environment: environment.to_owned(),
            origin,
            caller: None,
            scenario,
            unit: None,
            module_of_unit: None,
            notes: Vec::new(),
        }
    }

    /// Returns the environments of a root module. Other modules have none.
    pub(crate) fn of_root(typing: &Typing, files: Files<'_>) -> Vec<Self> {
        Self::of_root_with(&EnvironmentGuess::of(&typing.interface.module, files), typing, files)
    }

    /// Like [`Self::of_root`], with this `guess` for a module that declares no environments.
    pub(crate) fn of_root_with(
        guess: &EnvironmentGuess,
        typing: &Typing,
        files: Files<'_>,
    ) -> Vec<Self> {
        let module = &typing.interface.module;
        let mut reader = ValueReader::new(typing, files);
        let automatic_layers = reader.read_automatic_files(guess);

        if let Some(declared) = reader.declared.clone() {
            return Self::from_declared_environments(&declared, &automatic_layers, &mut reader);
        }
        if !guess.can_run_without_unit(module, files) {
            return Vec::new();
        }

        let mut runs = Vec::new();
        for scenario in reader.read_guessed_scenarios(guess, &automatic_layers) {
            let name = guessed_name(&scenario, &module.directory);
            let scenario = with_flag_inputs(scenario, &mut reader);
            runs.push(Self::new(&name, EnvironmentOrigin::Guessed, Ok(scenario)));
        }
        runs
    }

    /// Returns a run for each declared environment, including the environments whose files are missing.
    fn from_declared_environments(
        declared: &DeclaredEnvironments,
        automatic_layers: &[InputLayer],
        reader: &mut ValueReader<'_>,
    ) -> Vec<Self> {
        let mut runs = Vec::new();
        for environment in &declared.present {
            let scenario = reader.declared_scenario(environment, automatic_layers);
            let scenario = with_flag_inputs(scenario, reader);
            runs.push(Self::new(&environment.name, EnvironmentOrigin::Declared, Ok(scenario)));
        }

        for (name, missing_file) in &declared.absent {
            let path = from_repository(missing_file, reader.files).to_owned();
            let reason = UnknownRunInputs::MissingFile { path };
            runs.push(Self::new(name, EnvironmentOrigin::Declared, Err(reason)));
        }
        runs
    }

    /// Returns the run of the module of a Terragrunt unit.
    pub(crate) fn of_unit(unit: &Deployment, purpose: EvaluationPurpose, files: Files<'_>) -> Self {
        let name = match &unit.instance {
            Some(instance) => instance.labels.as_str().into(),
            None => unit.directory.file_name().unwrap_or_default().to_string_lossy(),
        };
        let directory = match &unit.modules[..] {
            [module] => module,
            _ => unit.home(),
        };
        let run_with = |scenario| Self {
            module_of_unit: Some(directory.to_owned()),
            ..Self::new(&name, EnvironmentOrigin::Terragrunt, scenario)
        };
        let values = match orchestrator(files).values_of(unit, purpose, files) {
            Ok(values) => values,
            Err(reason) => return run_with(Err(reason.into())),
        };

        let typing = deployed_typing(directory, files);
        let mut reader = ValueReader::new(&typing, files);
        let automatic_layers =
            reader.read_automatic_files(&EnvironmentGuess::of(&typing.interface.module, files));

        let scenario = scenario_of_unit(unit, &values, &automatic_layers, &mut reader);
        let scenario = with_flag_inputs(scenario, &mut reader);

        Self { unit: Some(Arc::new(values)), ..run_with(Ok(scenario)) }
    }

    /// Like [`Self::of_unit`], for a user who asks in another directory. The run then names its unit or its stack.
    pub(crate) fn of_other_unit(unit: &Deployment, files: Files<'_>) -> Self {
        let root =
            unit.stack_files().last().map_or(&*unit.directory, |stack_file| parent(stack_file));
        Self {
            caller: Some(CallChain::starting_at(root, files)),
            ..Self::of_unit(unit, EvaluationPurpose::Answer, files)
        }
    }

    /// Checks whether `name` is the name of its environment, or the path of its root module or unit. The environment
    /// of `env/prod/terraform.tfvars` is also selected by its directory.
    pub(crate) fn is_selected_by(&self, name: &str) -> bool {
        let root = self.caller.as_ref().map(|caller| caller.root.as_str());
        let directory = Some(name.trim_end_matches('/'));
        self.environment == name
            || root == directory
            || self.environment.strip_suffix("/terraform") == directory
    }

    /// Returns what its Terragrunt unit has assumed for the symbol at an address.
    pub(crate) fn assumption_about(&self, address: &str) -> Option<String> {
        self.unit.as_ref()?.assumptions.get(address).cloned()
    }

    /// Returns the name for users, such as `prod` or `prod (shop: module.queue)`.
    pub(crate) fn label(&self) -> String {
        match &self.caller {
            Some(caller) => format!("{} ({caller})", self.environment),
            None => self.environment.clone(),
        }
    }
}

/// Returns the name of a guessed environment of the module in `directory`, such as `env/prod` for `env/prod.tfvars`.
fn guessed_name(scenario: &Scenario, directory: &Path) -> String {
    if let Some(path) = &scenario.environment_path
        && let Ok(relative_path) = path.strip_prefix(directory)
    {
        let name = relative_path.to_slash_lossy();
        return name.trim_end_matches(".json").trim_end_matches(".tfvars").to_owned();
    }
    "default".to_owned()
}

/// Adds the flags of `rf eval` to the scenario of a root module.
fn with_flag_inputs(mut scenario: Scenario, reader: &mut ValueReader<'_>) -> Scenario {
    if let Some(EvalRequest { flag_inputs: Some(flags), .. }) = reader.files.option() {
        scenario.layers.extend(reader.read_sources(flags, FileAssociation::AdHoc));
        scenario.workspace = flags.workspace.as_deref().map(Arc::from).or(scenario.workspace);
    }
    scenario
}

/// Returns the types of a module together with the files that Terragrunt generates in it. The declarations of the
/// module itself keep their ids.
pub(crate) fn deployed_typing(directory: &Path, files: Files<'_>) -> Arc<Typing> {
    Arc::clone(&files.get::<DeployedTyping>(directory).typing)
}

/// The cached result of [`deployed_typing`].
struct DeployedTyping {
    typing: Arc<Typing>,
}

impl Derived for DeployedTyping {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let module = files.get::<Module>(directory);
        let deployed_module = match with_added_files(&module, files) {
            Some(extended_module) => Arc::new(extended_module),
            None => module,
        };
        Self { typing: Typing::of(&deployed_module, files) }
    }
}
