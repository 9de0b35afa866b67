//! `undecidable-query`: a query that is always unknown, because a rule doesn't declare the link that it asks for.
//!
//! ```hcl
//! target { rules = [cloud.rule.bucket] }
//! assert = exists(contexts(rf.context.network))     # the rule `bucket` has no such `context` block
//! assert = !exists(relations(cloud.relation.reads)) # that link is never absent
//! ```

mod help;
mod messages;
mod outcomes;
mod verdict;

use crate::diagnostic::Diagnostic;
use crate::languages::rootform::built_in_dialects::as_of_release;
use crate::languages::rootform::passes::PolicyPass;
use crate::languages::rootform::root::{CountTest, Linked, PolicyIndex, RuleMatch, TargetedRule};
use crate::lint::declare_lint;
use std::collections::BTreeSet;

declare_lint! {
    name: "undecidable-query",
    group: Suspicious,
    summary: "policy query that is always unknown for some rules",
    languages: [Rootform],
    traits: [NeedsAllDialects],
    passes: [PolicyPass(check)],
}

fn check(linked: &Linked<'_>, policy: &PolicyIndex, out: &mut Vec<Diagnostic>) {
    out.extend(verdict::check(linked, policy).or_else(|| check_resources(linked, policy)));
    out.extend(
        policy.count_tests.all.iter().filter_map(|test| check_absence(linked, policy, test)),
    );
}

/// Reports a policy for any dialect if the repository declares a resource whose rule can answer none of its queries.
fn check_resources(linked: &Linked<'_>, policy: &PolicyIndex) -> Option<Diagnostic> {
    let RuleMatch { rule, address, location, changed_file } = linked.undecided_resource(policy)?;
    let mut diagnostic = messages::unknown_for_resource(
        policy.assertion_span,
        &rule.to_string(),
        &address,
        location,
    );

    // `--affected` has to report this for a change to any such resource, and not only to the one that is shown.
    diagnostic.add_inputs(&[], &BTreeSet::from_iter(changed_file));
    Some(as_of_release(diagnostic))
}

/// Reports a test that needs zero facts, if some of the targeted rules have a link that is never absent.
fn check_absence(
    linked: &Linked<'_>,
    policy: &PolicyIndex,
    test: &CountTest,
) -> Option<Diagnostic> {
    let (_, 0) = test.accepted.bounds()? else { return None };
    let (query, rules) = linked.counted_links(policy, test)?;

    // A value without the `prefix` is absent.
    let (never_absent, others): (Vec<TargetedRule<'_>>, Vec<_>) =
        rules.into_iter().partition(|rule| {
            rule.queried_links(query)
                .any(|link| link.is_indeterminate_if_unset && !link.may_have_prefix)
        });
    if never_absent.is_empty() {
        return None;
    }

    // A rule is only reported if all copies of its dialect agree.
    let names = &names_of(&never_absent) - &names_of(&others);
    if names.is_empty() {
        return None;
    }

    let diagnostic = messages::never_absent(test.span, &Vec::from_iter(names));
    let rests_on_table = never_absent.iter().any(|rule| linked.is_built_in(rule.owner));
    Some(if rests_on_table { as_of_release(diagnostic) } else { diagnostic })
}

fn names_of(rules: &[TargetedRule<'_>]) -> BTreeSet<String> {
    rules.iter().map(|rule| rule.name().to_string()).collect()
}
