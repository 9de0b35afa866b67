//! Messages of `no-matching-variant`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;
use crate::text::listed;

/// Reports a body at `span` that matches none of the `variants`. The errors for the `closest`
/// variant are reported separately.
pub(crate) fn no_variant_matches(
    span: Span,
    body: Option<&str>,
    variants: &[&str],
    closest: Option<&str>,
) -> Diagnostic {
    let message =
        format!("{} does not match any variant: {}", subject(body), listed(variants, "and"));
    let diagnostic = Diagnostic::new(NAME, span, message);
    match closest {
        Some(name) => diagnostic
            .help(format!("the closest variant is `{name}`, and its errors are reported too")),
        None => diagnostic,
    }
}

/// Reports a body at `span` that matches several `variants`.
pub(crate) fn several_variants_match(
    span: Span,
    body: Option<&str>,
    variants: &[&str],
) -> Diagnostic {
    let message =
        format!("{} matches more than one variant: {}", subject(body), listed(variants, "and"));
    Diagnostic::new(NAME, span, message)
        .help("change the schema so that only one variant can match")
}

/// Describes a body in a message. `body` is the type of its block, or `None` for the top level of a file.
fn subject(body: Option<&str>) -> String {
    match body {
        Some(block_type) => format!("`{block_type}`"),
        None => "the file".to_owned(),
    }
}
