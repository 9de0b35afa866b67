//! Messages of `reserved-owner`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;

/// Reports a dialect with the name `rf`.
pub(crate) fn reserved(span: Span) -> Diagnostic {
    Diagnostic::new(NAME, span, "the dialect name `rf` is reserved for built-in definitions")
        .code("DIALECT_RESERVED")
        .help("choose another name, such as `aws`")
}
