//! Finds the fixes that have caused errors, so that the others of their round can still be applied.
//!
//! Errors are only counted for a whole unit. So the fixes of a failed round are tried again in halves, until
//! a single one fails.

use crate::diagnostic::Diagnostic;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

/// Maximum number of times that the fixes of a unit are halved. After that, all fixes of a failed round are
/// rejected.
const MAX_SPLITS: usize = 64;

/// Identifies a fix in a file, also after other fixes have moved it.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct FixId {
    pub(super) lint: &'static str,
    message: String,
    /// The first line of the diagnostic, without the spaces that formatting can change.
    line: String,
}

impl FixId {
    pub(crate) fn of(diagnostic: &Diagnostic, text: &str) -> Self {
        /// A file can be one very long line.
        const MAX_CONTEXT: usize = 80;

        let (before, after) = text.split_at(diagnostic.span.start as usize);
        let sides: [&mut dyn Iterator<Item = char>; 2] =
            [&mut before.chars().rev(), &mut after.chars()];
        let line = sides.into_iter().flat_map(|side| {
            side.take_while(|c| *c != '\n').filter(|c| *c != ' ').take(MAX_CONTEXT)
        });
        Self { lint: diagnostic.lint, message: diagnostic.message.clone(), line: line.collect() }
    }
}

/// Fixes of one unit, each with the index of its file.
pub(super) type Batch = BTreeSet<(FixId, usize)>;

/// The batches that are still to be tried, by their units.
#[derive(Default)]
pub(super) struct Bisection {
    pending: BTreeMap<PathBuf, Vec<Batch>>,
    splits: BTreeMap<PathBuf, usize>,
}

impl Bisection {
    /// Takes the next batch of each unit. Returns `None` if all have been tried.
    pub(super) fn next_round(&mut self) -> Option<Batch> {
        let round: Batch = self.pending.values_mut().filter_map(Vec::pop).flatten().collect();
        (!round.is_empty()).then_some(round)
    }

    /// Records that a batch has caused errors. Returns the fixes that must not be tried again.
    pub(super) fn fail(&mut self, unit: &Path, mut batch: Batch) -> Batch {
        let splits = self.splits.entry(unit.to_owned()).or_default();
        if batch.len() < 2 || *splits == MAX_SPLITS {
            return batch;
        }
        *splits += 1;

        let middle = batch.iter().nth(batch.len() / 2).cloned().expect("the batch is not empty");
        let second_half = batch.split_off(&middle);
        self.pending.entry(unit.to_owned()).or_default().extend([second_half, batch]);
        Batch::new()
    }
}
