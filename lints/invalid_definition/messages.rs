//! Messages of `invalid-definition`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;
use crate::text::grouped;

/// Reports a `description` with more than `max` bytes.
pub(crate) fn long_description(
    span: Span,
    code: &'static str,
    length: usize,
    max: usize,
) -> Diagnostic {
    let length = grouped(length);
    let max = grouped(max);
    let message = format!("`description` must have at most {max} bytes, found {length}");
    Diagnostic::new(NAME, span, message).code(code).help("move the details to a comment")
}
