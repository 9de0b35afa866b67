//! Sets of lints.

use super::Lint;
use crate::lints;

/// A set of lints, with one bit for each, in the order of [`lints::ALL`].
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LintSet([u64; WORDS]);

const WORDS: usize = lints::COUNT.div_ceil(64);

impl Default for LintSet {
    fn default() -> Self {
        Self::ALL
    }
}

impl LintSet {
    /// Every lint.
    pub const ALL: Self = Self([u64::MAX; WORDS]);

    /// No lint.
    pub const NONE: Self = Self([0; WORDS]);

    /// Returns the set of lints for which `is_wanted` returns `true`.
    pub fn of(is_wanted: impl Fn(&Lint) -> bool) -> Self {
        let mut set = Self::NONE;
        for (at, lint) in lints::ALL.iter().enumerate() {
            set.0[at / 64] |= u64::from(is_wanted(lint)) << (at % 64);
        }
        set
    }

    /// Returns the union of both sets.
    #[must_use]
    pub const fn or(mut self, other: Self) -> Self {
        let mut at = 0;
        while at < WORDS {
            self.0[at] |= other.0[at];
            at += 1;
        }
        self
    }

    /// Returns the lints of the set, in the order of [`lints::ALL`].
    pub fn lints(self) -> impl Iterator<Item = &'static Lint> {
        let all = lints::ALL.iter().enumerate();
        all.filter(move |(at, _)| self.has(*at)).map(|(_, lint)| *lint)
    }

    /// Checks whether `lint` is in the set.
    pub fn contains(self, lint: &Lint) -> bool {
        super::registry::position(lint.name).is_some_and(|at| self.has(at))
    }

    /// Checks whether the lint with this index is in the set.
    pub(super) const fn has(self, at: usize) -> bool {
        (self.0[at / 64] >> (at % 64)) & 1 == 1
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn set_contains_the_inserted_lints() {
        let last = lints::ALL[lints::ALL.len() - 1];
        let set = LintSet::of(|lint| lint.name == last.name || lint.name == "byte-order-mark");
        let names: Vec<_> = set.lints().map(|lint| lint.name).collect();
        assert_eq!(names.len(), 2);
        assert!(set.contains(last) && !set.contains(lints::ALL[0]));
        assert_eq!(LintSet::ALL.lints().count(), lints::ALL.len());
        assert_eq!(LintSet::NONE.or(set), set);
    }
}
