//! Messages of `missing-file`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;
use crate::text::spelled;

/// Reports a path to a file that does not exist. `name` is its last part.
pub(crate) fn missing(span: Span, name: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("file `{}` does not exist at this path", spelled(name)))
}
