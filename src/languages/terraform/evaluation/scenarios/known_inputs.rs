//! The values that the variables of a module get anywhere in the repository, for fixes that must be right for all
//! of them.

use super::sources::scenarios_of;
use crate::db::Files;
use crate::diagnostic::omission::{OmissionReason, UncheckedInputs};
use crate::id::DeclarationId;
use crate::languages::terraform::evaluation::EvaluationPurpose;
use crate::languages::terraform::model::Declaration;
use crate::languages::terraform::typing::Typing;
use crate::semantic::types::Type;
use foldhash::HashMap;
use std::collections::BTreeSet;
use std::path::PathBuf;

/// The values that files, calls and Terragrunt units give to the variables of a module.
#[derive(Default)]
pub(crate) struct KnownInputs {
    values: HashMap<DeclarationId, Vec<Type>>,
    /// The files that the values come from. A variable file that is in no scenario is left out.
    pub(crate) paths: BTreeSet<PathBuf>,
}

impl KnownInputs {
    pub(crate) fn values_for(&self, variable: &Declaration) -> &[Type] {
        self.values.get(&variable.id).map_or(&[], Vec::as_slice)
    }
}

/// Returns the inputs in all scenarios of a module, or why some were left out. Searches the repository.
pub(crate) fn known_inputs(
    typing: &Typing,
    files: Files<'_>,
) -> Result<KnownInputs, OmissionReason> {
    let scenarios = scenarios_of(typing, EvaluationPurpose::Proof, files);
    if let Some(reason) = scenarios.first_omission() {
        return Err(reason);
    }
    if !scenarios.is_complete {
        return Err(UncheckedInputs::TooManyScenarios.into());
    }

    let mut inputs = KnownInputs::default();
    for layer in scenarios.deployed.scenarios.iter().flat_map(|scenario| &scenario.layers) {
        inputs.paths.insert(layer.path.clone());
        for given in layer.values.iter() {
            inputs.values.entry(given.variable).or_default().push(given.value.clone());
        }
    }
    Ok(inputs)
}
