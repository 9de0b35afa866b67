//! Messages of `skipped-file`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::omission::SkipCause;
use crate::span::Span;

/// Reports a file that is not checked.
pub(crate) fn skipped(cause: SkipCause) -> Diagnostic {
    Diagnostic::new(NAME, Span::default(), format!("the file {cause}"))
}
