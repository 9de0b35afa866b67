//! Messages of `sensitive-path`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;

/// Reports a sensitive path in the attribute or block `position`.
pub(crate) fn sensitive(span: Span, path: &str, position: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("`{path}` is sensitive, so `{position}` cannot read it"))
        .help("use an attribute that is not sensitive")
}
