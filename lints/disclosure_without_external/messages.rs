//! Messages of `disclosure-without-external`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;

/// Reports a `disclose` attribute without `external = "allow"`. `external` is the span of
/// `external` if it has another value.
pub(crate) fn missing(span: Span, disclose: &str, external: Option<Span>) -> Diagnostic {
    let message = format!("`disclose = \"{disclose}\"` requires `external = \"allow\"`");
    let diagnostic = Diagnostic::new(NAME, span, message)
        .code("DISCLOSE_REQUIRES_EXTERNAL_ALLOW")
        .help("set `external = \"allow\"` or remove `disclose`");
    match external {
        Some(external) => diagnostic.related(external, "`external` is set here"),
        None => diagnostic,
    }
}
