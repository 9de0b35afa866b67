//! Messages of `undecidable-query`.

use super::NAME;
use crate::diagnostic::{Diagnostic, Location};
use crate::span::Span;
use crate::text::listed;

/// Reports a query that the `rules` do not support. `query_count` is the number of queries in its policy.
pub(super) fn unknown(span: Span, rules: &[String], query_count: usize) -> Diagnostic {
    unknown_for(span, &listed(rules, "and"), query_count)
}

/// Like [`unknown`], for a query that no rule with a `concept` supports.
pub(super) fn unknown_for_concept(span: Span, concept: &str, query_count: usize) -> Diagnostic {
    unknown_for(span, &format!("every rule with `{concept}`"), query_count)
}

fn unknown_for(span: Span, rules: &str, query_count: usize) -> Diagnostic {
    let message = format!("this query is always unknown for {rules}");
    let label = if query_count > 1 {
        "neither a pass nor a violation, unless another query decides"
    } else {
        "neither a pass nor a violation"
    };
    Diagnostic::new(NAME, span, message).label(label)
}

/// Reports an assertion if the `rule` for the resource with this `address` supports none of its queries.
pub(super) fn unknown_for_resource(
    span: Span,
    rule: &str,
    address: &str,
    declaration: Location,
) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("this assertion is always unknown for `{address}`"))
        .label("neither a pass nor a violation")
        .related_at(declaration, &format!("matched by `{rule}`, for which there is no such link"))
        .help(format!(
            "list only `rules` that have the link in the target; this leaves `{address}` unchecked"
        ))
}

/// Reports a test that needs a link to be absent, which it never is in the `rules`.
pub(super) fn never_absent(span: Span, rules: &[String]) -> Diagnostic {
    let message = format!("this test can fail but never pass for {}", listed(rules, "and"));
    Diagnostic::new(NAME, span, message)
        .label("the link is never absent, because `on_null` and `on_empty` are both `\"indeterminate\"`")
        .help("set `on_null` or `on_empty` to `\"absent\"` in the link, if such a value means that there is no target")
}
