//! Messages of `missing-file`.

use crate::diagnostic::Diagnostic;
use crate::span::Span;
use crate::text::spelled;

/// The name of the lint.
pub(crate) const NAME: &str = "missing-file";

/// Reports a path to a file that does not exist. `name` is its last part.
pub(crate) fn missing(span: Span, name: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("file `{}` does not exist at this path", spelled(name)))
}
