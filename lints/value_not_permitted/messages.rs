//! Messages of `value-not-permitted`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;
use crate::suggest::did_you_mean;
use crate::text::listed;

/// What the help shows of the values that a schema accepts.
pub(crate) enum AcceptedValues<'a> {
    /// A similar value, and the span that it can replace, if any.
    Similar(&'a str, Option<Span>),
    /// All accepted values.
    Values(Vec<String>),
    /// The values that are closest to the invalid one, and the number of all accepted values.
    Nearest(Vec<&'a str>, usize),
    /// The address of a provider, and a later version of it that accepts the value.
    InLaterRelease(&'a str, String),
}

/// Reports a value of the attribute `name` that is not in the `enum` list of the schema.
pub(crate) fn invalid(
    span: Span,
    name: &str,
    value: &str,
    accepted: AcceptedValues<'_>,
) -> Diagnostic {
    let diagnostic = Diagnostic::new(NAME, span, format!("invalid value `{value}` for `{name}`"));
    match accepted {
        AcceptedValues::Similar(suggestion, Some(span)) => diagnostic.suggest(span, suggestion),
        AcceptedValues::Similar(suggestion, None) => diagnostic.help(did_you_mean(suggestion)),
        AcceptedValues::Nearest(values, count) => diagnostic.help(format!(
            "use one of the {count} allowed values; the nearest are {}",
            listed(&values, "and")
        )),
        AcceptedValues::InLaterRelease(provider, version) => diagnostic
            .help(format!("upgrade the provider: {provider} {version} accepts this value")),
        AcceptedValues::Values(values) if values.is_empty() => {
            diagnostic.help("remove the attribute; its schema allows no value")
        }
        AcceptedValues::Values(values) => diagnostic.help(format!("use {}", listed(&values, "or"))),
    }
}

/// Reports an invalid value of a sensitive attribute. The accepted values are not shown, since the correct
/// secret is among them.
pub(crate) fn invalid_secret(span: Span, name: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("invalid value for `{name}`"))
        .quoting_no_secret()
        .help("use one of the values in the schema")
}
