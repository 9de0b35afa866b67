//! Applying suppressions to the diagnostics of a file, and reporting the unused ones.
//!
//! The cover of a suppression is the span in which it applies, such as the block below the comment. The
//! target of a name in `allow(…)` is the lint or set of lints that the name refers to.

use super::parse::Target;
use super::spans::{InnerSpans, OuterSpans, first_byte};
use super::{Allow, Directives, Name, tflint};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Edit;
use crate::lint::is_syntax_error;
use crate::messages::unused_allow::{self, Reason};
use crate::span::Span;
use std::borrow::Borrow;
use std::collections::HashMap;

/// For each name in an [`Allow`], whether it has suppressed a diagnostic.
type UsedNames = Vec<bool>;

/// An `allow` with names that suppress no diagnostic.
pub(crate) struct UnusedSuppression {
    /// The diagnostic of `unused-allow`, whose fix removes the names.
    pub(crate) diagnostic: Diagnostic,
    /// The targets of the removed names, unless another `allow` has them too.
    targets: Vec<Target>,
    cover: Option<Span>,
}

impl UnusedSuppression {
    /// Checks whether `test` accepts one of the lints that the fix stops suppressing, with the cover.
    pub(crate) fn any_lint(&self, test: impl Fn(&str, Span) -> bool) -> bool {
        let Some(cover) = self.cover else { return false };
        self.targets.iter().flat_map(|target| target.lints()).any(|lint| test(lint, cover))
    }
}

impl Borrow<Diagnostic> for UnusedSuppression {
    fn borrow(&self) -> &Diagnostic {
        &self.diagnostic
    }
}

impl Directives {
    /// Returns the `diagnostics` that are not suppressed, and a diagnostic of `unused-allow` for
    /// each suppression with unused names.
    ///
    /// `has_run` returns whether the lint with a name was run on the text. A name is only reported as
    /// unused if all of its lints have run, and the text has no syntax errors.
    pub(crate) fn suppress<D: Borrow<Diagnostic>>(
        &self,
        diagnostics: Vec<D>,
        has_run: impl Fn(&str) -> bool,
    ) -> (Vec<D>, Vec<UnusedSuppression>) {
        let (mut kept, unused) = self.apply_allows(diagnostics, has_run);

        if !self.tflint_covers.is_empty() {
            let covers = tflint::Covers::of(self);
            kept.retain(|diagnostic| !covers.suppress(diagnostic.borrow()));
        }
        (kept, unused)
    }

    /// Like [`Self::suppress`], but ignores the comments for `tflint`.
    fn apply_allows<D: Borrow<Diagnostic>>(
        &self,
        diagnostics: Vec<D>,
        has_run: impl Fn(&str) -> bool,
    ) -> (Vec<D>, Vec<UnusedSuppression>) {
        if self.allows.is_empty() {
            return (diagnostics, Vec::new());
        }

        let has_syntax_errors = diagnostics.iter().map(D::borrow).any(is_syntax_error);
        let mut used: Vec<UsedNames> =
            self.allows.iter().map(|allow| vec![false; allow.names.len()]).collect();
        let kept = self.remove_suppressed(diagnostics, &mut used);

        let unused =
            if has_syntax_errors { Vec::new() } else { self.report_unused(&mut used, has_run) };
        (kept, unused)
    }

    /// Returns the `diagnostics` that are not suppressed, and marks the names that suppress one in
    /// `used`.
    fn remove_suppressed<D: Borrow<Diagnostic>>(
        &self,
        mut diagnostics: Vec<D>,
        used: &mut [UsedNames],
    ) -> Vec<D> {
        let mut spans_by_lint: HashMap<&'static str, Vec<Span>> = HashMap::new();
        for diagnostic in diagnostics.iter().map(D::borrow) {
            spans_by_lint.entry(diagnostic.lint).or_default().push(first_byte(diagnostic.span));
        }

        let mut covers_by_lint = HashMap::new();
        for (lint, spans) in spans_by_lint {
            let includes_lint = |target: Target| target.includes(lint);
            let reported = InnerSpans::of(&spans);
            for (allow, used) in self.allows.iter().zip(&mut *used) {
                if allow.covers_any(&reported) {
                    allow.mark_used(includes_lint, used);
                }
            }
            covers_by_lint.insert(lint, self.covers_of(includes_lint));
        }

        diagnostics.retain(|diagnostic| {
            let Diagnostic { lint, span, .. } = diagnostic.borrow();
            covers_by_lint
                .get(lint)
                .is_none_or(|covers| !covers.any_around(first_byte(*span), None))
        });
        diagnostics
    }

