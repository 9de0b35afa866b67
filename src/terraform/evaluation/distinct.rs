//! A list of scenarios in which each set of inputs occurs once.

use super::scenario::Scenario;
use crate::db::Files;
use crate::diagnostic::run_names::RunNames;
use crate::eval::Number;
use crate::types::Type;
use foldhash::HashMap;
use foldhash::fast::FixedState;
use smallvec::SmallVec;
use std::hash::{BuildHasher, Hash, Hasher};

/// Number of levels of a value that are hashed, and of the parts at each level. Inputs can be large, and a hash
/// only has to tell most of them apart.
const HASHED_LEVELS: usize = 3;
const HASHED_PARTS: usize = 8;

#[derive(Default)]
pub(super) struct DistinctScenarios {
    pub(super) all: Vec<Scenario>,
    /// The positions in `all`, by the hashes of the inputs.
    positions: HashMap<u64, SmallVec<[usize; 1]>>,
}

impl DistinctScenarios {
    /// Adds a scenario with new inputs. Returns `false` if it is left out because there are `limit` others.
    ///
    /// Of two with the same inputs, one is kept, so a report does not name the other. It is the first, unless the
    /// second is changed: `--affected` only shows the warnings that name the change.
    /// The kept scenario stands for the runs of both.
    pub(super) fn add(&mut self, new: Scenario, limit: usize, files: Files<'_>) -> bool {
        let positions = self.positions.entry(hash_of_inputs(&new)).or_default();

        if let Some(&at) = positions.iter().find(|at| self.all[**at].has_same_inputs(&new)) {
            let known = &mut self.all[at];
            if let Some(runs) = &new.runs {
                known.runs.get_or_insert_default().include(runs);
            }
            if new.is_changed(files) && !known.is_changed(files) {
                *known = Scenario { runs: known.runs.take(), ..new };
            }
            return true;
        }

        if self.all.len() >= limit {
            return false;
        }
        positions.push(self.all.len());
        self.all.push(Scenario { runs: new.runs.as_ref().map(RunNames::superset), ..new });
        true
    }
}

fn hash_of_inputs(scenario: &Scenario) -> u64 {
    let mut hasher = FixedState::default().build_hasher();
    for given in scenario.layers.iter().flat_map(|layer| layer.given.iter()) {
        hash_value(&given.value, HASHED_LEVELS, &mut hasher);
    }
    hasher.finish()
}

fn hash_value(value: &Type, levels: usize, hasher: &mut impl Hasher) {
    let number = value.as_number().and_then(Number::as_index);
    (value.text(), number, value.as_bool()).hash(hasher);

    for part in value.parts().take(if levels > 1 { HASHED_PARTS } else { 0 }) {
        hash_value(part, levels - 1, hasher);
    }
}
