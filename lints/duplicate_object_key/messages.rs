//! Messages of `duplicate-object-key`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;

/// Reports a key at `span` that its object already has at `first`.
pub(crate) fn duplicate(key: &str, first: Span, span: Span) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("object key `{key}` is already set"))
        .label("only this value is used")
        .related(first, "first set here")
        .help("remove or rename one of the keys")
}
