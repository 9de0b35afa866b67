//! The values that an editor shows in hovers and hints.

use crate::db::{Derived, Files};
use crate::languages::terraform::evaluation::planning::planner::Planner;
use crate::languages::terraform::evaluation::scenarios::sources::scenarios_of;
use crate::languages::terraform::evaluation::{EvaluationPurpose, ScenarioValues};
use crate::languages::terraform::model::{Module, ModuleSources};
use crate::languages::terraform::typing::Typing;
use crate::semantic::types::Type;
use std::path::Path;

/// The values of all expressions of a module, evaluated with [`EvaluationPurpose::Answer`].
pub(crate) struct AnswerValues(pub(crate) ScenarioValues);

impl Derived for AnswerValues {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        Self(ScenarioValues::new(directory, EvaluationPurpose::Answer, files))
    }
}

/// Returns the name of each scenario that [refines](super#terms) the variable or local value at `address`, with the
/// value in that scenario.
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

    let scenarios = scenarios_of(&typing, EvaluationPurpose::Answer, files);

    let mut values = Vec::new();
    for scenario in scenarios.deployed.scenarios {
        planner.run(&scenario);
        if let Some(value) = planner.refined_value(declaration.id) {
            values.push((scenario.name(files), value.clone()));
        }
    }
    values
}
