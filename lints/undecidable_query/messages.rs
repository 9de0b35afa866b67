//! Messages of `undecidable-query`.

use super::NAME;
use super::outcomes::Outcomes;
use crate::diagnostic::{Diagnostic, Location};
use crate::span::Span;
use crate::text::{counted, grouped, listed, quoted};

/// Maximum number of rules that a note names for each outcome.
const MAX_NAMED: usize = 3;

/// What a rule with an unknown query can do, from the worst case to the best.
const ABILITIES: [(Outcomes, &str); 4] = [
    (Outcomes::NEITHER, "can neither pass nor violate"),
    (Outcomes::ONLY_PASS, "can only pass"),
    (Outcomes::ONLY_FAIL, "can only violate"),
    (Outcomes::BOTH, "cannot always decide"),
];

/// Reports a policy that selects `total` rules. `outcomes` has those that can't answer all of its queries.
pub(super) fn verdict(span: Span, outcomes: &[(&str, Outcomes)], total: usize) -> Diagnostic {
    let mut clauses = Vec::new();
    let mut examples = Vec::new();

    for (wanted, ability) in ABILITIES {
        let rules: Vec<&str> =
            outcomes.iter().filter(|(_, found)| *found == wanted).map(|(rule, _)| *rule).collect();
        if rules.is_empty() {
            continue;
        }

        let count = grouped(rules.len());
        clauses.push(match (&clauses[..], total) {
            ([], 1) => format!("the only targeted rule {ability} this policy"),
            ([], _) => {
                format!("{count} of the {} targeted rules {ability} this policy", grouped(total))
            }
            _ => format!("{count} more {ability} it"),
        });
        examples.push(format!("{} {ability} it", name_a_few(&rules)));
    }

    if let [_, .., last] = &mut clauses[..] {
        last.insert_str(0, "and ");
    }
    Diagnostic::new(NAME, span, clauses.join(", ")).with_note(Some(examples.join("; ").into()))
}

fn name_a_few(rules: &[impl AsRef<str>]) -> String {
    match rules.split_at_checked(MAX_NAMED) {
        Some((named, others @ [_, ..])) => {
            format!("{} and {}", quoted(named), counted(others.len(), "other"))
        }
        _ => listed(rules, "and"),
    }
}

/// Returns the label of a query in a [verdict].
pub(super) fn unknown_for_some(rule_count: usize) -> String {
    format!("always unknown for {}", counted(rule_count, "rule"))
}

/// Reports a query that a `rule` does not support. `query_count` is the number of queries in its policy.
pub(super) fn unknown(span: Span, rule: &str, query_count: usize) -> Diagnostic {
    unknown_for(span, &format!("`{rule}`"), query_count)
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
        .with_subjects([rule])
        .related_at(declaration, &format!("matched by `{rule}`, for which there is no such link"))
        .help(format!(
            "list only `rules` that have the link in the target; this leaves `{address}` unchecked"
        ))
}

/// Reports a test that needs a link to be absent, which it never is in the `rules`.
pub(super) fn never_absent(span: Span, rules: &[String]) -> Diagnostic {
    let message = format!("this test can fail but never pass for {}", name_a_few(rules));
    Diagnostic::new(NAME, span, message)
        .with_subjects(rules)
        .label("the link is never absent, because `on_null` and `on_empty` are both `\"indeterminate\"`")
        .help("set `on_null` or `on_empty` to `\"absent\"` in the link, if such a value means that there is no target")
}
