//! Messages of `sensitive-path`.

pub(crate) use super::NAME;
use crate::diagnostic::{Diagnostic, Location};
use crate::span::Span;

/// Maximum number of links that a diagnostic refers to.
const MAX_SHOWN: usize = 5;

/// Reports a path to a sensitive attribute. `reader` is the item that contains the path: `where` or `identity`.
pub(crate) fn sensitive(span: Span, path: &str, reader: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("`{path}` is sensitive, so `{reader}` cannot read it"))
        .help("use an attribute that is not sensitive")
}

/// Like [`sensitive`], for an attribute whose schema doesn't say whether it is.
pub(crate) fn named_like_secret(span: Span, path: &str, reader: &str) -> Diagnostic {
    let message = format!("`{path}` is probably sensitive, so `{reader}` cannot read it");
    Diagnostic { message, ..sensitive(span, path, reader) }
        .label("named like a secret, and the built-in schema does not say")
}

/// Adds the `by` paths that compare a sensitive attribute. They become errors once it leaves the `identity`.
pub(crate) fn with_links(
    mut diagnostic: Diagnostic,
    comparisons: impl Iterator<Item = Location>,
) -> Diagnostic {
    for location in comparisons.take(MAX_SHOWN) {
        diagnostic.add_related(location, "this link compares it");
    }
    if diagnostic.related.is_empty() {
        return diagnostic;
    }
    diagnostic
        .help("use an attribute that is not sensitive, here and in each link that compares it")
}
