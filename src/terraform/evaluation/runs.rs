//! The scenarios of a module with the names that users know them by.
//!
//! Lints merge scenarios with equal inputs. A user who asks for `prod` needs it even if it equals `dev`.

use super::planner::Planner;
use super::scenario::{Scenario, quoted_path};
use super::sources::{evaluated_callers, scenario_of_unit};
use super::value_files::ValueReader;
use crate::db::{Derived, Files};
use crate::path::is_same_path;
use crate::terraform::deployed::with_added_files;
use crate::terraform::deployment::{Deployment, orchestrator};
use crate::terraform::environments::declared::Flags;
use crate::terraform::environments::guess::Guess;
use crate::terraform::model::{Module, Sources};
use crate::terraform::typing::Typing;
use std::path::Path;
use std::sync::Arc;

/// Maximum number of runs of a module.
pub(crate) const MAX_RUNS: usize = 256;

/// One way in which a module is run.
#[derive(Clone)]
pub(crate) struct Run {
    /// The environment of the root module, as `rf environments` lists it.
    pub(crate) environment: String,
    /// `declared`, `guessed` or `terragrunt`.
    pub(crate) origin: &'static str,
    /// The root module or the unit with the calls that lead to the module, such as `shop: module.queue`.
    pub(crate) caller: Option<String>,
    /// The inputs, or the reason why they are not known.
    pub(crate) scenario: Result<Scenario, String>,
}

impl Run {
    pub(super) fn new(
        environment: &str,
        origin: &'static str,
        scenario: Result<Scenario, String>,
    ) -> Self {
        Self { environment: environment.to_owned(), origin, caller: None, scenario }
    }

    /// Returns the environments of a root module. Other modules have none.
    pub(crate) fn of_root(typing: &Typing, files: Files<'_>) -> Vec<Self> {
        let module = &typing.interface.module;
        let directory = &module.directory;
        let guess = Guess::of(module, files);
        let mut reader = ValueReader::new(typing, files);
        let automatic = reader.read_automatic(&guess);

        let mut all = Vec::new();
        if let Some(declared) = reader.declared.clone() {
            for environment in &declared.present {
                let scenario = reader.declared_scenario(environment, &automatic);
                all.push(Self::new(&environment.name, "declared", Ok(scenario)));
            }
            for (name, missing) in &declared.absent {
                let reason = format!("{} is missing", quoted_path(missing, files));
                all.push(Self::new(name, "declared", Err(reason)));
            }
            return all;
        }

        if guess.is_plain_root(module, files) {
            for scenario in reader.scenarios(&guess, &automatic) {
                let file = scenario
                    .environment
                    .as_deref()
                    .and_then(|path| path.strip_prefix(directory).ok());
                let name = file.map_or("default".into(), Path::to_string_lossy).into_owned();
                let name = name.trim_end_matches(".json").trim_end_matches(".tfvars");
                all.push(Self::new(name, "guessed", Ok(scenario)));
            }
        }
        all
    }

    /// Returns the run of the module of a Terragrunt unit.
    pub(crate) fn of_unit(unit: &Deployment, files: Files<'_>) -> Self {
        let scenario = || {
            unit.configs.first().ok_or("it is a stack, whose units are generated")?;
            let module =
                unit.modules.first().ok_or("it runs no known module of this repository")?;
            let inputs = orchestrator(files).inputs_of(unit, files)?;

            let typing = Arc::clone(&files.get::<DeployedTyping>(module).0);
            let mut reader = ValueReader::new(&typing, files);
            let automatic = reader.read_automatic(&Guess::of(&typing.interface.module, files));
            Ok(scenario_of_unit(&inputs, &automatic, &reader))
        };
        Self::new(
            &unit.directory.file_name().unwrap_or_default().to_string_lossy(),
            "terragrunt",
            scenario(),
        )
    }

    /// Checks whether `name` is that of its environment, or the path of its root module or unit.
    pub(crate) fn is_selected_by(&self, name: &str) -> bool {
        let root = self.caller.as_deref().and_then(|caller| caller.split(": ").next());
        self.environment == name || root == Some(name.trim_end_matches('/'))
    }

    /// Returns the environment with the caller.
    pub(crate) fn label(&self) -> String {
        match &self.caller {
            Some(caller) => format!("{} ({caller})", self.environment),
            None => self.environment.clone(),
        }
    }
}

/// The types of a module with the files that Terragrunt generates in it. Its own declarations keep their ids.
pub(super) struct DeployedTyping(pub(super) Arc<Typing>);

impl Derived for DeployedTyping {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let own = files.get::<Module>(directory);
        Self(Typing::of(&with_added_files(&own, files).map_or(own, Arc::new), files))
    }
}

/// The runs of a module: as a root module, in Terragrunt units, and in each run of its callers. If there are more
/// than [`MAX_RUNS`], the list has one beyond the limit.
pub(crate) struct Runs(pub(crate) Vec<Run>);

impl Derived for Runs {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let typing = files.get::<Typing>(directory);
        let mut runs = Run::of_root(&typing, files);

        // The command line replaces all other environments.
        if runs.is_empty() || files.option::<Flags>().is_none() {
            let units = orchestrator(files).deployments_of(directory, files);
            for unit in units
                .iter()
                .filter(|unit| unit.modules.first().is_some_and(|module| module == directory))
            {
                runs.push(Run {
                    caller: Some(files.shown_directory(&unit.directory).display().to_string()),
                    ..Run::of_unit(unit, files)
                });
            }
        }

        for caller in evaluated_callers(&typing.interface.module, files) {
            add_calls(&caller, directory, &mut runs, files);
        }
        runs.truncate(MAX_RUNS + 1);
        Self(runs)
    }
}

/// Adds a run for each instance of each call from `caller` to `module`.
fn add_calls(caller: &Path, module: &Path, runs: &mut Vec<Run>, files: Files<'_>) {
    let typing = files.get::<Typing>(caller);
    let sources = Sources::new(&typing.interface.module, files);

    for outer in &files.get::<Runs>(caller).0 {
        if runs.len() > MAX_RUNS {
            return;
        }

        let path = outer
            .caller
            .clone()
            .unwrap_or_else(|| files.shown_directory(caller).display().to_string());
        let Ok(scenario) = &outer.scenario else {
            runs.push(Run { caller: Some(path), ..outer.clone() });
            continue;
        };

        let separator = if scenario.callers.is_empty() { ": " } else { "." };
        for call in Planner::after(scenario, &typing, &sources, files).calls {
            if is_same_path(&call.directory, module)
                && let Some(site) = call.scenario.call_site()
            {
                let caller = Some(format!("{path}{separator}{}", site.address()));
                runs.push(Run {
                    caller,
                    ..Run::new(&outer.environment, outer.origin, Ok(call.scenario))
                });
            }
        }
    }
}
