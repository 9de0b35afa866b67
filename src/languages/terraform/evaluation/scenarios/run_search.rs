//! Finds all runs of a module, by evaluating the modules that call it.

use super::runs::{CallChain, MAX_RUNS, ModuleRun, deployed_typing};
use crate::db::{Derived, Files};
use crate::id::DeclarationId;
use crate::languages::terraform::deployment::orchestrator;
use crate::languages::terraform::environments::declared::FlagEnvironment;
use crate::languages::terraform::environments::request::EvalRequest;
use crate::languages::terraform::evaluation::evaluated_callers;
use crate::languages::terraform::evaluation::planning::planner::Planner;
use crate::languages::terraform::model::{ModuleSources, SymbolKind};
use crate::languages::terraform::typing::{ModuleInterface, Typing};
use std::path::Path;

/// The runs of a module: as a root module, in Terragrunt units, and in each run of its callers. The search stops
/// after [`MAX_RUNS`] in the selected environment.
pub(crate) struct ModuleRuns {
    pub(crate) runs: Vec<ModuleRun>,
}

impl Derived for ModuleRuns {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let typing = files.get::<Typing>(directory);
        let mut search = Self { runs: ModuleRun::of_root(&typing, files) };

        // The command line replaces all other environments.
        if search.runs.is_empty() || files.option::<FlagEnvironment>().is_none() {
            search.add_units(directory, files);
        }

        for caller in evaluated_callers(&typing.interface.module, files) {
            search.add_calls(&caller, directory, files);
        }
        search
    }
}

impl ModuleRuns {
    /// Adds a run for each Terragrunt unit that runs the module in `directory`.
    fn add_units(&mut self, directory: &Path, files: Files<'_>) {
        for unit in &orchestrator(files).deployments_of(directory, files) {
            if unit.modules.first().is_some_and(|module| module == directory) {
                self.runs.push(ModuleRun::of_other_unit(unit, files));
            }
        }
    }

    /// Adds a run for each instance of each call from the module in `caller` to the module in `child`.
    fn add_calls(&mut self, caller: &Path, child: &Path, files: Files<'_>) {
        let environment =
            files.option::<EvalRequest>().and_then(|request| request.environment.as_ref());
        let is_selected = |run: &ModuleRun| environment.is_none_or(|name| run.is_selected_by(name));

        let typing = deployed_typing(caller, files);
        let sources = ModuleSources::new(&typing.interface.module, files);
        let calls = find_calls(&typing.interface, child);

        for caller_run in &files.get::<Self>(caller).runs {
            if self.runs.iter().filter(|run| is_selected(run)).count() > MAX_RUNS {
                return;
            }

            let chain =
                caller_run.caller.clone().unwrap_or_else(|| CallChain::starting_at(caller, files));
            let unevaluated_run =
                ModuleRun { caller: Some(chain.clone()), unit: None, ..caller_run.clone() };
            let scenario = match &caller_run.scenario {
                Ok(scenario) if is_selected(&unevaluated_run) => scenario,
                // A run that is not selected, or whose inputs are not known, only has to keep its name.
                _ => {
                    self.runs.push(unevaluated_run);
                    continue;
                }
            };

            let mut planner = Planner::for_answer(&calls, &typing, &sources, files);
            planner.run(scenario);
            let notes = planner.describe_assumptions(caller_run, scenario);

            let child_scenarios =
                planner.results.child_scenarios.swap_remove(child).unwrap_or_default();
            for child_scenario in child_scenarios.scenarios {
                let Some(site) = child_scenario.call_site() else { continue };
                self.runs.push(ModuleRun {
                    caller: Some(chain.with_call(site.address())),
                    notes: notes.clone(),
                    ..ModuleRun::new(&caller_run.environment, caller_run.origin, Ok(child_scenario))
                });
            }
        }
    }
}

/// Returns the ids of the `module` blocks in `caller` whose source is `directory`.
fn find_calls(caller: &ModuleInterface, directory: &Path) -> Vec<DeclarationId> {
    caller
        .module
        .symbols(SymbolKind::Module)
        .filter(|call| {
            caller.called_interface(call).is_some_and(|child| child.directory() == directory)
        })
        .map(|call| call.id)
        .collect()
}
