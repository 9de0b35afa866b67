//! The scenarios of a module with the names that users know them by.
//!
//! Lints merge scenarios with equal inputs. A user who asks for `prod` needs it even if it equals `dev`.

use super::EvaluationPurpose;
use super::planner::Planner;
use super::request::EvalRequest;
use super::scenario::{InputLayer, Scenario, from_repository};
use super::sources::evaluated_callers;
use super::units::scenario_of_unit;
use super::value_files::{FileAssociation, ValueReader};
use crate::db::{Derived, Files};
use crate::diagnostic::omission::UnknownRunInputs;
use crate::terraform::deployed::with_added_files;
use crate::terraform::deployment::{Deployment, UnitValues, orchestrator};
use crate::terraform::environments::declared::{DeclaredEnvironments, FlagEnvironment};
use crate::terraform::environments::guess::EnvironmentGuess;
use crate::terraform::environments::origin::EnvironmentOrigin;
use crate::terraform::model::{Declaration, Module, ModuleSources, SymbolKind};
use crate::terraform::typing::Typing;
use std::fmt;
use std::path::Path;
use std::sync::Arc;

/// Maximum number of runs of a module.
pub(crate) const MAX_RUNS: usize = super::MAX_EVALUATIONS;

/// One way in which a module is run.
#[derive(Clone)]
pub(crate) struct ModuleRun {
    /// The environment of the root module, as `rf environments` lists it.
    pub(crate) environment: String,
    pub(crate) origin: EnvironmentOrigin,
    /// `None` if the module or the unit is run in its own directory.
    pub(crate) caller: Option<CallChain>,
    /// The inputs, or the reason why they are not known.
    pub(crate) scenario: Result<Scenario, UnknownRunInputs>,
    /// The values of the Terragrunt unit that runs the module itself.
    pub(super) unit: Option<Arc<UnitValues>>,
    /// What the evaluation of its callers has assumed.
    pub(super) notes: Vec<String>,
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
    fn starting_at(directory: &Path, files: Files<'_>) -> Self {
        Self { root: files.shown_name(directory), calls: Vec::new() }
    }

    fn with_call(&self, address: String) -> Self {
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
    pub(super) fn new(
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
            notes: Vec::new(),
        }
    }

    /// Returns the environments of a root module. Other modules have none.
    pub(crate) fn of_root(typing: &Typing, files: Files<'_>) -> Vec<Self> {
        let module = &typing.interface.module;
        let guess = EnvironmentGuess::of(module, files);
        let mut reader = ValueReader::new(typing, files);
        let automatic = reader.read_automatic(&guess);

        if let Some(declared) = reader.declared.clone() {
            return Self::of_declared(&declared, &automatic, &mut reader);
        }
        if !guess.is_plain_root(module, files) {
            return Vec::new();
        }

        let mut runs = Vec::new();
        for scenario in reader.scenarios(&guess, &automatic) {
            let name = guessed_name(&scenario, &module.directory);
            let scenario = with_added_inputs(scenario, &mut reader);
            runs.push(Self::new(&name, EnvironmentOrigin::Guessed, Ok(scenario)));
        }
        runs
    }

