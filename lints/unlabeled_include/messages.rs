//! Messages of `unlabeled-include`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;

pub(crate) const MESSAGE: &str = "an `include` without a label is deprecated";

/// Reports `include { … }`.
pub(crate) fn missing_label(span: Span) -> Diagnostic {
    Diagnostic::new(NAME, span, MESSAGE).help("add a label, such as `\"root\"`")
}
