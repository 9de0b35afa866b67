//! Scenarios: the sets of inputs that the repository gives a module, and the mistakes that a plan with
//! them would show.
//!
//! Types flow from child modules to their callers, and scenarios the other way. So the [`Typing`] of a
//! module never depends on its scenarios. The values of outputs come back because the caller evaluates them
//! itself, with the arguments of each call.
//!
//! # Terms
//!
//! - A declaration is *refined* in a scenario if its value is more precise than without one. With
//!   `size = 2` in `prod.tfvars`, `var.size` is `2`, and not just a number.
//! - The *focus* is the parts of a declaration that refer to refined declarations. Only these parts are
//!   evaluated again.
//! - An *environment* is one way to run a root module: a declared one, a `*.tfvars` file or a Terragrunt unit.

mod arguments;
mod assertions;
mod calls;
mod causes;
mod custom;
mod declaration_values;
mod declarations;
mod declared;
pub(super) mod default_tags;
mod defaults;
mod distinct;
mod focus;
mod instances;
mod mocks;
mod outputs;
mod places;
pub(super) mod planner;
pub(crate) mod question;
mod reporting;
pub(crate) mod request;
pub(crate) mod runs;
pub(super) mod scenario;
pub(super) mod sources;
mod test_runs;
mod unit_values;
mod units;
mod unknown_input;
mod unknowns;
pub(super) mod value_files;
mod values;
mod variables;
mod witnesses;

pub(crate) use causes::MistakeCause;
pub(crate) use declaration_values::DeclarationValues;
pub(crate) use declared::add_declared_omissions;
pub(crate) use defaults::failures_with_defaults;
pub(crate) use sources::evaluated_callers;
pub(crate) use unknown_input::UnknownInputReason;
pub(crate) use values::{AnswerValues, CauseSearch, EvaluationPurpose, ScenarioValues};

use super::reporter::ValueFinding;
use super::typing::Typing;
use crate::db::{Derived, Files};
use crate::diagnostic::full::{FullDiagnostic, UnitDiagnostic};
use crate::diagnostic::omission::Omissions;
use crate::id::{DeclarationId, FileId, Id};
use crate::span::Span;
use crate::terraform::model::{Declaration, Module, ModuleSources};
use crate::types::Type;
use calls::CallScenario;
use foldhash::HashMap;
use planner::Planner;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Maximum number of scenarios of a module, and of instances of a block, that are evaluated. It bounds their memory;
/// the budget of steps bounds the time.
pub(crate) const MAX_EVALUATIONS: usize = 2048;

/// The part of the [`ScenarioValues`] of a module that is kept after its check: the mistakes, and the inputs that
/// it gives to other modules.
#[derive(Default)]
pub(crate) struct ScenarioResults {
    /// The mistakes that do not show without a scenario.
    pub(super) findings: Vec<ValueFinding>,
    /// The diagnostics of custom lints in any scenario.
    pub(crate) custom_diagnostics: Vec<UnitDiagnostic>,
    pub(crate) omissions: Omissions,
    /// Whether a file of the module or with its inputs cannot be read, so that `calls` may lack values.
    lacks_inputs: bool,
    /// The [`Typing::read_files`], and the files that only a scenario reads.
    pub(crate) read_files: BTreeSet<(DeclarationId, PathBuf)>,
    checked_files: value_files::CheckedFiles,
    /// The different scenarios that the module gives to its local child modules.
    calls: Vec<CallScenario>,
    /// An entry for each scenario, unless the scenario only consists of the defaults of a root module.
    presence: Vec<InstancePresence>,
}

/// For each declaration by its id, whether it has instances in one scenario, if that is known.
type InstancePresence = Box<[Option<bool>]>;

/// The [`ScenarioResults`] of a module, which outlive its plans.
struct CachedResults(Arc<ScenarioResults>);

impl Derived for CachedResults {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let results = Arc::clone(&files.get::<ScenarioValues>(directory).results);

