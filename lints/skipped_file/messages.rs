//! Messages of `skipped-file`.

use crate::diagnostic::Diagnostic;
use crate::span::Span;
use std::fmt::Display;

/// The name of the lint.
pub(crate) const NAME: &str = "skipped-file";

/// Reports a file that is not checked. `cause` completes a sentence about the file.
pub(crate) fn skipped(cause: &dyn Display) -> Diagnostic {
    Diagnostic::new(NAME, Span::default(), format!("skipped: {cause}"))
}
