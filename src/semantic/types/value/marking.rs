//! The marks of a value and of its parts.

use super::{CollectionKind, Type};
use crate::semantic::types::{Marks, known_parts};
use crate::syntax::secret_names::is_named_like_secret;

impl Type {
    /// Adds marks to the value, but not to its parts.
    pub(crate) fn marked(mut self, marks: Marks) -> Self {
        self.marks |= marks;
        self
    }

    /// Hides a string, or a list of strings, that is assigned to a name like `password`, so that no message quotes it
    /// where it's used.
    pub(crate) fn assigned_to(self, name: &str) -> Self {
        if self.is_secret_under(name) { self.hidden() } else { self }
    }

    pub(super) fn is_secret_under(&self, name: &str) -> bool {
        is_named_like_secret(name) && self.is_text()
    }

    /// Checks for a string of which some text is known, or a sequence with such a string.
    fn is_text(&self) -> bool {
        match self.text() {
            Some(text) => known_parts(text).any(|part| !part.is_empty()),
            None => !self.is_keyed() && self.parts().any(Self::is_text),
        }
    }

    /// Returns the value with [`Marks::HIDDEN`] on all its known parts.
    pub(crate) fn hidden(&self) -> Self {
        if !self.is_present() {
            return self.clone();
        }

        let inner_marks = self.inner_marks | Marks::HIDDEN.when(self.has_parts());
        Self { inner_marks, ..self.map_parts(Self::hidden) }.marked(Marks::HIDDEN)
    }

    /// Like [`Self::hidden`], but the names of attributes stay visible, so that typos can be corrected.
    pub(crate) fn hidden_except_names(&self) -> Self {
        // The elements of a set are its keys.
        if !self.is_present() || !self.has_parts() || self.kind() == Some(CollectionKind::Set) {
            return self.hidden();
        }

        Self {
            inner_marks: self.inner_marks | Marks::HIDDEN,
            ..self.map_parts(Self::hidden_except_names)
        }
    }

    /// Removes marks from the value, but not from its parts.
    pub(crate) fn unmarked(mut self, marks: Marks) -> Self {
        self.marks = self.marks.difference(marks);
        self
    }

    /// Returns the marks of the value as a whole.
    pub(crate) const fn marks(&self) -> Marks {
        self.marks
    }

    /// Returns the marks of the value and of all its parts.
    pub(crate) fn all_marks(&self) -> Marks {
        self.marks | self.inner_marks
    }

    fn has_parts(&self) -> bool {
        self.parts().next().is_some()
    }
}
