//! Applying suppressions to the diagnostics of a file, and finding the unused suppressions.
//!
//! The *cover* of a suppression is the span in which it applies. The *target* of a name in `allow(…)` is the lint or
//! set of lints that the name refers to. A name is *used* if it suppresses a diagnostic.
//!
//! ```hcl
//! # rf-lint: allow(untyped-variable, legacy-lookup)
//! variable "region" {}
//! ```
//!
//! Here, the cover is the comment and the block. The first name is used, and `unused-allow` reports the second.
//! Such a diagnostic can be suppressed in turn, so [`UsageTracker::into_unused`] works in two rounds.

use super::spans::{InnerSpans, OuterSpans, first_byte};
use super::target::AllowTarget;
use super::tflint::CoversByLint;
use super::{Directives, Suppression, UnusedSuppression};
use crate::diagnostic::Diagnostic;
use crate::lint::{Levels, is_syntax_error};
use crate::messages::unused_allow;
use crate::span::Span;
use std::borrow::Borrow;
use std::collections::HashMap;

impl Directives {
    /// Returns the `diagnostics` that are not suppressed, and a diagnostic of `unused-allow` for
    /// each suppression with unused names. Diagnostics that `levels` forbids are never suppressed.
    ///
    /// `has_run` returns whether the lint with a name was run on the text. A name is only reported as
    /// unused if all of its lints have run, and the text has no syntax errors.
    pub(crate) fn suppress(
        &self,
        diagnostics: Vec<Diagnostic>,
        levels: &Levels,
        has_run: impl Fn(&str) -> bool,
    ) -> (Vec<Diagnostic>, Vec<UnusedSuppression>) {
        let (mut kept, unused) = self.apply_allows(diagnostics, levels, has_run);

        if !self.tflint_covers.is_empty() {
            let covers = CoversByLint::new(&self.tflint_covers);
            kept.retain(|diagnostic| {
                !covers.is_suppressed(diagnostic) || levels.forbids(diagnostic)
            });
        }
        (kept, unused)
    }

    /// Like [`Self::suppress`], but ignores the comments for `tflint`.
    fn apply_allows(
        &self,
        mut diagnostics: Vec<Diagnostic>,
        levels: &Levels,
        has_run: impl Fn(&str) -> bool,
    ) -> (Vec<Diagnostic>, Vec<UnusedSuppression>) {
        if self.allows.is_empty() {
            return (diagnostics, Vec::new());
        }

        let has_syntax_errors = diagnostics.iter().any(is_syntax_error);
        let mut tracker = UsageTracker::new(&self.allows, levels);
        tracker.remove_suppressed(&mut diagnostics);

        let unused = if has_syntax_errors { Vec::new() } else { tracker.into_unused(&has_run) };
        (diagnostics, unused)
    }
}

/// The suppressions of a file, with a record of which names have suppressed a diagnostic.
struct UsageTracker<'a> {
    allows: Vec<TrackedAllow<'a>>,
    levels: &'a Levels,
}

impl<'a> UsageTracker<'a> {
    fn new(suppressions: &'a [Suppression], levels: &'a Levels) -> Self {
        Self { allows: suppressions.iter().map(TrackedAllow::new).collect(), levels }
    }

    /// Removes the suppressed `diagnostics`, and marks the names that suppress them as used.
    fn remove_suppressed<D: Borrow<Diagnostic>>(&mut self, diagnostics: &mut Vec<D>) {
        // A changed default can replace a resource. An old comment for a whole group must not accept that.
        let key_of = |found: &Diagnostic| (found.lint, found.silent_change().is_some());

        let mut spans_by_lint: HashMap<_, Vec<Span>> = HashMap::new();
        for diagnostic in diagnostics.iter().map(D::borrow) {
            let starts = diagnostic.suppressible_spans().map(first_byte);
            spans_by_lint.entry(key_of(diagnostic)).or_default().extend(starts);
        }

        let mut covers_by_lint = HashMap::new();
        for (key @ (lint, needs_own_name), spans) in spans_by_lint {
            let includes_lint = |target: AllowTarget| {
                target.includes(lint) && (!needs_own_name || target.name() == lint)
            };
            let reported = InnerSpans::of(&spans);
            for allow in &mut self.allows {
                allow.mark_used(includes_lint, &reported);
            }
            covers_by_lint.insert(key, self.covers(includes_lint));
        }

        diagnostics.retain(|diagnostic| {
            let diagnostic = diagnostic.borrow();
            let covers = &covers_by_lint[&key_of(diagnostic)];
            !diagnostic.suppressible_spans().any(|span| covers.any_around(first_byte(span)))
                || self.levels.forbids(diagnostic)
        });
    }

