//! Finds the fixes that have caused errors, so that the other fixes of their round can still be applied.
//!
//! Errors are only counted for a whole unit. So the fixes of a failed round are tried again in halves, until
//! a single fix fails.

use crate::project::file::FixId;
use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

/// Maximum number of times that the fixes of a scope are halved. After that, all fixes of a failed round are
/// rejected.
const MAX_SPLITS: usize = 64;

/// The identity of a fix in a project.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct FixInFile {
    pub(super) id: FixId,
    /// The index of the file with the diagnostic.
    pub(super) file: usize,
}

/// Fixes that are tried together.
pub(super) type FixBatch = BTreeSet<FixInFile>;

/// The part of a project in which the fixes that cause an error are searched.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum BisectionScope {
    /// All fixes that may have broken other units than their own.
    AcrossUnits,
    /// The fixes in the unit with this path.
    Unit(PathBuf),
}

/// The state of the search for the fixes that cause errors.
#[derive(Default)]
pub(super) struct FixBisection {
    /// The batches that are still to be tried, by their scopes. The last batch is tried first.
    pending: BTreeMap<BisectionScope, Vec<FixBatch>>,
    /// How often the fixes of each scope were halved.
    splits: BTreeMap<BisectionScope, usize>,
}

impl FixBisection {
    /// Takes the next batch of each scope. Returns `None` if all have been tried.
    pub(super) fn next_trial(&mut self) -> Option<FixBatch> {
        let trial: FixBatch = self.pending.values_mut().filter_map(Vec::pop).flatten().collect();
        if trial.is_empty() { None } else { Some(trial) }
    }

    /// Records that a batch has caused errors. Returns the fixes that must not be tried again.
    pub(super) fn record_failure(
        &mut self,
        scope: &BisectionScope,
        mut batch: FixBatch,
    ) -> FixBatch {
        let splits = self.splits.entry(scope.clone()).or_default();
        if batch.len() < 2 || *splits == MAX_SPLITS {
            return batch;
        }
        *splits += 1;

        let middle = batch.iter().nth(batch.len() / 2).cloned().expect("the batch is not empty");
        let second_half = batch.split_off(&middle);
        self.pending.entry(scope.clone()).or_default().extend([second_half, batch]);
        FixBatch::new()
    }
}
