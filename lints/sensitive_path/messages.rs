//! Messages of `sensitive-path`.

use crate::diagnostic::Diagnostic;
use crate::span::Span;

/// The name of the lint.
pub(crate) const NAME: &str = "sensitive-path";

/// Reports a sensitive path in the attribute or block `position`.
pub(crate) fn sensitive(span: Span, path: &str, position: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("`{path}` is sensitive, so `{position}` cannot read it"))
        .help("use an attribute that is not sensitive")
}
