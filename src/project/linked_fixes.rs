//! Fixes that change several files. They are applied, undone and written in all of these files, or in none.

use super::Project;
use super::bisection::{Batch, FixId};
use super::file::Purpose;
use super::fix::FixCounts;
use crate::diagnostic::{Diagnostic, RelatedFile};
use crate::edit::{Edit, Safety};
use std::collections::BTreeMap;

/// The parts that such fixes have in one file.
pub(super) struct LinkedEdits {
    /// The index of a file in the unit whose diagnostics have the fixes.
    pub(super) origin: usize,
    pub(super) edits: Vec<Edit>,
    /// A fix counts in each of its files.
    pub(super) counts: FixCounts,
    /// The fixes of the diagnostics in this file.
    pub(super) fixes: Batch,
}

impl Project {
    /// Returns the index of a file, if this run may change it.
    pub(super) fn writable(&self, file: &RelatedFile) -> Option<usize> {
        self.position(&file.path).filter(|at| self.files[*at].purpose == Purpose::Requested)
    }

    /// Adds the fix of a diagnostic in the file with the index `at` to the edits of a round, by the indexes of
    /// their files. Returns `None` if it has to wait for another round.
    pub(super) fn add_linked_fix(
        &self,
        round: &mut BTreeMap<usize, LinkedEdits>,
        at: usize,
        diagnostic: &Diagnostic,
    ) -> Option<()> {
        let id = FixId::of(diagnostic, self.files[at].text()?);
        let mut parts = vec![(at, &diagnostic.fix.as_ref()?.edits)];
        for other in diagnostic.other_fixed_files() {
            parts.push((self.writable(other)?, &other.edits));
        }

        for (file, edits) in &parts {
            if let Some(chosen) = round.get(file)
                && (self.files[chosen.origin].unit() != self.files[at].unit()
                    || touch(&chosen.edits, edits))
            {
                return None;
            }
        }

        for (file, edits) in parts {
            let empty = LinkedEdits {
                origin: at,
                edits: Vec::new(),
                counts: FixCounts::new(),
                fixes: Batch::new(),
            };
            let chosen = round.entry(file).or_insert(empty);
            chosen.edits.extend_from_slice(edits);
            *chosen.counts.entry((diagnostic.lint, Safety::Unsafe)).or_default() += 1;
        }
        round.get_mut(&at)?.fixes.insert((id, at));
        Some(())
    }
}

/// Checks whether any two edits overlap or are adjacent.
fn touch(some: &[Edit], others: &[Edit]) -> bool {
    some.iter().any(|one| {
        others
            .iter()
            .any(|other| one.span.start <= other.span.end && other.span.start <= one.span.end)
    })
}
