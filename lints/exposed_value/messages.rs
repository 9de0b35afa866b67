//! Messages of `exposed-value`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;

/// Reports an ephemeral value in a `place` that Terraform stores.
pub(crate) fn ephemeral(span: Span, place: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("an ephemeral value is not allowed in {place}"))
        .quoting_no_secret()
}

/// Reports an ephemeral output of a root module.
pub(crate) fn ephemeral_output(span: Span) -> Diagnostic {
    Diagnostic::new(NAME, span, "a root module cannot have an ephemeral output")
}

/// Reports a sensitive value in an output of a root module. It may only be one `attribute` of that value.
pub(crate) fn sensitive_output(span: Span, name: &str, attribute: Option<String>) -> Diagnostic {
    let diagnostic =
        Diagnostic::new(NAME, span, format!("output `{name}` contains a sensitive value"))
            .quoting_no_secret()
            .help("add `sensitive = true` to the output");
    match attribute {
        Some(attribute) => diagnostic.label(format!("its attribute `{attribute}` is sensitive")),
        None => diagnostic,
    }
}

/// Reports a sensitive `for_each`.
pub(crate) fn sensitive_keys(span: Span) -> Diagnostic {
    Diagnostic::new(NAME, span, "a sensitive value is not allowed in `for_each`")
        .quoting_no_secret()
        .help("use `nonsensitive(…)` if the keys are not secret")
}
