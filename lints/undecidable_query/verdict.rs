//! Sums up the queries of a policy that some of its rules can't answer, in one diagnostic.

use super::outcomes::{Outcomes, QueryArguments};
use super::{help, messages};
use crate::diagnostic::Diagnostic;
use crate::languages::rootform::built_in_dialects::as_of_release;
use crate::languages::rootform::root::{
    LinkQuery, Linked, PolicyIndex, QualifiedName, TargetedRule, targeted_rules,
};
use crate::span::Span;
use std::collections::{BTreeMap, BTreeSet};

/// A query that is always unknown for some rules.
struct UnknownQuery<'a> {
    span: Span,
    query: LinkQuery<'a>,
    rules: Vec<TargetedRule<'a>>,
    /// Whether the policy applies to any dialect, and no dialect can answer the query.
    is_unknown_everywhere: bool,
}

/// Reports a policy with queries that are unknown for some of its rules, at the first such query.
pub(super) fn check(linked: &Linked<'_>, policy: &PolicyIndex) -> Option<Diagnostic> {
    let named_owners = linked.targeted_dialects(policy);
    let unknown: Vec<_> = linked
        .queries(policy)
        .filter_map(|(span, query)| UnknownQuery::find(linked, policy, &named_owners, span, query))
        .collect();
    let (first, others) = unknown.split_first()?;

    let is_about_all_dialects = unknown.iter().any(|query| query.is_unknown_everywhere);
    let owners = if is_about_all_dialects { linked.all_dialects() } else { named_owners };
    let unanswering_rules = unanswered_queries(linked, policy, &owners, &unknown);

    let query_count = policy.queries.len();
    let mut diagnostic = match (&first.rules[..], &policy.concept) {
        (_, Some(concept)) if others.is_empty() && first.is_unknown_everywhere => {
            let concept = QualifiedName::in_policy(concept).to_string();
            messages::unknown_for_concept(first.span, &concept, query_count)
        }
        ([rule], _) if others.is_empty() => {
            messages::unknown(first.span, &rule.name().to_string(), query_count)
        }
        _ => {
            let outcomes = outcomes_by_rule(policy, &unanswering_rules)?;
            messages::verdict(first.span, &outcomes, count_rules(linked, policy, &owners))
                .label(messages::unknown_for_some(first.rules.len()))
        }
    };

    for other in others {
        diagnostic = diagnostic.also_at(other.span, &messages::unknown_for_some(other.rules.len()));
    }
    diagnostic.set_help(help::for_query(linked, policy, &owners, first.query, &first.rules));

    let gaps = unanswering_rules.iter().flat_map(|(rule, queries)| {
        queries.iter().map(move |arguments| format!("{rule}: {}", arguments.join(", ")))
    });
    let diagnostic = diagnostic.with_subjects(gaps);

    let rests_on_table = unknown.iter().any(|query| query.rests_on_table(linked));
    Some(if rests_on_table { as_of_release(diagnostic) } else { diagnostic })
}

impl<'a> UnknownQuery<'a> {
    fn find(
        linked: &'a Linked<'_>,
        policy: &PolicyIndex,
        owners: &[&'a str],
        span: Span,
        query: LinkQuery<'a>,
    ) -> Option<Self> {
        let rules = linked.undecided_rules(policy, owners, query);
        if !rules.is_empty() {
            return Some(Self { span, query, rules, is_unknown_everywhere: false });
        }
        if linked.lacks_selected_dialect {
            return None;
        }

        let rules = linked.rules_without_any_answer(policy, query)?;
        Some(Self { span, query, rules, is_unknown_everywhere: true })
    }

    /// Checks whether the finding depends on what `rf` knows about a built-in dialect.
    fn rests_on_table(&self, linked: &Linked<'_>) -> bool {
        let mut owners =
            self.rules.iter().map(|rule| rule.owner).chain(self.query.contributor_owner());
        self.is_unknown_everywhere || owners.any(|owner| linked.is_built_in(owner))
    }
}

/// Returns the queries that each rule of the dialects `owners` can't answer, by the name of the rule. Rules
/// that can answer all of them are omitted.
fn unanswered_queries(
    linked: &Linked<'_>,
    policy: &PolicyIndex,
    owners: &[&str],
    unknown: &[UnknownQuery<'_>],
) -> BTreeMap<String, BTreeSet<QueryArguments>> {
    let mut by_rule: BTreeMap<String, BTreeSet<QueryArguments>> = BTreeMap::new();
    let mut add = |rules: &[TargetedRule<'_>], query: LinkQuery<'_>| {
        let names = [QualifiedName::in_policy(query.subject)].into_iter().chain(query.to);
        let arguments: QueryArguments = names.map(|name| name.to_string()).collect();
        for rule in rules {
            by_rule.entry(rule.name().to_string()).or_default().insert(arguments.clone());
        }
    };

    for query in unknown {
        add(&query.rules, query.query);
    }

    // If one query has brought in all dialects, their rules count for the other queries too.
    if unknown.iter().any(|query| query.is_unknown_everywhere) {
        for (_, query) in linked.queries(policy) {
            add(&linked.undecided_rules(policy, owners, query), query);
        }
    }
    by_rule
}

/// Returns the results that the assertion can have for each rule with `unanswered` queries.
fn outcomes_by_rule<'a>(
    policy: &PolicyIndex,
    unanswered: &'a BTreeMap<String, BTreeSet<QueryArguments>>,
) -> Option<Vec<(&'a str, Outcomes)>> {
    let assertion = policy.parsed_assertion()?;
    let outcomes = unanswered
        .iter()
        .map(|(rule, queries)| (rule.as_str(), Outcomes::of(&assertion.expr, queries)));
    Some(outcomes.collect())
}

/// Counts the rules of the dialects `owners` that a policy selects. The copies of a dialect count once.
fn count_rules(linked: &Linked<'_>, policy: &PolicyIndex, owners: &[&str]) -> usize {
    let rules = owners.iter().flat_map(|owner| {
        linked.copies(owner).flat_map(|root| targeted_rules(policy, root, owner))
    });
    rules.map(|rule| rule.name().to_string()).collect::<BTreeSet<_>>().len()
}
