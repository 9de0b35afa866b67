//! Messages of `limit-exceeded`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::messages::{invalid_expression, invalid_policy};
use crate::span::Span;
use crate::text::grouped;

/// Limit of the Rootform language.
pub(crate) struct Limit<'a> {
    /// Subject of the message, such as "an expression".
    pub(crate) what: &'a str,
    /// Counted unit in the plural.
    pub(crate) unit: &'a str,
    /// Maximum count.
    pub(crate) max: usize,
}

/// Reports a value that exceeds a limit. `found` is `None` if the actual count is unknown.
pub(crate) fn exceeded(
    span: Span,
    Limit { what, unit, max }: &Limit<'_>,
    found: Option<usize>,
    code: &'static str,
) -> Diagnostic {
    let found = found.map(|found| format!(", found {}", grouped(found))).unwrap_or_default();
    let message = format!("{what} must have at most {} {unit}{found}", grouped(*max));
    Diagnostic::new(NAME, span, message).code(code)
}

/// Reports an expression that exceeds a limit.
pub(crate) fn expression(
    span: Span,
    (unit, max): (&str, usize),
    found: Option<usize>,
    code: &'static str,
) -> Diagnostic {
    let diagnostic = exceeded(span, &Limit { what: "an expression", unit, max }, found, code);
    let block = match code {
        invalid_expression::CODE => "rule",
        invalid_policy::CODE => "policy",
        _ => return diagnostic,
    };
    diagnostic.help(if unit == "levels of nesting" {
        format!("group operands with parentheses or split the {block}")
    } else {
        format!("split the {block}")
    })
}
