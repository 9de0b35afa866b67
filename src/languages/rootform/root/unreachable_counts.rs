//! Tests in policies that ask for a number of facts that the links of a rule cannot establish.
//!
//! ```hcl
//! assert = length(contexts(rf.context.network)) >= 2 # the rule has one such link, whose `via` is a string
//! assert = !exists(relations(cloud.relation.reads))  # that link is never absent
//! ```
//!
//! Contributions are not checked, because any number of resources can contribute, including none.

use super::undecidable_queries::{LinkQuery, TargetedRule, targeted_rules};
use super::{CountTest, Linked, PolicyIndex};
use crate::diagnostic::Diagnostic;
use crate::messages::{constant_condition, undecidable_query};
use crate::semantic::condition::Integers;
use std::collections::BTreeSet;

impl Linked<'_> {
    /// Reports the tests of a policy that are never true for the rules that it targets.
    pub(super) fn check_counts(&self, policy: &PolicyIndex) -> Vec<Diagnostic> {
        policy.count_tests.all.iter().filter_map(|test| self.check_count(policy, test)).collect()
    }

    fn check_count(&self, policy: &PolicyIndex, test: &CountTest) -> Option<Diagnostic> {
        let (least, greatest) = test.accepted.bounds()?;
        if test.compared_with.is_some() || (greatest > 0 && least < 2) {
            return None;
        }

        let query = self.read_query(policy.arguments_of(test.query))?;
        if query.contributor_owner().is_some() {
            return None;
        }

        let mut rules = Vec::new();
        for owner in self.targeted_dialects(policy) {
            for root in self.copies(owner) {
                // A mistake in the dialect may hide a link.
                if !root.is_resolved() {
                    return None;
                }
                rules.extend(targeted_rules(policy, root, owner));
            }
        }

        if greatest == 0 {
            check_absence(test, query, &rules)
        } else {
            self.check_lower_bound(test, query, &rules)
        }
    }

    /// Reports a test that needs more facts than any of the `rules` can have.
    fn check_lower_bound(
        &self,
        test: &CountTest,
        query: LinkQuery<'_>,
        rules: &[TargetedRule<'_>],
    ) -> Option<Diagnostic> {
        let mut max_count = 0;
        for &rule in rules {
            max_count = max_count.max(self.max_count(rule, query)?);
        }

        // If no rule has the link, `undecidable-query` reports the query.
        if max_count == 0 || test.accepted.intersects(&Integers::interval(0, max_count)) {
            return None;
        }
        let names = Vec::from_iter(names_of(rules.iter()));
        Some(constant_condition::unreachable_count(test.span, &names, max_count))
    }

    /// Returns the greatest number of facts that `query` can find for `rule`, if there is a known limit.
    fn max_count(&self, rule: TargetedRule<'_>, query: LinkQuery<'_>) -> Option<i64> {
        let providers = self.providers_of(rule.root)?;

        let mut count = 0;
        for link in rule.queried_links(query) {
            if !providers.describe(rule.index, &link.via.as_ref()?.name)?.is_scalar {
                return None;
            }
            count += 1;
        }
        Some(count)
    }
}

/// Reports a test that needs zero facts, if some of the `rules` have a link that is never absent.
fn check_absence(
    test: &CountTest,
    query: LinkQuery<'_>,
    rules: &[TargetedRule<'_>],
) -> Option<Diagnostic> {
    // A value without the `prefix` is absent.
    let (never_absent, others): (Vec<&TargetedRule<'_>>, Vec<_>) = rules.iter().partition(|rule| {
        rule.queried_links(query)
            .any(|link| link.is_indeterminate_if_unset && !link.may_have_prefix)
    });
    if never_absent.is_empty() {
        return None;
    }

    // A rule is only reported if all copies of its dialect agree.
    let names = &names_of(never_absent.into_iter()) - &names_of(others.into_iter());
    (!names.is_empty()).then(|| undecidable_query::never_absent(test.span, &Vec::from_iter(names)))
}

fn names_of<'r, 'a: 'r>(rules: impl Iterator<Item = &'r TargetedRule<'a>>) -> BTreeSet<String> {
    rules.map(|rule| rule.name().to_string()).collect()
}
