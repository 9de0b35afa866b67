//! The values that the variables of a module get anywhere in the repository, for fixes that must be right for all
//! of them.

use super::EvaluationPurpose;
use super::sources::scenarios_of;
use crate::db::Files;
use crate::id::DeclarationId;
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

/// Returns the inputs in all scenarios of a module, or `None` if some were left out. Searches the repository.
pub(crate) fn known_inputs(typing: &Typing, files: Files<'_>) -> Option<KnownInputs> {
    let scenarios = scenarios_of(typing, EvaluationPurpose::Proof, files);
    if !scenarios.is_complete || scenarios.has_omissions() {
        return None;
    }

    let mut inputs = KnownInputs::default();
    for layer in scenarios.deployed.scenarios.iter().flat_map(|scenario| &scenario.layers) {
        inputs.paths.insert(layer.path.clone());
        for given in layer.values.iter() {
            inputs.values.entry(given.variable).or_default().push(given.value.clone());
        }
    }
    Some(inputs)
}
