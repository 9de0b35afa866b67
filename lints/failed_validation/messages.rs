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

/// Reports the condition of a block such as `precondition` that is false, with its error message if that
/// is a constant.
pub(crate) fn unmet(span: Span, block_type: &str, message: Option<&str>) -> Diagnostic {
    let message = match message {
        Some(text) => format!("{block_type} fails: {}", text.trim().trim_end_matches('.')),
        None => format!("{block_type} fails"),
    };
    Diagnostic::new(NAME, span, message)
}

/// Reports a value for which a condition cannot be evaluated. `reason` is `None` if it would reveal
/// a sensitive value.
pub(crate) fn not_evaluated(
    span: Span,
    name: &str,
    message: &str,
    reason: Option<&str>,
) -> Diagnostic {
    let reason = reason.map_or_default(|reason| format!(": {reason}"));
    failed(span, name, message)
        .help(format!("the condition cannot be evaluated for this value{reason}"))
}

/// Reports an object in the `expect_failures` of a test that does not fail, for a `reason`.
pub(crate) fn does_not_fail(span: Span, address: &str, reason: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("`{address}` is expected to fail, but cannot"))
        .label(reason)
        .likely_mistake()
}

/// Reports the condition of an `assert` block that needs a `reference` which a plan does not know.
pub(crate) fn assertion_before_apply(span: Span, reference: Span) -> Diagnostic {
    assertion(span, "its condition is unknown in a plan")
        .related(reference, "only known after apply")
        .help("use `command = apply` in this run, or assert on a value that the configuration sets")
        .quoting_no_secret()
}

/// Reports the condition of an `assert` block in a test.
pub(crate) fn assertion(span: Span, reason: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("this assertion cannot pass: {reason}"))
}