    /// Returns the diagnostics of `unused-allow` that are not suppressed themselves.
    fn report_unused(
        &self,
        used: &mut [UsedNames],
        has_run: impl Fn(&str) -> bool,
    ) -> Vec<UnusedSuppression> {
        // `allow(unused-allow)` is used if it suppresses the diagnostic about a different unused name. So
        // the names that do not include `unused-allow` are checked first.
        let includes_unused_allow = |target: Target| target.includes(unused_allow::NAME);
        let is_other = |target: Target| !includes_unused_allow(target);
        let mut unused = Vec::new();
        for (allow, used) in self.allows.iter().zip(&*used) {
            unused.extend(allow.check_unused(is_other, used, &has_run));
        }
        let mut unused = self.remove_suppressed(unused, used);

        // The names that include `unused-allow` remain. `reported` collects the suppressions in which they
        // are unused. Whole suppressions are precise enough, because a cover never begins or ends within one.
        let mut reported =
            InnerSpans::with_starts(self.allows.iter().map(|allow| allow.span.start));
        let covers = self.covers_of(includes_unused_allow);

        // A name whose lint has not run may be unused, and then needs the `allow(unused-allow)` around it.
        for (allow, used) in self.allows.iter().zip(&*used) {
            if allow.check_unused(is_other, used, |_| true).is_some() {
                reported.insert(allow.span);
            }
        }

        // From last to first, because a suppression comes before the ones that it covers.
        for (index, (allow, used)) in self.allows.iter().zip(used).enumerate().rev() {
            if allow.covers_any(&reported) {
                allow.mark_used(includes_unused_allow, used);
            }

            if let Some(diagnostic) = allow.check_unused(includes_unused_allow, used, &has_run) {
                reported.insert(allow.span);
                // A suppression does not suppress the diagnostic about itself.
                if !covers.any_around(allow.span, Some(index)) {
                    unused.push(diagnostic);
                }
            }
        }
        unused
    }

    /// Returns the covers of the suppressions with a matching target. Each cover is stored with the index of
    /// its suppression as the owner, so that a search can leave it out.
    fn covers_of(&self, is_match: impl Fn(Target) -> bool) -> OuterSpans {
        OuterSpans::of(self.allows.iter().enumerate().filter_map(|(index, allow)| {
            let has_match = allow.names.iter().filter_map(|name| name.target).any(&is_match);
            if has_match { Some((allow.cover?, index)) } else { None }
        }))
    }
}

impl Allow {
    /// Checks whether one of `spans` is inside of its cover.
    fn covers_any(&self, spans: &InnerSpans) -> bool {
        self.cover.is_some_and(|cover| spans.any_inside(cover))
    }

    /// Marks the names with a matching target as used, except for duplicates.
    fn mark_used(&self, is_match: impl Fn(Target) -> bool, used: &mut [bool]) {
        for (name, used) in self.names.iter().zip(used) {
            *used |= name.duplicate_of.is_none() && name.target.is_some_and(&is_match);
        }
    }

    /// Returns a diagnostic if some of the names with a matching target are unused.
    fn check_unused(
        &self,
        is_match: impl Fn(Target) -> bool,
        used: &[bool],
        has_run: impl Fn(&str) -> bool,
    ) -> Option<UnusedSuppression> {
        let mut is_unused = Vec::with_capacity(self.names.len());
        for (name, is_used) in self.names.iter().zip(used) {
            is_unused.push(match name.target {
                Some(target) => !is_used && is_match(target) && target.lints().all(&has_run),
                None => false,
            });
        }

        if !is_unused.contains(&true) {
            return None;
        }

        let targets = true_indices(&is_unused)
            .map(|index| &self.names[index])
            .filter(|name| name.duplicate_of.is_none())
            .filter_map(|name| name.target)
            .collect();
        let diagnostic = self.unused_diagnostic(&is_unused);
        Some(UnusedSuppression { diagnostic, targets, cover: self.cover })
    }

    /// Returns the diagnostic about the unused names, of which there is at least one.
    fn unused_diagnostic(&self, is_unused: &[bool]) -> Diagnostic {
        let unused: Vec<&Name> = true_indices(is_unused).map(|index| &self.names[index]).collect();

        // This is `Some` only if all of them are duplicates.
        let originals: Option<Vec<Span>> = unused.iter().map(|name| name.duplicate_of).collect();
        let reason = match originals {
            Some(mut originals) => {
                originals.dedup();
                Reason::Allowed(originals)
            }
            None if self.cover.is_some() => Reason::NoDiagnostic,
            None => Reason::NoItem,
        };

        if unused.len() == self.names.len() {
            return unused_allow::comment(
                self.span,
                self.removal.clone(),
                self.removal_safety,
                reason,
            );
        }

        let targets = unused.iter().filter_map(|name| name.target);
        let names: Vec<&str> = targets.map(Target::name).collect();
        unused_allow::names(unused[0].span, &names, self.name_removals(is_unused), reason)
    }

    /// Returns the edits that remove the unused names and their commas. At least one name is kept.
    fn name_removals(&self, is_unused: &[bool]) -> Vec<Edit> {
        let first_kept = is_unused.iter().position(|is_unused| !is_unused).unwrap_or(0);

        let mut edits = Vec::new();
        for index in true_indices(is_unused) {
            let name = self.names[index].span;
            let with_comma = if index < first_kept {
                Span { start: name.start, end: self.names[index + 1].span.start }
            } else {
                Span { start: self.names[index - 1].span.end, end: name.end }
            };
            edits.push(Edit::delete(with_comma));
        }
        edits
    }
}

/// Returns the indices of the `flags` that are `true`.
fn true_indices(flags: &[bool]) -> impl Iterator<Item = usize> {
    (0..flags.len()).filter(|index| flags[*index])
}
