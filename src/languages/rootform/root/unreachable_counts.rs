//! Tests in policies that require or forbid a number of facts that the links of a rule cannot establish.
//!
//! ```hcl
//! # The rule has one such link, whose `via` is a string.
//! assert = length(contexts(rf.context.network)) >= 2 # can't pass
//! assert = length(contexts(rf.context.network)) <= 1 # can't fail
//! ```
//!
//! Contributions are not checked, because any number of resources can contribute, including none.

use super::queries::{LinkQuery, TargetedRule, targeted_rules};
use super::{CountTest, Link, Linked, PolicyIndex};
use crate::diagnostic::Diagnostic;
use crate::languages::rootform::built_in_dialects::as_of_release;
use crate::messages::constant_condition::{CountOutcome, unreachable_count};
use crate::semantic::condition::Integers;
use std::collections::BTreeSet;

/// The greatest number of facts that a query can find for the rules that a policy targets.
struct CountLimit<'a> {
    max_count: i64,
    query: LinkQuery<'a>,
    rules: Vec<TargetedRule<'a>>,
}

impl Linked<'_> {
    /// Reports the tests of a policy that need more facts than the rules that it targets can have, and an assertion
    /// that only fails for more.
    pub(super) fn check_counts(&self, policy: &PolicyIndex) -> Vec<Diagnostic> {
        let tests = policy.count_tests.all.iter();
        let lower_bounds = tests.filter_map(|test| self.check_lower_bound(policy, test));
        lower_bounds.chain(self.check_upper_bounds(policy)).collect()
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
        let (2.., _) = test.accepted.bounds()? else { return None };
        let limit = self.count_limit(policy, test)?;
        let can_pass = test.accepted.intersects(&Integers::interval(0, limit.max_count));
        (!can_pass).then(|| self.diagnose_count(test, &limit, CountOutcome::NeverPasses))
    }

    /// Reports an assertion in which each clause has a test that can't fail. In `exists(q) && length(q) <= 1`, the
    /// second test is harmless.
    fn check_upper_bounds(&self, policy: &PolicyIndex) -> Option<Diagnostic> {
        if policy.count_tests.has_other_conditions {
            return None;
        }

        let unfailing = |test: &CountTest| {
            // A test that accepts every count has its own diagnostic.
            let rejected = Integers::interval(0, i64::MAX).without(&test.accepted);
            let (least_rejected @ 2.., _) = rejected.bounds()? else { return None };

            let limit = self.count_limit(policy, test)?;
            (limit.max_count < least_rejected)
                .then(|| self.diagnose_count(test, &limit, CountOutcome::NeverFails))
        };
        let by_clause = policy.count_tests.clauses().map(|tests| tests.iter().find_map(unfailing));
        by_clause.collect::<Option<Vec<_>>>()?.into_iter().next()
    }

    fn count_limit<'a>(
        &'a self,
        policy: &'a PolicyIndex,
        test: &CountTest,
    ) -> Option<CountLimit<'a>> {
        let (query, rules) = self.counted_links(policy, test)?;
        let mut max_count = 0;
        for &rule in &rules {
            max_count = max_count.max(self.max_count(rule, query)?);
        }

        // If no rule has the link, `undecidable-query` reports the query.
        (max_count > 0).then_some(CountLimit { max_count, query, rules })
    }

    fn diagnose_count(
        &self,
        test: &CountTest,
        limit: &CountLimit<'_>,
        outcome: CountOutcome,
    ) -> Diagnostic {
        let CountLimit { max_count, query, ref rules } = *limit;
        let names: BTreeSet<_> = rules.iter().map(|rule| rule.name().to_string()).collect();
        let names = Vec::from_iter(names);

        let links = rules.iter().flat_map(|rule| rule.queried_links(query));
        let paths = links.filter_map(|link| Some(&*link.via.as_ref()?.name));
        // An index at the end is the likelier cause, since one before it may select the only block of its type.
        let indexed_path =
            paths.filter(|path| path.contains('[')).min_by_key(|path| !path.ends_with(']'));
        let diagnostic = unreachable_count(test.span, &names, max_count, indexed_path, outcome);

        let rests_on_table = rules.iter().any(|rule| self.is_built_in(rule.owner));
        if rests_on_table { as_of_release(diagnostic) } else { diagnostic }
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
