//! Messages of `invalid-call`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;
use crate::text::{counted, spelled};

/// Reports a call with fewer than `min` or more than `max` arguments.
pub(crate) fn argument_count(
    span: Span,
    name: &str,
    signature: &str,
    (min, max): (usize, Option<usize>),
    given: usize,
) -> Diagnostic {
    let (bound, count) = match max {
        Some(max) if max == min => ("", max),
        Some(max) if given > max => ("at most ", max),
        _ => ("at least ", min),
    };

    let expected = counted(count, "argument");
    Diagnostic::new(NAME, span, format!("expected {bound}{expected} for `{name}`, found {given}"))
        .help(format!("the signature is `{signature}`"))
}

/// Reports an argument with a value that the function rejects. `subject` describes the argument.
pub(crate) fn argument(span: Span, subject: &str, reason: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("invalid {subject}: {reason}"))
}

/// Reports a function that reads the file `name` as text, although the file has another encoding than UTF-8.
pub(crate) fn not_utf8(span: Span, name: &str) -> Diagnostic {
    Diagnostic::new(
        NAME,
        span,
        format!("expected UTF-8 in `{}`, found another encoding", spelled(name)),
    )
    .help("save the file as UTF-8")
}

/// Reports a call of `try` without an argument that can succeed.
pub(crate) fn no_success(span: Span) -> Diagnostic {
    Diagnostic::new(NAME, span, "all arguments of `try` fail")
        .help("add a default as the last argument")
}

/// Reports arithmetic that has no result, with the message "cannot `action`".
pub(crate) fn undefined_operation(span: Span, action: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("cannot {action}"))
}
