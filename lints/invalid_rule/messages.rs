//! Messages of `invalid-rule`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;

/// Rootform's code.
pub(crate) const CODE: &str = "RULE_INVALID";

/// Reports an empty `type` of a `match` block.
pub(crate) fn empty_type(span: Span) -> Diagnostic {
    Diagnostic::new(NAME, span, "`type` must not be empty")
        .code(CODE)
        .help("write a resource type, such as `aws_subnet`")
}
