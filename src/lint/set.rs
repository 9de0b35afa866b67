//! Bit sets of built-in lints, and the passes that have to run for them.

use super::LintDeclaration;
use super::LintTrait;
use crate::languages::interface::{EnabledPass, EnabledPasses, Options};
use crate::lints::{self, CATALOG};
use crate::source::file_types::Family;
use std::any::Any;

/// A set of lints, with one bit for each, in the order of [`CATALOG`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct LintSet([u64; WORDS]);

const WORD_BITS: usize = u64::BITS as usize;
const WORDS: usize = lints::COUNT.div_ceil(WORD_BITS);

impl Default for LintSet {
    fn default() -> Self {
        Self::ALL
    }
}

impl LintSet {
    /// Every lint.
    pub(crate) const ALL: Self = Self([u64::MAX; WORDS]);

    /// No lint.
    pub(crate) const NONE: Self = Self([0; WORDS]);

    /// Returns the set of lints for which `is_wanted` returns `true`.
    pub(crate) fn matching(is_wanted: impl Fn(&LintDeclaration) -> bool) -> Self {
        let mut set = Self::NONE;
        for (position, lint) in CATALOG.iter().enumerate() {
            if is_wanted(lint) {
                set.0[position / WORD_BITS] |= 1 << (position % WORD_BITS);
            }
        }
        set
    }

    /// Returns the union of both sets.
    #[must_use]
    pub(crate) const fn or(mut self, other: Self) -> Self {
        // A `const fn` cannot have a `for` loop.
        let mut word = 0;
        while word < WORDS {
            self.0[word] |= other.0[word];
            word += 1;
        }
        self
    }

    /// Returns the lints of the set that are not in `other`.
    pub(super) fn without(mut self, other: Self) -> Self {
        for (word, removed) in self.0.iter_mut().zip(other.0) {
            *word &= !removed;
        }
        self
    }

    /// Returns the lints of the set, in the order of the catalog.
    pub(crate) fn iter(self) -> impl Iterator<Item = &'static LintDeclaration> {
        (0..CATALOG.len())
            .filter(move |position| self.has_position(*position))
            .map(|position| CATALOG[position])
    }

    /// Checks whether the lint with this name is in the set.
    pub(crate) fn has(self, name: &str) -> bool {
        LintDeclaration::position(name).is_some_and(|position| self.has_position(position))
    }

    const fn has_position(self, position: usize) -> bool {
        (self.0[position / WORD_BITS] >> (position % WORD_BITS)) & 1 == 1
    }

    /// Returns the passes that have to run for these lints.
    pub(crate) fn passes(self, options: Options) -> EnabledPasses {
        let mut passes = EnabledPasses {
            enabled: Vec::new(),
            options,
            has_mixed_options: false,
            custom: Vec::new(),
            migrations: Vec::new(),
            custom_names: Vec::new(),
            built_in: Vec::new(),
            is_for_all_languages: |name| {
                LintDeclaration::named(name).is_some_and(is_for_all_languages)
            },
        };

        for lint in self.iter() {
            passes.enabled.extend(lint.passes.iter().map(|&pass| EnabledPass {
                lint: lint.name,
                languages: lint.languages,
                option_entries: lint.options,
                is_self_contained: lint.has(LintTrait::SelfContained),
                pass,
                pass_type: (pass as &dyn Any).type_id(),
            }));

            if needs_built_in_checks(lint) {
                passes.built_in.push(lint.languages);
            }
        }
        passes
    }
}

/// Checks whether the built-in checks of an analyzer can report a lint, so that they have to run for it.
fn needs_built_in_checks(lint: &LintDeclaration) -> bool {
    lint.reported_for.is_some()
        && (lint.has(LintTrait::RefinedByLanguages) || !is_for_all_languages(lint))
}

fn is_for_all_languages(lint: &LintDeclaration) -> bool {
    lint.languages == [Family::All]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn set_contains_the_inserted_lints() {
        let last = CATALOG[CATALOG.len() - 1];
        let set =
            LintSet::matching(|lint| lint.name == last.name || lint.name == "byte-order-mark");
        let names: Vec<_> = set.iter().map(|lint| lint.name).collect();
        assert_eq!(names.len(), 2);
        assert!(set.has(last.name) && !set.has(CATALOG[0].name));
        assert_eq!(LintSet::ALL.iter().count(), CATALOG.len());
        assert_eq!(LintSet::NONE.or(set), set);
    }
}
