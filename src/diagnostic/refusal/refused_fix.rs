//! A refusal on its way from a check that can only return the public [`Diagnostic`].

use super::Refusal;
use crate::diagnostic::Diagnostic;
use crate::span::Span;

/// The reason why the diagnostic of a lint at a span has no fix.
pub(crate) struct RefusedFix {
    pub(crate) lint: &'static str,
    pub(crate) span: Span,
    pub(crate) refusal: Refusal,
}

impl RefusedFix {
    pub(crate) const fn new(diagnostic: &Diagnostic, refusal: Refusal) -> Self {
        Self { lint: diagnostic.lint, span: diagnostic.span, refusal }
    }
}
