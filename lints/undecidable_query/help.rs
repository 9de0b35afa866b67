//! Explains why a query is always unknown, and what to change.

use crate::languages::rootform::root::{
    LinkQuery, Linked, PolicyIndex, QualifiedName, TargetedRule, targeted_rules,
};
use crate::text::listed;
use std::collections::BTreeSet;

/// The change that the help proposes for a query whose second argument is not the `to` of a link.
#[derive(Clone, Copy)]
enum QueryRemedy {
    /// Replace the argument, since all targeted rules have a link with the same `to`.
    Replace,
    /// Omit the argument, since the targeted rules have different links.
    Omit,
    /// Merge the queries, since the policy has several for the context or relation.
    Merge,
}

/// Returns the help for a `query` that is always unknown for the `rules`.
pub(super) fn for_query(
    linked: &Linked<'_>,
    policy: &PolicyIndex,
    owners: &[&str],
    query: LinkQuery<'_>,
    rules: &[TargetedRule<'_>],
) -> String {
    let subject = QualifiedName::in_policy(query.subject);
    if !subject.is_context_or_relation() {
        return no_contribution(subject, rules);
    }

    // If a rule has the link, the query asks for the wrong destination.
    let linked_rule =
        rules.iter().find_map(|rule| Some((rule, rule.destinations(subject).next()?)));
    let Some((linked_rule, destination)) = linked_rule else {
        if let Some((rule, local)) =
            rules.iter().find_map(|rule| Some((rule, rule.local_namesake(subject)?)))
        {
            let [rule, local, shared] = [rule.name(), local, subject].map(|name| name.to_string());
            return local_link(&rule, &local, &shared);
        }

        // If some other targeted rule has the link, the query is right, and the target is too wide.
        let is_linked = |rule: &TargetedRule<'_>| rule.destinations(subject).next().is_some();
        let has_linked_rule = owners.iter().any(|owner| {
            linked
                .copies(owner)
                .any(|root| targeted_rules(policy, root, owner).iter().any(is_linked))
        });
        let other_links = if has_linked_rule { Vec::new() } else { link_names(rules) };

        if rules.iter().all(|rule| linked.is_built_in(rule.owner)) {
            return no_built_in_link(&subject.to_string(), &other_links);
        }
        return no_link(&subject.to_string(), &other_links);
    };

    let remedy =
        choose_remedy(linked, policy, owners, LinkQuery { to: Some(destination), ..query });
    let rule_without_link = rules.iter().find(|rule| rule.destinations(subject).next().is_none());
    other_target(
        &linked_rule.name().to_string(),
        &destination.to_string(),
        remedy,
        rule_without_link.map(|rule| rule.name().to_string()).as_deref(),
    )
}

/// Returns what to do about a wrong destination. `corrected` is the query with a destination that a rule has.
fn choose_remedy(
    linked: &Linked<'_>,
    policy: &PolicyIndex,
    owners: &[&str],
    corrected: LinkQuery<'_>,
) -> QueryRemedy {
    let subject = QualifiedName::in_policy(corrected.subject);
    let queries_for_link = policy
        .query_arguments
        .iter()
        .filter(|key| QualifiedName::in_policy(key) == subject)
        .count();

    if queries_for_link > 1 {
        QueryRemedy::Merge
    } else if linked.undecided_rules(policy, owners, corrected).is_empty() {
        QueryRemedy::Replace
    } else {
        QueryRemedy::Omit
    }
}

/// Returns the sorted names of the contexts and relations that any of the `rules` has.
fn link_names(rules: &[TargetedRule<'_>]) -> Vec<String> {
    let mut names = BTreeSet::new();
    for rule in rules {
        let links = rule.index.links.iter().filter_map(|link| rule.name_of_link(link));
        names.extend(links.map(|name| name.to_string()));
    }
    Vec::from_iter(names)
}

/// Returns the help for a context or relation that the rules do not have. They have the `other_links`.
fn no_link(name: &str, other_links: &[String]) -> String {
    if other_links.is_empty() {
        return format!("{}, or add the link", no_built_in_link(name, other_links));
    }
    format!("query a link that the rules have ({}), or add the link", listed(other_links, "or"))
}

/// Like [`no_link`], for built-in rules, to which users cannot add a link.
fn no_built_in_link(name: &str, other_links: &[String]) -> String {
    if other_links.is_empty() {
        return format!("only target rules that have a link for `{name}`");
    }
    format!(
        "query a link that the rules have ({}), or target other rules",
        listed(other_links, "or")
    )
}

/// Returns the help for a query for a `shared` context, if a `rule` has a `local` context with the same name.
fn local_link(rule: &str, local: &str, shared: &str) -> String {
    format!(
        "`{rule}` has a link for `{local}`, which is another context; write `as = {shared}` there, or query `{local}`"
    )
}

/// Returns the help for a query with another target than the `to` of the link in `rule`. `unlinked`
/// is a targeted rule that has no such link at all.
fn other_target(rule: &str, to: &str, remedy: QueryRemedy, unlinked: Option<&str>) -> String {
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

/// Returns the help for a `contributor` that does not link to the `rules`.
fn no_contribution(contributor: QualifiedName<'_>, rules: &[TargetedRule<'_>]) -> String {
    // `contributions(aws.rule.s3-bucket)`, in a policy for that bucket
    let named_rules = rules.iter().filter(|rule| rule.is_named_by(contributor));
    let intended: BTreeSet<String> =
        named_rules.flat_map(|rule| rule.contributors()).map(|name| name.to_string()).collect();
    if !intended.is_empty() {
        let names = listed(&Vec::from_iter(intended), "or");
        return format!("name the rule that contributes instead of the target itself: {names}");
    }
    format!("only target rules that `{contributor}` contributes to, or add a `contribution` block")
}
