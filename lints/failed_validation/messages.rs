//! Messages of `failed-validation`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;

/// Reports a value of the attribute `name` that does not meet a condition. `message` is the message
/// of the schema.
pub(crate) fn failed(span: Span, name: &str, message: &str) -> Diagnostic {
    let message = message.trim_end_matches('.');
    Diagnostic::new(NAME, span, format!("invalid value for `{name}`: {message}"))
}

/// Reports a value for which a condition cannot be evaluated. `reason` is `None` if it would reveal
/// a sensitive value.
pub(crate) fn not_evaluated(
    span: Span,
    name: &str,
    message: &str,
    reason: Option<&str>,
) -> Diagnostic {
    let reason = reason.map(|reason| format!(": {reason}")).unwrap_or_default();
    failed(span, name, message)
        .help(format!("the condition cannot be evaluated for this value{reason}"))
}