    fn of_declared(
        declared: &DeclaredEnvironments,
        automatic: &[InputLayer],
        reader: &mut ValueReader<'_>,
    ) -> Vec<Self> {
        let mut runs = Vec::new();
        for environment in &declared.present {
            let scenario = reader.declared_scenario(environment, automatic);
            let scenario = with_added_inputs(scenario, reader);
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
        let name = unit.directory.file_name().unwrap_or_default().to_string_lossy();
        let values = match orchestrator(files).values_of(unit, purpose, files) {
            Ok(values) => values,
            Err(reason) => {
                return Self::new(&name, EnvironmentOrigin::Terragrunt, Err(reason.into()));
            }
        };

        let directory = unit.modules.first().unwrap_or(&unit.directory);
        let typing = Arc::clone(&files.get::<DeployedTyping>(directory).0);
        let mut reader = ValueReader::new(&typing, files);
        let automatic =
            reader.read_automatic(&EnvironmentGuess::of(&typing.interface.module, files));

        let scenario = Scenario {
            environment: unit.configs.first().cloned(),
            ..scenario_of_unit(&values, &automatic, &mut reader)
        };
        let scenario = with_added_inputs(scenario, &mut reader);

        Self {
            unit: Some(Arc::new(values)),
            ..Self::new(&name, EnvironmentOrigin::Terragrunt, Ok(scenario))
        }
    }

    /// Checks whether `name` is the name of its environment, or the path of its root module or unit.
    pub(crate) fn is_selected_by(&self, name: &str) -> bool {
        let root = self.caller.as_ref().map(|caller| caller.root.as_str());
        self.environment == name || root == Some(name.trim_end_matches('/'))
    }

    /// Returns what its Terragrunt unit has assumed for the symbol at an address.
    pub(super) fn assumption_about(&self, address: &str) -> Option<String> {
        self.unit.as_ref()?.assumptions.get(address).cloned()
    }

    /// Returns the environment with the caller.
    pub(crate) fn label(&self) -> String {
        match &self.caller {
            Some(caller) => format!("{} ({caller})", self.environment),
            None => self.environment.clone(),
        }
    }
}

/// Returns the name of a guessed environment of the module in `directory`, such as `env/prod` for `env/prod.tfvars`.
fn guessed_name(scenario: &Scenario, directory: &Path) -> String {
    if let Some(path) = &scenario.environment
        && let Ok(relative_path) = path.strip_prefix(directory)
    {
        let name = relative_path.to_string_lossy();
        return name.trim_end_matches(".json").trim_end_matches(".tfvars").to_owned();
    }
    "default".to_owned()
}

/// Adds the flags of `rf eval` to the scenario of a root module.
fn with_added_inputs(mut scenario: Scenario, reader: &mut ValueReader<'_>) -> Scenario {
    if let Some(EvalRequest { added: Some(added), .. }) = reader.files.option() {
        scenario.layers.extend(reader.read_sources(added, FileAssociation::AdHoc));
        scenario.workspace = added.workspace.as_deref().map(Arc::from).or(scenario.workspace);
    }
    scenario
}

/// The types of a module with the files that Terragrunt generates in it. Its own declarations keep their ids.
pub(super) struct DeployedTyping(pub(super) Arc<Typing>);

impl Derived for DeployedTyping {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let module = files.get::<Module>(directory);
        let deployed = match with_added_files(&module, files) {
            Some(extended) => Arc::new(extended),
            None => module,
        };
        Self(Typing::of(&deployed, files))
    }
}

/// The runs of a module: as a root module, in Terragrunt units, and in each run of its callers. The search stops
/// after [`MAX_RUNS`] in the selected environment.
pub(crate) struct ModuleRuns(pub(crate) Vec<ModuleRun>);

impl Derived for ModuleRuns {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let typing = files.get::<Typing>(directory);
        let mut runs = ModuleRun::of_root(&typing, files);

        // The command line replaces all other environments.
        if runs.is_empty() || files.option::<FlagEnvironment>().is_none() {
            for unit in &orchestrator(files).deployments_of(directory, files) {
                if unit.modules.first().is_some_and(|module| module == directory) {
                    runs.push(ModuleRun {
                        caller: Some(CallChain::starting_at(&unit.directory, files)),
                        ..ModuleRun::of_unit(unit, EvaluationPurpose::Answer, files)
                    });
                }
            }
        }

        for caller in evaluated_callers(&typing.interface.module, files) {
            add_calls(&caller, directory, &mut runs, files);
        }
        Self(runs)
    }
}

/// Adds a run for each instance of each call from `caller` to `module`.
fn add_calls(caller: &Path, module: &Path, runs: &mut Vec<ModuleRun>, files: Files<'_>) {
    let selected = files.option::<EvalRequest>().and_then(|request| request.environment.as_ref());
    let is_selected = |run: &ModuleRun| selected.is_none_or(|name| run.is_selected_by(name));

    let typing = Arc::clone(&files.get::<DeployedTyping>(caller).0);
    let sources = ModuleSources::new(&typing.interface.module, files);

    let is_to_module = |call: &&Declaration| {
        typing.interface.called(call).is_some_and(|called| called.directory() == module)
    };
    let calls: Vec<_> = sources
        .module
        .symbols(SymbolKind::Module)
        .filter(is_to_module)
        .map(|call| call.id)
        .collect();

    for outer in &files.get::<ModuleRuns>(caller).0 {
        if runs.iter().filter(|run| is_selected(run)).count() > MAX_RUNS {
            return;
        }

        let chain = outer.caller.clone().unwrap_or_else(|| CallChain::starting_at(caller, files));
        let unevaluated = ModuleRun { caller: Some(chain.clone()), unit: None, ..outer.clone() };
        let scenario = match &outer.scenario {
            Ok(scenario) if is_selected(&unevaluated) => scenario,
            // A run that is not selected, or whose inputs are not known, only has to keep its name.
            _ => {
                runs.push(unevaluated);
                continue;
            }
        };

        let mut planner = Planner::for_answer(&calls, &typing, &sources, files);
        planner.run(scenario);
        let notes = planner.assumptions(outer, scenario);

        for child_scenario in planner.calls.swap_remove(module).unwrap_or_default().scenarios {
            let Some(site) = child_scenario.call_site() else { continue };
            runs.push(ModuleRun {
                caller: Some(chain.with_call(site.address())),
                notes: notes.clone(),
                ..ModuleRun::new(&outer.environment, outer.origin, Ok(child_scenario))
            });
        }
    }
}