    /// Returns the diagnostics of `unused-allow` that are not suppressed themselves.
    fn into_unused(mut self, has_run: &dyn Fn(&str) -> bool) -> Vec<UnusedSuppression> {
        // `allow(unused-allow)` is used if it suppresses the diagnostic about a different unused name. So
        // the names that do not include `unused-allow` are checked first.
        let mut unused: Vec<_> = self
            .allows
            .iter()
            .filter_map(|allow| allow.unused_diagnostic(excludes_unused_allow, has_run))
            .collect();
        self.remove_suppressed(&mut unused);

        unused.extend(self.into_unused_in_second_round(has_run));
        unused
    }

    /// Returns the diagnostics about the names that include `unused-allow`. Such a name is used if its cover has a
    /// suppression that may be reported.
    fn into_unused_in_second_round(
        mut self,
        has_run: &dyn Fn(&str) -> bool,
    ) -> Vec<UnusedSuppression> {
        let mut reported = self.spans_with_other_unused_names();
        let covers = self.covers(includes_unused_allow);

        // The order is from last to first, because a suppression comes before the suppressions that it covers.
        let mut unused = Vec::new();
        for (index, allow) in self.allows.iter_mut().enumerate().rev() {
            allow.mark_used(includes_unused_allow, &reported);
            let Some(diagnostic) = allow.unused_diagnostic(includes_unused_allow, has_run) else {
                continue;
            };
            reported.insert(allow.suppression.span);

            // A suppression does not suppress the diagnostic about itself.
            if !covers.any_other_around(allow.suppression.span, index)
                || self.levels.forbids(&diagnostic.diagnostic)
            {
                unused.push(diagnostic);
            }
        }
        unused
    }

    /// Returns the spans of the suppressions with an unused name that does not include `unused-allow`. Whole
    /// suppressions are precise enough, because a cover never begins or ends within a suppression.
    fn spans_with_other_unused_names(&self) -> InnerSpans {
        let starts = self.allows.iter().map(|allow| allow.suppression.span.start);
        let mut spans = InnerSpans::with_starts(starts);

        // This includes a name whose lint has not run. It may be unused, and then needs the
        // `allow(unused-allow)` around it.
        for allow in &self.allows {
            if allow.unused_names(excludes_unused_allow).next().is_some() {
                spans.insert(allow.suppression.span);
            }
        }
        spans
    }

    /// Returns the covers of the suppressions with a matching target. Each cover is stored with the index of
    /// its suppression as the owner, so that a search can leave it out.
    fn covers(&self, is_match: impl Fn(AllowTarget) -> bool) -> OuterSpans {
        let mut covers = Vec::new();
        for (index, TrackedAllow { suppression, .. }) in self.allows.iter().enumerate() {
            if let Some(cover) = suppression.cover
                && suppression.names.iter().filter_map(|name| name.target).any(&is_match)
            {
                covers.push((cover, index));
            }
        }
        OuterSpans::with_owners(covers)
    }
}

/// A suppression in a [`UsageTracker`].
struct TrackedAllow<'a> {
    suppression: &'a Suppression,
    /// For each name, whether it has suppressed a diagnostic.
    is_used: Vec<bool>,
}

impl<'a> TrackedAllow<'a> {
    fn new(suppression: &'a Suppression) -> Self {
        Self { suppression, is_used: vec![false; suppression.names.len()] }
    }

    /// Marks the names with a matching target as used, if one of the `reported` spans is in the cover.
    /// A duplicate name is never used.
    fn mark_used(&mut self, is_match: impl Fn(AllowTarget) -> bool, reported: &InnerSpans) {
        let Some(cover) = self.suppression.cover else { return };
        if !reported.any_inside(cover) {
            return;
        }

        for (name, is_used) in self.suppression.names.iter().zip(&mut self.is_used) {
            if name.duplicate_of.is_none() && name.target.is_some_and(&is_match) {
                *is_used = true;
            }
        }
    }

    /// Returns a diagnostic if some names with a matching target are unused, although all of their lints have run.
    fn unused_diagnostic(
        &self,
        is_match: fn(AllowTarget) -> bool,
        has_run: &dyn Fn(&str) -> bool,
    ) -> Option<UnusedSuppression> {
        let unused_indexes: Vec<usize> = self
            .unused_names(is_match)
            .filter(|(_, target)| target.lints().all(has_run))
            .map(|(index, _)| index)
            .collect();

        if unused_indexes.is_empty() {
            return None;
        }
        Some(UnusedSuppression::new(self.suppression, &unused_indexes))
    }

    /// Returns the index and the target of each matching name that has suppressed nothing so far.
    fn unused_names(
        &self,
        is_match: fn(AllowTarget) -> bool,
    ) -> impl Iterator<Item = (usize, AllowTarget)> {
        self.suppression
            .names
            .iter()
            .enumerate()
            .filter_map(|(index, name)| Some((index, name.target?)))
            .filter(move |&(index, target)| !self.is_used[index] && is_match(target))
    }
}

fn includes_unused_allow(target: AllowTarget) -> bool {
    target.includes(unused_allow::NAME)
}

fn excludes_unused_allow(target: AllowTarget) -> bool {
    !includes_unused_allow(target)
}
