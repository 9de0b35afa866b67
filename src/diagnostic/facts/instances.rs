//! The instances and elements that fail, if one diagnostic stands for several of them.
//!
//! ```hcl
//! for_each          = { api = 100, db = 45 }
//! retention_in_days = each.value # One diagnostic, for `api` and `db`.
//! ```
//!
//! A baseline records them, so that it doesn't hide the next wrong entry of the map.

use crate::diagnostic::Diagnostic;
use crate::diagnostic::run_names::RunNames;
use foldhash::HashSet;
use smallvec::SmallVec;
use smol_str::SmolStr;
use std::collections::{BTreeMap, BTreeSet};

/// Stands for the name of a run if an instance fails whatever the inputs are.
pub(crate) const ANY_RUN: &str = "*";

/// What tells an instance or element from its siblings.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) enum InstanceKey {
    /// A key that stays the same when siblings are added, and that messages may show.
    Named(SmolStr),
    /// A number that is only meaningful in this process, like a position. Such failures can only be counted.
    Unnamed(usize),
}

/// The keys of nested instances and elements, starting with the outermost.
pub(crate) type InstancePath = SmallVec<[InstanceKey; 1]>;

/// For each run, the number of failures under each name. Failures without a name are under the empty one.
pub(crate) type InstanceCounts = BTreeMap<String, BTreeMap<String, usize>>;

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct FailingInstance {
    path: InstancePath,
    /// `None` if it fails whatever the inputs are.
    pub(super) runs: Option<RunNames>,
}

impl FailingInstance {
    fn name(&self) -> String {
        let names = self.path.iter().filter_map(|key| match key {
            InstanceKey::Named(name) => Some(name.as_str()),
            InstanceKey::Unnamed(_) => None,
        });
        names.collect::<Vec<_>>().join(".")
    }
}

impl Diagnostic {
    /// Records that its failures are inside the instance at `path`. Call it before the runs are set.
    pub(crate) fn nest_in_instance(&mut self, path: &[InstanceKey]) {
        if path.is_empty() {
            return;
        }

        let instances = &mut self.facts.inputs.instances;
        if instances.is_empty() {
            instances.push(FailingInstance { path: InstancePath::new(), runs: None });
        }
        for instance in instances {
            instance.path.insert_many(0, path.iter().cloned());
        }
    }

    /// Adds the elements that fail. Call it before the runs are set.
    #[must_use]
    pub(crate) fn failing_at(mut self, paths: impl IntoIterator<Item = InstancePath>) -> Self {
        let instances = paths.into_iter().map(|path| FailingInstance { path, runs: None });
        self.facts.inputs.instances.extend(instances);
        self
    }

    /// Adds the failing instances of `repeat`, which is another diagnostic about the same mistake.
    pub(crate) fn add_failing_instances(&mut self, repeat: &Self) {
        // Writing to the facts would allocate them.
        if repeat.has_failing_instances() {
            self.facts.inputs.instances.extend_from_slice(&repeat.facts.inputs.instances);
        }
    }

    pub(crate) fn has_failing_instances(&self) -> bool {
        !self.facts.inputs.instances.is_empty()
    }

    /// Counts its failing instances. One that was found several times in a run counts once.
    pub(crate) fn count_failing_instances(&self) -> InstanceCounts {
        let mut counts = InstanceCounts::new();
        let mut counted = HashSet::default();

        for instances in self.facts.inputs.instances.chunk_by(|a, b| a.runs == b.runs) {
            let runs = instances[0].runs.as_ref().and_then(|runs| RunNames::list([runs]));
            let runs = runs.filter(|names| !names.is_empty());

            for run in runs.unwrap_or_else(|| BTreeSet::from([ANY_RUN.to_owned()])) {
                let counts_in_run = counts.entry(run.clone()).or_default();
                for instance in instances {
                    if counted.insert((run.clone(), &instance.path)) {
                        *counts_in_run.entry(instance.name()).or_default() += 1;
                    }
                }
            }
        }
        counts
    }
}
