//! Messages of `undecidable-query`.

use crate::diagnostic::Diagnostic;
use crate::span::Span;
use crate::text::listed;

/// The name of the lint.
pub(crate) const NAME: &str = "undecidable-query";

fn unknown(span: Span, rules: &[String]) -> Diagnostic {
    Diagnostic::new(
        NAME,
        span,
        format!("this query is always unknown for {}", listed(rules, "and")),
    )
}

/// Reports a query for a context or relation that the `rules` do not have.
pub(crate) fn no_link(span: Span, rules: &[String], name: &str) -> Diagnostic {
    unknown(span, rules)
        .help(format!("only target rules that have a link for `{name}`, or add the link"))
}

/// Reports a query with another target than the `to` of the link in `rule`.
pub(crate) fn other_target(span: Span, rules: &[String], rule: &str, to: &str) -> Diagnostic {
    unknown(span, rules).help(format!(
        "the link in `{rule}` has `to = {to}`; use exactly that, or omit the second argument"
    ))
}

/// Reports a query for a contributor that does not link to the `rules`.
pub(crate) fn no_contribution(span: Span, rules: &[String], contributor: &str) -> Diagnostic {
    unknown(span, rules).help(format!(
        "only target rules that `{contributor}` contributes to, or add a `contribution` block"
    ))
}
