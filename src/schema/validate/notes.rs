//! The results of a check other than its diagnostics.

use crate::span::Span;

/// What a check has recorded about the values in a document.
#[derive(Default)]
pub(super) struct ValidationNotes {
    /// Spans of sensitive values.
    pub(super) sensitive: Vec<Span>,
    /// Rules that could not be checked in variants, because a value is unknown.
    pub(super) undecided: Vec<UndecidedRules>,
    /// The names of the attributes with a rule besides `type` that could not be applied.
    pub(super) unchecked: Vec<String>,
}

/// The rules for an attribute that could not be checked.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct UndecidedRules {
    /// Span of the name of the attribute.
    pub(super) attribute: Span,
    /// A text that is equal for variants with the same rules. It is only compared, and never shown.
    pub(super) fingerprint: String,
}

/// The lengths of the lists in [`ValidationNotes`] at some time.
#[derive(Clone, Copy)]
pub(super) struct NotesCheckpoint {
    sensitive: usize,
    undecided: usize,
    unchecked: usize,
}

impl ValidationNotes {
    pub(super) fn checkpoint(&self) -> NotesCheckpoint {
        NotesCheckpoint {
            sensitive: self.sensitive.len(),
            undecided: self.undecided.len(),
            unchecked: self.unchecked.len(),
        }
    }

    /// Returns the notes that were added after `checkpoint`, each once. A body that is checked twice adds them twice, so
    /// they would otherwise double with each level.
    pub(super) fn since(&self, checkpoint: NotesCheckpoint) -> Self {
        Self {
            sensitive: distinct(&self.sensitive[checkpoint.sensitive..]),
            undecided: distinct(self.undecided_since(checkpoint)),
            unchecked: distinct(&self.unchecked[checkpoint.unchecked..]),
        }
    }

    pub(super) fn undecided_since(&self, checkpoint: NotesCheckpoint) -> &[UndecidedRules] {
        &self.undecided[checkpoint.undecided..]
    }

    /// Removes the undecided rules that were added after `checkpoint`. Sensitive values stay hidden.
    pub(super) fn forget_undecided_since(&mut self, checkpoint: NotesCheckpoint) {
        self.undecided.truncate(checkpoint.undecided);
        self.forget_unchecked_since(checkpoint);
    }

    pub(super) fn forget_unchecked_since(&mut self, checkpoint: NotesCheckpoint) {
        self.unchecked.truncate(checkpoint.unchecked);
    }

    pub(super) fn extend(&mut self, other: &Self) {
        self.sensitive.extend_from_slice(&other.sensitive);
        self.undecided.extend_from_slice(&other.undecided);
        self.unchecked.extend_from_slice(&other.unchecked);
    }
}

/// Returns the sorted `notes` without repetitions.
pub(super) fn distinct<T: Clone + Ord>(notes: &[T]) -> Vec<T> {
    let mut notes = notes.to_vec();
    notes.sort_unstable();
    notes.dedup();
    notes
}
