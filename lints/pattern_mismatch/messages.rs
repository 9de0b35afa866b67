//! Messages of `pattern-mismatch`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;

/// Reports a string of the attribute `name` that does not match the pattern. `found` is `None` if
/// the value is sensitive.
pub(crate) fn mismatch(span: Span, name: &str, pattern: &str, found: Option<&str>) -> Diagnostic {
    let message = match found {
        Some(found) => format!("`{name}` must match `{pattern}`, found `{found}`"),
        None => format!("`{name}` must match `{pattern}`"),
    };
    Diagnostic::new(NAME, span, message)
}
