//! The marks of a value and of its parts.

use super::{CollectionKind, ObjectField, Type};
use crate::semantic::types::{Marks, known_parts};
use crate::syntax::secret_names::{
    describes_secret, is_name_of_pair, is_named_like_secret, is_value_of_pair, locates_secret,
};
use std::collections::BTreeSet;

impl Type {
    /// Adds marks to the value, but not to its parts.
    pub(crate) fn marked(mut self, marks: Marks) -> Self {
        self.marks |= marks;
        self
    }

    /// Hides the strings in a value that is assigned to a name like `password`, so that no message quotes them where
    /// they're used.
    pub(crate) fn assigned_to(self, name: &str) -> Self {
        if is_named_like_secret(name) { self.with_hidden_strings() } else { self }
    }

    /// Hides the strings among the `fields` of an object that their names show to be secret.
    pub(super) fn hide_named_secrets(fields: &mut [ObjectField]) {
        // { name = "DB_PASSWORD", value = "…" }
        let names_secret = |field: &ObjectField| {
            is_name_of_pair(&field.name) && field.value.text().is_some_and(is_named_like_secret)
        };

        for index in 0..fields.len() {
            let name = &fields[index].name;
            if is_named_like_secret(name)
                || (is_value_of_pair(name) && fields.iter().any(names_secret))
            {
                fields[index].value = fields[index].value.with_hidden_strings();
            }
        }
    }

    /// Hides the known text in the value, apart from keys and from attributes that only describe or locate the secret.
    fn with_hidden_strings(&self) -> Self {
        if !self.has_text() {
            return self.clone();
        }
        if !self.is_keyed() && !self.parts().any(Self::is_keyed) {
            return self.hidden();
        }

        let is_location = self.names().into_iter().any(locates_secret);
        let is_harmless =
            |name: &str| if is_location { !is_value_of_pair(name) } else { describes_secret(name) };

        let changed = self.map_named_parts(|name, part| {
            if name.is_some_and(is_harmless) { part.clone() } else { part.with_hidden_strings() }
        });
        Self { inner_marks: self.inner_marks | Marks::HIDDEN, ..changed }
    }

    /// Checks for a string of which some text is known, or a collection with such a string.
    fn has_text(&self) -> bool {
        match self.text() {
            Some(text) => known_parts(text).any(|part| !part.is_empty()),
            None => self.parts().any(Self::has_text),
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

    /// Like [`Self::hidden`], but the names of attributes stay visible, so that typos can be corrected. The
    /// `secret_attributes` are hidden along with the names in them.
    pub(crate) fn hidden_except_names(&self, secret_attributes: &BTreeSet<String>) -> Self {
        // The elements of a set are its keys.
        if !self.is_present() || !self.has_parts() || self.kind() == Some(CollectionKind::Set) {
            return self.hidden();
        }

        let changed = self.map_named_parts(|name, part| {
            if name.is_some_and(|name| secret_attributes.contains(name)) {
                part.hidden()
            } else {
                part.hidden_except_names(secret_attributes)
            }
        });
        Self { inner_marks: self.inner_marks | Marks::HIDDEN, ..changed }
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
