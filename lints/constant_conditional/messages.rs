//! The parts of `constant-conditional` that the engine needs. The formatter keeps the values in which it is suppressed.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;

/// Completes the diagnostic for `length(x) >= 0` next to an upper bound.
pub(super) fn start_of_range(diagnostic: Diagnostic, upper_bound: Span) -> Diagnostic {
    diagnostic
        .label("a length is never negative")
        .related(upper_bound, "this is the only real limit")
        .help("remove the comparison with 0")
}

/// Checks whether a diagnostic is about the [start of a range](start_of_range), which does no harm.
pub(crate) fn is_start_of_range(diagnostic: &Diagnostic) -> bool {
    diagnostic.lint == NAME && !diagnostic.related.is_empty()
}
