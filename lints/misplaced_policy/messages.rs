//! Messages of `misplaced-policy`.

pub(crate) use super::NAME;
use crate::diagnostic::{Diagnostic, Location};
use crate::span::Span;

/// Reports a policy among the sources of a dialect.
pub(crate) fn in_dialect(span: Span, dialect: Location) -> Diagnostic {
    Diagnostic::new(NAME, span, "policies are not allowed in a dialect")
        .code("POLICY_NOT_ALLOWED")
        .related_at(dialect, "dialect defined here")
        .help("move it to a policy pack in another directory")
}
