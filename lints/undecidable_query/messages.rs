//! Messages of `undecidable-query`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;
use crate::text::listed;

/// The change that the help proposes for a query whose second argument is not the `to` of a link.
#[derive(Clone, Copy)]
pub(crate) enum QueryRemedy {
    /// Replace the argument, since all targeted rules have a link with the same `to`.
    Replace,
    /// Omit the argument, since the targeted rules have different links.
    Omit,
    /// Merge the queries, since the policy has several for the context or relation.
    Merge,
}

/// Reports a query that the `rules` do not support. `query_count` is the number of queries in its policy.
pub(crate) fn unknown(span: Span, rules: &[String], query_count: usize) -> Diagnostic {
    unknown_for(span, &listed(rules, "and"), query_count)
}

/// Like [`unknown`], for a query that no rule with a `concept` supports.
pub(crate) fn unknown_for_concept(span: Span, concept: &str, query_count: usize) -> Diagnostic {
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

/// Reports a test that needs a link to be absent, which it never is in the `rules`.
pub(crate) fn never_absent(span: Span, rules: &[String]) -> Diagnostic {
    let message = format!("this test can fail but never pass for {}", listed(rules, "and"));
    Diagnostic::new(NAME, span, message)
        .label("the link is never absent, because `on_null` and `on_empty` are both `\"indeterminate\"`")
        .help("set `on_null` or `on_empty` to `\"absent\"` in the link, if such a value means that there is no target")
}

/// Returns the help for a context or relation that the rules do not have. They have the `other_links`.
pub(crate) fn no_link(name: &str, other_links: &[String]) -> String {
    if other_links.is_empty() {
        return format!("{}, or add the link", no_built_in_link(name, other_links));
    }
    format!("query a link that the rules have ({}), or add the link", listed(other_links, "or"))
}

/// Like [`no_link`], for built-in rules, to which users cannot add a link.
pub(crate) fn no_built_in_link(name: &str, other_links: &[String]) -> String {
    if other_links.is_empty() {
        return format!("only target rules that have a link for `{name}`");
    }
    format!(
        "query a link that the rules have ({}), or target other rules",
        listed(other_links, "or")
    )
}

/// Returns the help for a query for a `shared` context, if a `rule` has a `local` context with the same name.
pub(crate) fn local_link(rule: &str, local: &str, shared: &str) -> String {
    format!(
        "`{rule}` has a link for `{local}`, which is another context; write `as = {shared}` there, or query `{local}`"
    )
}

/// Returns the help for a query with another target than the `to` of the link in `rule`. `unlinked`
/// is a targeted rule that has no such link at all.
pub(crate) fn other_target(
    rule: &str,
    to: &str,
    remedy: QueryRemedy,
    unlinked: Option<&str>,
) -> String {
    let advice = match remedy {
        QueryRemedy::Replace => "use exactly that, or omit the second argument",
        QueryRemedy::Omit => "to accept any `to`, omit the second argument",
        QueryRemedy::Merge => "to accept any `to`, write one query without a second argument",
    };

    let help = format!("the link in `{rule}` has `to = {to}`; {advice}");
    match unlinked {
        Some(unlinked) => {
            format!("{help}; do not target rules without the link, such as `{unlinked}`")
        }
        None => help,
    }
}

/// Returns the help for a contributor that does not link to the rules.
pub(crate) fn no_contribution(contributor: &str) -> String {
    format!("only target rules that `{contributor}` contributes to, or add a `contribution` block")
}
