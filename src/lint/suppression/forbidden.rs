//! Finds the comments that try to suppress a lint at the level forbid.
//!
//! With `untyped-variable = "forbid"`:
//!
//! ```hcl
//! # rf-lint: allow(untyped-variable)  always an error
//! # rf-lint: allow(style)             only an error above an untyped variable, since it has other uses
//! ```

use super::Directives;
use super::spans::{InnerSpans, first_byte};
use super::tflint::reported_spans;
use crate::diagnostic::Diagnostic;
use crate::span::Span;
use std::collections::BTreeMap;

/// An attempt to suppress a forbidden lint.
pub(crate) struct ForbiddenSuppression {
    /// The name in an `allow`, or the whole comment for `tflint`.
    pub(crate) span: Span,
    pub(crate) lint: &'static str,
}

impl Directives {
    /// Returns the suppressions that cover one of the `forbidden` diagnostics, or only name lints for which
    /// `is_forbidden` holds.
    pub(crate) fn forbidden_suppressions<'d>(
        &self,
        forbidden: impl Iterator<Item = &'d Diagnostic>,
        is_forbidden: impl Fn(&str) -> bool,
    ) -> Vec<ForbiddenSuppression> {
        if self.allows.is_empty() && self.tflint_covers.is_empty() {
            return Vec::new();
        }

        let forbidden: Vec<_> = forbidden.collect();
        let mut found = self.forbidden_allows(&forbidden, &is_forbidden);
        found.extend(self.forbidden_tflint_comments(&forbidden, &is_forbidden));
        found
    }

    fn forbidden_allows(
        &self,
        forbidden: &[&Diagnostic],
        is_forbidden: &dyn Fn(&str) -> bool,
    ) -> Vec<ForbiddenSuppression> {
        let reported = starts_by_lint(forbidden.iter().map(|found| (found.lint, found.span)));

        let mut found = Vec::new();
        for allow in &self.allows {
            for name in &allow.names {
                let Some(target) = name.target else { continue };
                let covered = reported.iter().find(|(lint, starts)| {
                    target.includes(lint)
                        && allow.cover.is_some_and(|cover| starts.any_inside(cover))
                });

                let lint = match covered {
                    Some((&lint, _)) => Some(lint),
                    None if is_forbidden(target.name()) => Some(target.name()),
                    None => target.lints().next().filter(|_| target.lints().all(is_forbidden)),
                };
                found.extend(lint.map(|lint| ForbiddenSuppression { span: name.span, lint }));
            }
        }
        found
    }

    fn forbidden_tflint_comments(
        &self,
        forbidden: &[&Diagnostic],
        is_forbidden: &dyn Fn(&str) -> bool,
    ) -> Vec<ForbiddenSuppression> {
        let reported = starts_by_lint(
            forbidden.iter().flat_map(|found| reported_spans(found).map(|span| (found.lint, span))),
        );

        let mut found = Vec::new();
        for covers in self.tflint_covers.chunk_by(|a, b| a.comment == b.comment) {
            let are_all_forbidden = covers.iter().all(|cover| is_forbidden(cover.lint));
            let cover = covers
                .iter()
                .find(|cover| {
                    reported.get(cover.lint).is_some_and(|starts| starts.any_inside(cover.span))
                })
                .or_else(|| covers.first().filter(|_| are_all_forbidden));
            found.extend(
                cover.map(|cover| ForbiddenSuppression { span: cover.comment, lint: cover.lint }),
            );
        }
        found
    }
}

/// Groups the first bytes of some spans by their lints.
fn starts_by_lint(
    spans: impl Iterator<Item = (&'static str, Span)>,
) -> BTreeMap<&'static str, InnerSpans> {
    let mut starts: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for (lint, span) in spans {
        starts.entry(lint).or_default().push(first_byte(span));
    }
    starts.into_iter().map(|(lint, starts)| (lint, InnerSpans::of(&starts))).collect()
}
