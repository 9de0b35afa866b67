//! Messages of `sensitive-path`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;

/// Reports a path to a sensitive attribute. `reader` is the item that contains the path: `where` or `identity`.
pub(crate) fn sensitive(span: Span, path: &str, reader: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("`{path}` is sensitive, so `{reader}` cannot read it"))
        .help("use an attribute that is not sensitive")
}
