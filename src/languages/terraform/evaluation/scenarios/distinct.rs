//! A list of scenarios in which each set of inputs occurs once.

use super::scenario::Scenario;
use crate::db::Files;
use crate::diagnostic::run_names::RunNames;
use crate::semantic::eval::Number;
use crate::semantic::types::Type;
use foldhash::HashMap;
use foldhash::fast::FixedState;
use smallvec::SmallVec;
use std::hash::{BuildHasher, Hash, Hasher};

/// Number of levels of a value that are hashed. Inputs can be large, and a hash only has to tell most of them apart.
const HASHED_LEVELS: usize = 3;

/// Number of parts that are hashed at each level.
const HASHED_PARTS: usize = 8;

/// Scenarios with different inputs, in the order in which they were added.
#[derive(Default)]
pub(crate) struct DistinctScenarios {
    pub(crate) scenarios: Vec<Scenario>,
    /// The positions in `scenarios`, by the hashes of the inputs.
    positions: HashMap<u64, SmallVec<[usize; 1]>>,
}

impl DistinctScenarios {
    /// Adds a scenario, or merges it into the scenario with the same inputs. Returns `false` if it is left out because
    /// there are `limit` others.
    pub(crate) fn add(&mut self, scenario: Scenario, limit: usize, files: Files<'_>) -> bool {
        let positions = self.positions.entry(hash_of_inputs(&scenario)).or_default();

        for &position in positions.iter() {
            let earlier = &mut self.scenarios[position];
            if earlier.has_same_inputs(&scenario) {
                merge(earlier, scenario, files);
                return true;
            }
        }

        if self.scenarios.len() >= limit {
            return false;
        }
        positions.push(self.scenarios.len());

        // Later scenarios are merged into this scenario, which must not change the set that it came with.
        let run_names = scenario.run_names.as_ref().map(RunNames::superset);
        self.scenarios.push(Scenario { run_names, ..scenario });
        true
    }
}

/// Merges two scenarios with the same inputs into one that stands for the runs of both.
///
/// A diagnostic only names the files of the scenario that is kept. The earlier scenario is kept by default. But
/// `--affected` only shows the warnings that name a changed file, so a changed scenario replaces an unchanged scenario.
fn merge(earlier: &mut Scenario, later: Scenario, files: Files<'_>) {
    if let Some(run_names) = &later.run_names {
        earlier.run_names.get_or_insert_default().include(run_names);
    }
    if later.is_changed(files) && !earlier.is_changed(files) {
        *earlier = Scenario { run_names: earlier.run_names.take(), ..later };
    }
}

fn hash_of_inputs(scenario: &Scenario) -> u64 {
    let mut hasher = FixedState::default().build_hasher();
    for given in scenario.given_values() {
        hash_value(&given.value, HASHED_LEVELS, &mut hasher);
    }
    hasher.finish()
}

fn hash_value(value: &Type, levels: usize, hasher: &mut impl Hasher) {
    let number = value.as_number().and_then(Number::as_index);
    (value.text(), number, value.as_bool()).hash(hasher);

    if levels > 1 {
        for part in value.parts().take(HASHED_PARTS) {
            hash_value(part, levels - 1, hasher);
        }
    }
}
