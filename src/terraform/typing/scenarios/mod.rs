//! Scenarios: the sets of inputs that the repository gives a module, and the mistakes that a plan with
//! them would show.
//!
//! Types flow from called modules to their callers, and scenarios the other way. So the [`Typing`] of a
//! module never depends on its scenarios.

mod causes;
mod custom;
mod exposure;
mod focus;
mod instances;
mod places;
mod planner;
mod scenario;
mod sources;
mod value_files;

pub(super) use exposure::Exposure;
pub(super) use focus::Focus;
pub(crate) use sources::evaluated_callers;

use super::Typing;
use super::checker::Finding;
use super::legacy::is_untyped;
use crate::analysis::custom::CustomCheck;
use crate::db::{Derived, Files};
use crate::diagnostic::FileDiagnostic;
use crate::languages::FileType;
use crate::omission::{OmissionKind, Omissions};
use crate::span::Span;
use crate::terraform::model::{Declaration, Module, Sources};
use crate::types::Type;
use custom::CustomRun;
use planner::Planner;
use scenario::Scenario;
use std::path::{Path, PathBuf};
use std::rc::Rc;

/// Maximum number of scenarios of a module, and of instances of a block, that are evaluated.
const MAX_EVALUATIONS: usize = 64;

/// The result of evaluating a module in all its scenarios.
#[derive(Default)]
pub(crate) struct Scenarios {
    /// The mistakes that do not show without a scenario.
    pub(super) findings: Vec<Finding>,
    /// What custom lints report in any of them.
    pub(crate) of_custom_lints: Vec<FileDiagnostic>,
    pub(crate) omissions: Omissions,
    /// The files of values and the Terragrunt units that were evaluated.
    environments: Vec<PathBuf>,
    /// The different scenarios that it gives to local modules.
    calls: Vec<Call>,
    /// For each scenario that is more than the defaults of a root module, and each declaration: whether
    /// it has instances, if that is known.
    presence: Vec<Box<[Option<bool>]>>,
}

/// A scenario for the module in a directory.
struct Call {
    directory: PathBuf,
    scenario: Scenario,
}

impl Derived for Scenarios {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let module = files.get::<Module>(directory);
        let mut result = Self::default();
        // A file that is missing can override anything.
        if !module.is_complete || is_untyped(&module, files) {
            return result;
        }
        let typing = files.get::<Typing>(directory);
        let (scenarios, are_all) = sources::scenarios_of(&typing, files);
        let sources = Sources::new(&module, files);
        let passes = files.engine().passes(&mut module.files.iter().map(|file| &*file.path), files);
        let mut planner = Planner::new(&typing, &sources, files);
        let budget = Rc::clone(planner.budget());
        planner.custom =
            CustomCheck::new(&passes.custom, FileType::TERRAFORM.language.name, || budget)
                .map(|check| CustomRun::new(check, &typing, &sources));
        for scenario in &scenarios {
            planner.run(scenario);
            result.environments.extend(scenario.environment.clone());
            if !scenario.layers.is_empty() {
                result.presence.push(planner.presence().into());
            }
        }
        if typing.is_complete() && (!are_all || planner.budget().is_exhausted()) {
            let reason = "the repository has more inputs for the module than are evaluated";
            result.omissions.add(OmissionKind::Values, reason, None);
        }
        result.of_custom_lints = planner.custom.take().map(|run| run.found).unwrap_or_default();
        (result.findings, result.calls) = planner.finish();
        // No check is going to free a caller that was not asked for.
        if !module.files.iter().any(|file| files.is_requested(&file.path)) {
            module.release(files);
        }
        result
    }
}

impl Scenarios {
    /// Checks whether the repository gives scenarios, and `needed` has instances in all of them in which
    /// `user` may have any.
    pub(crate) fn always_provide(&self, needed: &Declaration, user: &Declaration) -> bool {
        let has =
            |presence: &[Option<bool>], of: &Declaration| presence.get(of.id).copied().flatten();
        let mut all = self.presence.iter();
        !self.presence.is_empty()
            && all.all(|presence| {
                has(presence, needed) == Some(true) || has(presence, user) == Some(false)
            })
    }

    /// Checks whether the module is evaluated with a file of values.
    pub(crate) fn have_values_of(&self, path: &Path) -> bool {
        self.environments.iter().any(|environment| environment == path)
    }

    /// Checks whether a mistake is reported at a place.
    pub(crate) fn fail_at(&self, file: usize, span: Span) -> bool {
        self.findings.iter().any(|finding| finding.overlaps(file, span))
    }
}

/// Returns the value of a variable or a local value in each scenario that knows more of it than its
/// type does, after the name of the scenario.
pub(crate) fn values_in_scenarios(
    directory: &Path,
    address: &str,
    files: Files<'_>,
) -> Vec<(String, Type)> {
    let module = files.get::<Module>(directory);
    let Some(declaration) = module.symbol(address).filter(|_| module.is_complete) else {
        return Vec::new();
    };
    let typing = files.get::<Typing>(directory);
    let (scenarios, _) = sources::scenarios_of(&typing, files);
    let sources = Sources::new(&module, files);
    let mut planner = Planner::new(&typing, &sources, files);
    let value_in = |scenario: &Scenario| {
        planner.run(scenario);
        Some((scenario.name(files), planner.refined_value(declaration.id)?.clone()))
    };
    scenarios.iter().filter_map(value_in).collect()
}
