//! Conditions around a nested part that determine whether its value has an effect.

use super::junction::Polarity;
use super::observation::Term;
use super::verdict::{Subject, Verdict};

/// Part of a condition with a single subject, and its verdict.
#[derive(Clone, Debug)]
pub(super) struct TermVerdict<'e, 't> {
    pub(super) term: Term<'e, 't>,
    pub(super) subject: Subject<'e, 't>,
    pub(super) verdict: Verdict<'e>,
    /// Whether `verdict` describes `term` or its negation.
    pub(super) polarity: Polarity,
}

impl TermVerdict<'_, '_> {
    /// Checks whether `self || (other && x)` is equivalent to `self` for every `x`.
    pub(super) fn absorbs(&self, other: &Self) -> bool {
        other.verdict.implies(&self.verdict)
    }

    fn negated(&self) -> Self {
        Self { verdict: self.verdict.clone().negated(), polarity: self.polarity.flipped(), ..*self }
    }
}

/// The terms around a nested part of a condition.
///
/// For `part` in `a && (b || part)`, `a` is in `holding` and `b` is in `failing`.
#[derive(Clone, Default, Debug)]
pub(super) struct ConditionScope<'e, 't> {
    /// Terms joined with the part by `&&`. The part has no effect if one of them is false.
    pub(super) holding: Vec<TermVerdict<'e, 't>>,
    /// Terms joined with the part by `||`. The part has no effect if one of them is true.
    pub(super) failing: Vec<TermVerdict<'e, 't>>,
}

impl<'e, 't> ConditionScope<'e, 't> {
    pub(super) fn is_empty(&self) -> bool {
        self.holding.is_empty() && self.failing.is_empty()
    }

    /// Returns the scope for the negation of the nested part.
    pub(super) fn negated(&self) -> Self {
        Self {
            holding: self.failing.iter().map(TermVerdict::negated).collect(),
            failing: self.holding.iter().map(TermVerdict::negated).collect(),
        }
    }

    /// Returns the terms in `holding` that have this subject.
    pub(super) fn holding_about(
        &self,
        subject: Subject<'e, 't>,
    ) -> impl Iterator<Item = &TermVerdict<'e, 't>> {
        self.holding.iter().filter(move |term| term.subject.is(&subject))
    }

    /// Returns the terms in `failing` that have this subject.
    pub(super) fn failing_about(
        &self,
        subject: Subject<'e, 't>,
    ) -> impl Iterator<Item = &TermVerdict<'e, 't>> {
        self.failing.iter().filter(move |term| term.subject.is(&subject))
    }
}
