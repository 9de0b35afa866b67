//! Groups the files to check by their units, such as Terraform modules, and orders the groups.

use crate::languages::interface::Analyzer;
use foldhash::HashMap;
use std::any::Any;
use std::path::PathBuf;
use std::sync::atomic::{AtomicUsize, Ordering};

/// A unit, which is identified by its path and its analyzer. A directory can have units of several languages.
pub(super) struct UnitToCheck {
    pub(super) analyzer: &'static dyn Analyzer,
    pub(super) path: PathBuf,
}

/// The files of one unit that have to be checked.
pub(super) struct UnitBatch {
    pub(super) unit: UnitToCheck,
    /// The indexes of the files.
    pub(super) files: Vec<usize>,
    /// The positions of the batches that the check of this batch reads, such as those of called modules.
    pub(super) prerequisites: Vec<usize>,
    /// The number of unfinished checks that need the syntax of this batch, including its own check.
    pending_readers: AtomicUsize,
}

impl UnitBatch {
    const fn new(unit: UnitToCheck) -> Self {
        Self {
            unit,
            files: Vec::new(),
            prerequisites: Vec::new(),
            pending_readers: AtomicUsize::new(1),
        }
    }

    /// Records that a check no longer needs the syntax of this batch. Returns the number of checks that still do.
    pub(super) fn remove_reader(&self) -> usize {
        self.pending_readers.fetch_sub(1, Ordering::Relaxed) - 1
    }

    /// Checks whether another batch reads this batch. The answer is only valid before the checks start.
    fn is_prerequisite(&self) -> bool {
        self.pending_readers.load(Ordering::Relaxed) > 1
    }
}

/// Returns a batch for each unit, given the index and the unit of each file.
pub(super) fn group_by_unit(files: Vec<(usize, UnitToCheck)>) -> Vec<UnitBatch> {
    let mut batches = Vec::new();
    let mut positions = HashMap::default();
    for (file, unit) in files {
        let key = (Any::type_id(unit.analyzer), unit.path.clone().into_os_string());
        let position = *positions.entry(key).or_insert(batches.len());
        if position == batches.len() {
            batches.push(UnitBatch::new(unit));
        }
        batches[position].files.push(file);
    }
    batches
}

/// Sets the prerequisites of each batch, and counts the batch among their readers.
pub(super) fn set_prerequisites(batches: &mut [UnitBatch], by_batch: Vec<Vec<usize>>) {
    for (position, prerequisites) in by_batch.into_iter().enumerate() {
        for &prerequisite in &prerequisites {
            *batches[prerequisite].pending_readers.get_mut() += 1;
        }
        batches[position].prerequisites = prerequisites;
    }
}

/// Orders the batches so that each comes after its prerequisites, unless they form a cycle. A prerequisite
/// is placed close to its first reader, so that its syntax can be freed soon.
pub(super) fn in_dependency_order(batches: &[UnitBatch]) -> Vec<&UnitBatch> {
    // Starting at the batches that no other batch needs keeps prerequisites next to their readers.
    let mut starts: Vec<usize> = (0..batches.len()).collect();
    starts.sort_by_key(|position| batches[*position].is_prerequisite());

    let mut is_visited = vec![false; batches.len()];
    let mut ordered = Vec::with_capacity(batches.len());

    // A depth-first search. The stack has each open batch with its remaining prerequisites.
    let mut stack = Vec::new();
    for start in starts {
        if is_visited[start] {
            continue;
        }
        is_visited[start] = true;
        stack.push((&batches[start], batches[start].prerequisites.iter()));

        while let Some((batch, prerequisites)) = stack.last_mut() {
            if let Some(&next) = prerequisites.find(|position| !is_visited[**position]) {
                is_visited[next] = true;
                stack.push((&batches[next], batches[next].prerequisites.iter()));
            } else {
                ordered.push(*batch);
                stack.pop();
            }
        }
    }
    ordered
}
