//! The failing instances and elements that an entry has recorded.
//!
//! ```json
//! "instances":{"prod.tfvars":{"5d1dde99":1,"unnamed":2}}
//! ```
//!
//! In the run `prod.tfvars`, one failure has a name with that hash, and two have no name that could be stored.

use super::key::hash;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::facts::{ANY_RUN, InstanceCounts};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};

/// Takes the place of a hash for the failures without a name.
const UNNAMED: &str = "unnamed";

/// Like [`InstanceCounts`], with a hash for each name.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub(super) struct RecordedInstances(InstanceCounts);

impl RecordedInstances {
    /// Returns the instances of a diagnostic, unless it is about a single failure.
    pub(super) fn of(diagnostic: &Diagnostic) -> Option<Self> {
        let mut runs = diagnostic.count_failing_instances();
        for counts in runs.values_mut() {
            // Two names can have the same hash.
            let mut hashed = BTreeMap::new();
            for (name, count) in &*counts {
                *hashed.entry(stored_name(name)).or_default() += count;
            }
            *counts = hashed;
        }
        (!runs.is_empty()).then_some(Self(runs))
    }

    /// Returns the stored names that have more failures here than in any of the `recorded` instances. The `covered` runs
    /// only repeat other ones.
    pub(super) fn exceeding(
        &self,
        recorded: &[&Self],
        covered: &BTreeSet<&str>,
    ) -> BTreeSet<String> {
        let mut names = BTreeSet::new();
        for (run, counts) in self.0.iter().filter(|(run, _)| !covered.contains(run.as_str())) {
            let comparable: Vec<_> = recorded.iter().flat_map(|it| it.in_run(run)).collect();
            for (name, count) in counts {
                if *count > highest_count(name, &comparable) {
                    names.insert(name.clone());
                }
            }
        }
        names
    }

    /// Forgets the failures that aren't among the `current` ones.
    pub(super) fn shrink_to(&mut self, current: &Self) {
        self.0.retain(|run, counts| {
            let comparable: Vec<_> = current.in_run(run).collect();
            counts.retain(|name, count| {
                *count = highest_count(name, &comparable).min(*count);
                *count > 0
            });
            !counts.is_empty()
        });
    }

    /// Returns the counts that can be compared with those of a `run`. When code starts or stops to read inputs, its
    /// failures move between [`ANY_RUN`] and the real runs.
    fn in_run(&self, run: &str) -> impl Iterator<Item = &BTreeMap<String, usize>> {
        let all_runs = (run == ANY_RUN).then(|| self.0.values());
        all_runs.into_iter().flatten().chain(self.0.get(run)).chain(self.0.get(ANY_RUN))
    }
}

/// Returns the names of a diagnostic's failing instances that are stored as one of the `hashes`.
pub(crate) fn instances_with(hashes: &BTreeSet<String>, diagnostic: &Diagnostic) -> Vec<String> {
    let names = diagnostic.count_failing_instances().into_values().flat_map(BTreeMap::into_keys);
    let names = names.filter(|name| !name.is_empty() && hashes.contains(&hash(name)));
    Vec::from_iter(names.collect::<BTreeSet<_>>())
}

fn stored_name(name: &str) -> String {
    if name.is_empty() { UNNAMED.to_owned() } else { hash(name) }
}

fn highest_count(name: &str, counts: &[&BTreeMap<String, usize>]) -> usize {
    counts.iter().filter_map(|counts| counts.get(name)).copied().max().unwrap_or(0)
}