        // The syntax and the plans of a module are freed after its check. A caller that was not requested
        // is never checked, so free them here.
        let module = files.get::<Module>(directory);
        if !module.files.iter().any(|file| files.is_requested(&file.path)) {
            module.release(files);
        }
        Self(results)
    }
}

impl ScenarioResults {
    /// Evaluates the module in `directory` in all its scenarios, unless the last result still holds.
    pub(crate) fn of(directory: &Path, files: Files<'_>) -> Arc<Self> {
        Arc::clone(&files.get::<CachedResults>(directory).0)
    }

    /// Checks whether every scenario has an instance of `needed`, or certainly no instance of `user`. Returns
    /// `false` if the repository gives the module no inputs.
    pub(crate) fn has_instance_when_needed(
        &self,
        needed: &Declaration,
        user: &Declaration,
    ) -> bool {
        if self.presence.is_empty() {
            return false;
        }

        self.presence.iter().all(|presence| {
            // A declaration that Terragrunt adds is not in the list.
            let has_instances =
                |block: &Declaration| presence.get(block.id.index()).copied().flatten();
            has_instances(needed) == Some(true) || has_instances(user) == Some(false)
        })
    }

    /// Returns the mistakes in a variable file in another directory, if it is checked against the module.
    pub(crate) fn mistakes_in(&self, path: &Path) -> Option<&[FullDiagnostic]> {
        self.checked_files.get(path).map(Vec::as_slice)
    }

    /// Checks whether any variable file in another directory is checked against the module.
    pub(crate) fn has_other_files(&self) -> bool {
        !self.checked_files.is_empty()
    }

    /// Checks whether a mistake is reported at a place.
    pub(crate) fn has_mistake_at(&self, file: FileId, span: Span) -> bool {
        self.findings.iter().any(|finding| finding.overlaps(file, span))
    }
}

/// Returns the values of the variable or local value at `address`, for the editor. There is one for each
/// scenario in which it is refined, with the name of that scenario.
pub(crate) fn values_in_scenarios(
    directory: &Path,
    address: &str,
    files: Files<'_>,
) -> Vec<(String, Type)> {
    let module = files.get::<Module>(directory);
    if module.is_excerpt {
        return Vec::new();
    }
    let Some(declaration) = module.symbol(address) else { return Vec::new() };

    let typing = files.get::<Typing>(directory);
    let sources = ModuleSources::new(&module, files);
    let mut planner = Planner::for_answer(&[declaration.id], &typing, &sources, files);

    let mut values = Vec::new();
    for scenario in
        sources::scenarios_of(&typing, EvaluationPurpose::Answer, files).deployed.scenarios
    {
        planner.run(&scenario);
        if let Some(value) = planner.refined_value(declaration.id) {
            values.push((scenario.name(files), value.clone()));
        }
    }
    values
}

/// The values that files, calls and Terragrunt units give to the variables of a module.
#[derive(Default)]
pub(crate) struct KnownInputs {
    values: HashMap<DeclarationId, Vec<Type>>,
    /// The files that the values come from. A variable file that is in no scenario is not among them.
    pub(crate) paths: BTreeSet<PathBuf>,
}

impl KnownInputs {
    pub(crate) fn values_for(&self, variable: &Declaration) -> &[Type] {
        self.values.get(&variable.id).map_or(&[], Vec::as_slice)
    }
}

/// Returns the inputs in all scenarios of a module, or `None` if some were left out. Searches the repository.
pub(crate) fn known_inputs(typing: &Typing, files: Files<'_>) -> Option<KnownInputs> {
    let scenarios = sources::scenarios_of(typing, EvaluationPurpose::Proof, files);
    if !scenarios.is_complete || scenarios.has_omissions() {
        return None;
    }

    let mut inputs = KnownInputs::default();
    for layer in scenarios.deployed.scenarios.iter().flat_map(|scenario| &scenario.layers) {
        inputs.paths.insert(layer.path.clone());
        for given in layer.given.iter() {
            inputs.values.entry(given.variable).or_default().push(given.value.clone());
        }
    }
    Some(inputs)
}
