//! Decides for each rule that a policy selects whether it can answer the assertion as a whole.
//!
//! ```hcl
//! target { concept = rf.concept.managed-database }
//! assert = exists(contexts(rf.context.network)) # `aws.rule.db-instance` has no such link
//! ```

use super::{Linked, PolicyIndex, QualifiedName, Root, TargetedRule, targeted_rules};
use crate::diagnostic::Location;
use crate::languages::rootform::builtins;
use std::path::PathBuf;

/// The queries of an assertion that a rule may answer.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum AnsweredQueries {
    /// All of them, which includes an assertion without queries.
    All,
    Some,
    None,
}

/// A resource in the repository that a built-in rule matches.
pub(crate) struct RuleMatch {
    pub(crate) rule: QualifiedName<'static>,
    /// The address of the resource, such as `aws_db_instance.ledger`.
    pub(crate) address: String,
    pub(crate) location: Location,
    /// For `--affected`, a file with this or another matched resource in a module that has changed.
    pub(crate) changed_file: Option<PathBuf>,
}

impl Linked<'_> {
    /// Returns the rules that a policy selects, including those of built-in dialects that it doesn't name.
    pub(crate) fn answers<'a>(
        &'a self,
        policy: &'a PolicyIndex,
    ) -> Vec<(TargetedRule<'a>, AnsweredQueries)> {
        let owners = if policy.targets_any_dialect() {
            self.all_dialects()
        } else {
            self.targeted_dialects(policy)
        };
        let rules = owners.into_iter().flat_map(|owner| {
            self.copies(owner).flat_map(move |root| targeted_rules(policy, root, owner))
        });

        // This omits the queries with unknown arguments, which any rule may answer.
        let mut queries: Vec<_> = self.queries(policy).map(|(_, query)| query).collect();

        // A missing dialect can have a contributor with a shared concept.
        if self.lacks_selected_dialect {
            queries.retain(|query| query.contributor_owner() != Some(builtins::OWNER));
        }

        let answered_by = |rule: TargetedRule<'_>| match queries
            .iter()
            .filter(|query| !self.may_answer(rule, **query))
            .count()
        {
            0 => AnsweredQueries::All,
            count if count == policy.queries.len() => AnsweredQueries::None,
            _ => AnsweredQueries::Some,
        };
        rules.map(|rule| (rule, answered_by(rule))).collect()
    }

    /// Returns a resource in the repository for which the assertion of a policy is always unknown.
    pub(crate) fn undecided_resource(&self, policy: &PolicyIndex) -> Option<RuleMatch> {
        // Without Terraform files, the tables of the built-in dialects need not be parsed.
        let find_resource = self.find_resource?;

        let rules = self.undecided_built_in_rules(policy);
        if rules.is_empty() { None } else { find_resource(&rules) }
    }

    /// Returns the names of the policies in `pack` for which [`Self::undecided_resource`] searches the repository.
    pub(crate) fn policies_needing_resources(&self, pack: &Root) -> Vec<String> {
        pack.policies()
            .filter(|policy| !self.undecided_built_in_rules(policy).is_empty())
            .filter_map(|policy| Some(policy.name.as_ref()?.name.to_string()))
            .collect()
    }

    /// Returns the built-in rules that a policy for any dialect selects, and that can answer none of its queries.
    fn undecided_built_in_rules<'a>(&'a self, policy: &'a PolicyIndex) -> Vec<TargetedRule<'a>> {
        // `true || unknown` passes.
        if !policy.queries_any_dialect() || policy.is_constant() {
            return Vec::new();
        }

        let undecided = self.answers(policy).into_iter().filter(|(rule, answered)| {
            *answered == AnsweredQueries::None && self.is_built_in(rule.owner)
        });
        undecided.map(|(rule, _)| rule).collect()
    }
}

impl Root {
    /// Checks whether the check of this pack may depend on the resources that its repository declares.
    pub(crate) fn may_need_resources(&self) -> bool {
        self.policies().any(PolicyIndex::queries_any_dialect)
    }
}
