//! Conditions around a nested part that determine whether its value has an effect.

use super::review::Term;
use super::verdict::{Subject, Verdict};

/// Part of a condition with a single subject, and its verdict.
#[derive(Clone, Debug)]
pub(super) struct Entry<'e, 't> {
    pub(super) subject: Subject<'e, 't>,
    pub(super) verdict: Verdict<'e>,
    pub(super) term: Term<'e, 't>,
    /// Whether the verdict is that of the negation of `term`.
    pub(super) is_negated: bool,
}

/// Conditions around a nested part that determine whether its value has an effect.
#[derive(Clone, Default, Debug)]
pub(super) struct Scope<'e, 't> {
    /// Conditions joined with the part by `&&`. The part has no effect if one of them is false.
    pub(super) holding: Vec<Entry<'e, 't>>,
    /// Conditions joined with the part by `||`. The part has no effect if one of them is true.
    pub(super) failing: Vec<Entry<'e, 't>>,
}

impl Entry<'_, '_> {
    fn negated(&self) -> Self {
        let verdict = self.verdict.clone().negated();
        Self { verdict, is_negated: !self.is_negated, ..self.clone() }
    }

    /// Checks whether `self || (other && x)` is equivalent to `self` for every `x`.
    pub(super) fn absorbs(&self, other: &Self) -> bool {
        let a = &self.verdict;
        let b = &other.verdict;
        b.holds.is_within(&a.holds) && a.fails.is_within(&b.fails)
    }
}

impl<'e, 't> Scope<'e, 't> {
    pub(super) fn is_empty(&self) -> bool {
        self.holding.is_empty() && self.failing.is_empty()
    }

    /// Returns the scope for the negation of the nested part.
    pub(super) fn negated(&self) -> Self {
        let negated = |entries: &[Entry<'e, 't>]| entries.iter().map(Entry::negated).collect();
        Self { holding: negated(&self.failing), failing: negated(&self.holding) }
    }

    /// Returns the entries in `holding` that have the same subject as `entry`.
    pub(super) fn holding_about<'s>(
        &'s self,
        entry: &'s Entry<'e, 't>,
    ) -> impl Iterator<Item = &'s Entry<'e, 't>> {
        self.holding.iter().filter(|other| other.subject.is(&entry.subject))
    }

    /// Returns the entries in `failing` that have the same subject as `entry`.
    pub(super) fn failing_about<'s>(
        &'s self,
        entry: &'s Entry<'e, 't>,
    ) -> impl Iterator<Item = &'s Entry<'e, 't>> {
        self.failing.iter().filter(|other| other.subject.is(&entry.subject))
    }
}
