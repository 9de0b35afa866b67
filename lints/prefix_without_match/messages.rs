//! Messages of `prefix-without-match`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;

/// Reports a `prefix` in a block without `match`.
pub(crate) fn missing(span: Span) -> Diagnostic {
    Diagnostic::new(NAME, span, "`prefix` requires a `match` block")
        .code("PREFIX_REQUIRES_MATCH")
        .help("add a `match` block or remove `prefix`")
}
