//! Messages of `duplicate-attribute`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;

/// Reports an attribute at `span` that is already set at `first`.
pub(crate) fn duplicate(name: &str, first: Span, span: Span) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("attribute `{name}` is already set"))
        .code("HCL_PARSE")
        .related(first, "first set here")
        .help("remove one of them")
}
