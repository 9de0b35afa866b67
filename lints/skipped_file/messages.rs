//! Messages of `skipped-file`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;
use std::fmt::Display;

/// Reports a file that is not checked. `cause` completes a sentence about the file.
pub(crate) fn skipped(cause: &dyn Display) -> Diagnostic {
    Diagnostic::new(NAME, Span::default(), format!("skipped: {cause}"))
}
