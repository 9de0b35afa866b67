//! Tests in policies that ask for a number of facts that the links of a rule cannot establish.
//!
//! ```hcl
//! assert = length(contexts(rf.context.network)) >= 2 # the rule has one such link, whose `via` is a string
//! ```
//!
//! Contributions are not checked, because any number of resources can contribute, including none.

use super::queries::{LinkQuery, TargetedRule, targeted_rules};
use super::{CountTest, Link, Linked, PolicyIndex};
use crate::diagnostic::Diagnostic;
use crate::languages::rootform::built_in_dialects::as_of_release;
use crate::messages::constant_condition;
use crate::semantic::condition::Integers;
use std::collections::BTreeSet;

impl Linked<'_> {
    /// Reports the tests of a policy that need more facts than the rules that it targets can have.
    pub(super) fn check_counts(&self, policy: &PolicyIndex) -> Vec<Diagnostic> {
        let needs_several =
            |test: &&CountTest| test.accepted.bounds().is_some_and(|(least, _)| least >= 2);
        let tests = policy.count_tests.all.iter().filter(needs_several);
        tests.filter_map(|test| self.check_lower_bound(policy, test)).collect()
    }

    /// Returns the query whose facts a `test` compares with a number, and all rules that the policy targets.
    pub(crate) fn counted_links<'a>(
        &'a self,
        policy: &'a PolicyIndex,
        test: &CountTest,
    ) -> Option<(LinkQuery<'a>, Vec<TargetedRule<'a>>)> {
        if test.compared_with.is_some() {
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
        Some((query, rules))
    }

    fn check_lower_bound(&self, policy: &PolicyIndex, test: &CountTest) -> Option<Diagnostic> {
        let (query, rules) = self.counted_links(policy, test)?;
        let mut max_count = 0;
        for &rule in &rules {
            max_count = max_count.max(self.max_count(rule, query)?);
        }

        // If no rule has the link, `undecidable-query` reports the query.
        if max_count == 0 || test.accepted.intersects(&Integers::interval(0, max_count)) {
            return None;
        }
        let names: BTreeSet<_> = rules.iter().map(|rule| rule.name().to_string()).collect();
        let names = Vec::from_iter(names);

        let links = rules.iter().flat_map(|rule| rule.queried_links(query));
        let paths = links.filter_map(|link| Some(&*link.via.as_ref()?.name));
        // An index at the end is the likelier cause, since one before it may select the only block of its type.
        let indexed_path =
            paths.filter(|path| path.contains('[')).min_by_key(|path| !path.ends_with(']'));
        let diagnostic =
            constant_condition::unreachable_count(test.span, &names, max_count, indexed_path);

        let rests_on_table = rules.iter().any(|rule| self.is_built_in(rule.owner));
        Some(if rests_on_table { as_of_release(diagnostic) } else { diagnostic })
    }

    /// Returns the greatest number of facts that `query` can find for `rule`, if there is a known limit.
    fn max_count(&self, rule: TargetedRule<'_>, query: LinkQuery<'_>) -> Option<i64> {
        let is_single_in_schema = |link: &Link| {
            let facts =
                self.providers_of(rule.root)?.describe(rule.index, &link.via.as_ref()?.name)?;
            Some(facts.is_scalar)
        };

        let mut count = 0;
        for link in rule.queried_links(query) {
            if !link.is_single_in_table && !is_single_in_schema(link)? {
                return None;
            }
            count += 1;
        }
        Some(count)
    }
}
