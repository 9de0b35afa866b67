//! Finds the rules that a policy selects, and which of them can answer its queries.
//!
//! ```hcl
//! target { rules = [cloud.rule.bucket] }
//! assert = exists(contexts(rf.context.network)) # the rule `bucket` has no such `context` block
//! ```
//!
//! A *link* is a `context`, `relation` or `contribution` block of a rule, and its *destination* is its `to`. A query is
//! *undecided* for a rule without a link that the query could find. The *owner* of a rule is the name of its dialect.
//! Several dialects with the same name are *copies*, and an answer has to hold for all of them.

use super::policy_index::PolicyIndex;
use super::{Key, Link, Linked, Root, RuleIndex};
use crate::languages::rootform::built_in_dialects::BUILT_IN_DIALECTS;
use crate::languages::rootform::builtins;
use crate::languages::rootform::model::EmissionKind;
use crate::languages::rootform::typing::SymbolKind;
use crate::span::Span;
use std::collections::BTreeSet;
use std::fmt::{self, Display, Formatter};

impl Linked<'_> {
    /// Returns the names of the policies in `pack` with a query that only a missing dialect could answer.
    pub(crate) fn policies_for_missing_dialects(&self, pack: &Root) -> Vec<String> {
        if !self.lacks_selected_dialect {
            return Vec::new();
        }

        let has_no_answer = |policy: &&PolicyIndex| {
            self.queries(policy)
                .any(|(_, query)| self.rules_without_any_answer(policy, query).is_some())
        };
        pack.policies()
            .filter(has_no_answer)
            .filter_map(|policy| Some(policy.name.as_ref()?.name.to_string()))
            .collect()
    }

    /// Returns the rules of all dialects that a policy for a shared concept selects, unless one of them may answer
    /// the `query`.
    pub(crate) fn rules_without_any_answer(
        &self,
        policy: &PolicyIndex,
        query: LinkQuery<'_>,
    ) -> Option<Vec<TargetedRule<'_>>> {
        if !policy.targets_any_dialect() {
            return None;
        }

        let mut rules = Vec::new();
        for owner in self.all_dialects() {
            for root in self.copies(owner) {
                let targeted = targeted_rules(policy, root, owner);
                if !root.is_resolved() || targeted.iter().any(|rule| self.may_answer(*rule, query))
                {
                    return None;
                }
                rules.extend(targeted);
            }
        }
        Some(rules)
    }

    /// Checks whether a query may have a result for `rule` in a plan with the resources of all known dialects.
    pub(super) fn may_answer(&self, rule: TargetedRule<'_>, query: LinkQuery<'_>) -> bool {
        // A mistake in the dialect may hide a link.
        if !rule.root.is_resolved() {
            return true;
        }
        if query.contributor_owner() != Some(builtins::OWNER) {
            return self.may_decide(rule, query);
        }

        let mut roots = self.all_dialects().into_iter().flat_map(|owner| self.copies(owner));
        roots.any(|root| rule.may_receive(query.subject, root))
    }

    /// Returns the sorted names of the dialects that were found or are built in.
    pub(crate) fn all_dialects(&self) -> Vec<&str> {
        let built_in = BUILT_IN_DIALECTS.iter().map(|dialect| dialect.name);
        let names: BTreeSet<&str> = built_in.chain(self.dialects.keys().copied()).collect();
        Vec::from_iter(names)
    }

    /// Returns the sorted names of the dialects whose rules a policy can select.
    pub(crate) fn targeted_dialects<'a>(&'a self, policy: &'a PolicyIndex) -> Vec<&'a str> {
        let mut owners: Vec<&str> = if policy.targets_built_in_concept() {
            // A built-in dialect only counts if the policy names it, since no plan has the resources of all providers.
            self.dialects.keys().copied().chain(policy.named_dialects()).collect()
        } else {
            policy.selectors().iter().filter_map(Key::owner).collect()
        };

        owners.retain(|owner| policy.allows(owner));
        owners.sort_unstable();
        owners.dedup();
        owners
    }

    /// Returns the queries of a policy whose arguments are all known, each with its span.
    pub(crate) fn queries<'k>(
        &self,
        policy: &'k PolicyIndex,
    ) -> impl Iterator<Item = (Span, LinkQuery<'k>)> {
        policy.queries.iter().filter_map(move |call| {
            let arguments = &policy.query_arguments[call.arguments.clone()];
            Some((call.span, self.read_query(arguments)?))
        })
    }

    /// Returns the query with these `arguments`, unless they refer to a dialect or a symbol that is not known.
    pub(crate) fn read_query<'k>(&self, arguments: &'k [Key]) -> Option<LinkQuery<'k>> {
        let subject = arguments.first()?;

        let is_available = |owner: &str| owner == builtins::OWNER || self.is_available(owner);
        if !arguments.iter().filter_map(Key::owner).all(is_available) {
            return None;
        }
        if arguments.iter().any(|key| self.is_missing_from_table(key)) {
            return None;
        }
        Some(LinkQuery { subject, to: arguments.get(1).map(QualifiedName::in_policy) })
    }

    /// Returns the rules of the dialects `owners` that a policy selects, and for which `query` is always unknown.
    pub(crate) fn undecided_rules<'a>(
        &'a self,
        policy: &PolicyIndex,
        owners: &[&'a str],
        query: LinkQuery<'_>,
    ) -> Vec<TargetedRule<'a>> {
        owners.iter().flat_map(|owner| self.undecided_in_all_copies(policy, owner, query)).collect()
    }

    /// Returns the rules for which `query` is always unknown in each dialect with the name `owner`.
    fn undecided_in_all_copies<'a>(
        &'a self,
        policy: &PolicyIndex,
        owner: &'a str,
        query: LinkQuery<'_>,
    ) -> Vec<TargetedRule<'a>> {
        let mut common_rules: Option<Vec<TargetedRule<'_>>> = None;

        for root in self.copies(owner) {
            let mut rules = targeted_rules(policy, root, owner);
            if let Some(earlier) = &common_rules {
                rules.retain(|rule| {
                    earlier.binary_search_by_key(&rule.label, |earlier| earlier.label).is_ok()
                });
            }
            rules.retain(|rule| !self.may_decide(*rule, query));

            // A mistake in the dialect may hide a link.
            if rules.is_empty() || !root.is_resolved() {
                return Vec::new();
            }

            rules.sort_by_key(|rule| rule.label);
            common_rules = Some(rules);
        }

        common_rules.unwrap_or_default()
    }

    /// Checks whether a query may have a result for `rule`.
    fn may_decide(&self, rule: TargetedRule<'_>, query: LinkQuery<'_>) -> bool {
        let subject = QualifiedName::in_policy(query.subject);
        if subject.is_context_or_relation() {
            rule.queried_links(query).next().is_some()
        } else {
            self.may_have_contribution(rule, query.subject)
        }
    }

    /// Checks whether `contributions(contributor)` may find a contribution to `rule`.
    fn may_have_contribution(&self, rule: TargetedRule<'_>, contributor: &Key) -> bool {
        let contributor_owner = QualifiedName::in_policy(contributor).owner;
        let receives_from = |root: &Root| rule.may_receive(contributor, root);
        let has_built_in_concept =
            rule.concept().is_some_and(|concept| concept.owner == builtins::OWNER);

        // Other dialects can only contribute to a built-in concept.
        if contributor_owner == rule.owner || !has_built_in_concept {
            return receives_from(rule.root);
        }
        if contributor_owner != builtins::OWNER {
            return self.copies(contributor_owner).any(receives_from);
        }

        // Any dialect can have rules for a built-in contributor, even a dialect that is not available.
        !self.complete
            || self.lacks_selected_dialect
            || receives_from(rule.root)
            || self.dialects.values().flatten().any(|dialect| receives_from(dialect.root))
    }
}

/// The arguments of a query such as `relations(cloud.relation.reads, cloud.concept.topic)`.
#[derive(Clone, Copy)]
pub(crate) struct LinkQuery<'a> {
    /// A context, a relation, or the concept or rule of a contributor.
    pub(crate) subject: &'a Key,
    /// The destination that the link must have.
    pub(crate) to: Option<QualifiedName<'a>>,
}

impl<'a> LinkQuery<'a> {
    /// Returns `cloud` for `contributions(cloud.rule.policy)`, and `None` for a context or a relation.
    pub(crate) fn contributor_owner(self) -> Option<&'a str> {
        let subject = QualifiedName::in_policy(self.subject);
        if subject.is_context_or_relation() { None } else { Some(subject.owner) }
    }
}

/// A symbol with its owner, such as `aws.rule.subnet`.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct QualifiedName<'a> {
    owner: &'a str,
    kind: SymbolKind,
    name: &'a str,
}

impl<'a> QualifiedName<'a> {
    /// Returns the symbol that `key` refers to in the dialect `owner`.
    fn in_dialect(key: &'a Key, owner: &'a str) -> Self {
        Self { owner: key.owner().unwrap_or(owner), kind: key.kind, name: &key.name.name }
    }

    /// Returns the symbol that `key` refers to in a policy, where each valid reference has an owner.
    pub(crate) fn in_policy(key: &'a Key) -> Self {
        Self::in_dialect(key, "")
    }

    pub(crate) const fn of_rule(owner: &'a str, name: &'a str) -> Self {
        Self { owner, kind: SymbolKind::Rule, name }
    }

    pub(crate) fn is_context_or_relation(self) -> bool {
        matches!(self.kind, SymbolKind::Context | SymbolKind::Relation)
    }
}

impl Display for QualifiedName<'_> {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}.{}", self.owner, self.kind.word(), self.name)
    }
}

/// Returns the rules of the dialect `root` that the target of a policy selects.
pub(crate) fn targeted_rules<'a>(
    policy: &PolicyIndex,
    root: &'a Root,
    owner: &'a str,
) -> Vec<TargetedRule<'a>> {
    let wanted_concept = policy.concept.as_ref().map(QualifiedName::in_policy);
    let mut rules = Vec::new();

    for (_, index) in policy.selectors().iter().flat_map(|key| root.rules_of(key)) {
        let Some(name) = &index.name else { continue };
        if index.matching.is_none() {
            continue;
        }

        let rule = TargetedRule { root, owner, label: &name.name, index };
        if wanted_concept.is_none() || rule.concept() == wanted_concept {
            rules.push(rule);
        }
    }

    rules
}

/// A rule that a policy applies to.
#[derive(Clone, Copy)]
pub(crate) struct TargetedRule<'a> {
    /// The dialect of the rule, whose name is `owner`.
    pub(crate) root: &'a Root,
    pub(crate) owner: &'a str,
    label: &'a str,
    pub(crate) index: &'a RuleIndex,
}

impl<'a> TargetedRule<'a> {
    pub(crate) fn name(self) -> QualifiedName<'a> {
        QualifiedName::of_rule(self.owner, self.label)
    }

    fn concept(self) -> Option<QualifiedName<'a>> {
        Some(QualifiedName::in_dialect(self.index.concept.as_ref()?, self.owner))
    }

    /// Returns the `to` of each link of the rule that has this context or relation.
    pub(crate) fn destinations(
        self,
        wanted: QualifiedName<'_>,
    ) -> impl Iterator<Item = QualifiedName<'a>> {
        self.index
            .links
            .iter()
            .filter(move |link| self.name_of_link(link) == Some(wanted))
            .filter_map(move |link| Some(QualifiedName::in_dialect(link.to.as_ref()?, self.owner)))
    }

    /// Returns the links of the rule that a query for a context or relation asks for.
    pub(crate) fn queried_links(self, query: LinkQuery<'_>) -> impl Iterator<Item = &'a Link> {
        let subject = QualifiedName::in_policy(query.subject);
        self.index.links.iter().filter(move |link| {
            let to = link.to.as_ref().map(|to| QualifiedName::in_dialect(to, self.owner));
            self.name_of_link(link) == Some(subject) && (query.to.is_none() || query.to == to)
        })
    }

    /// Returns the link of the rule that has the name of a `shared` context, but belongs to the dialect of the rule.
    pub(crate) fn local_namesake(self, shared: QualifiedName<'_>) -> Option<QualifiedName<'a>> {
        let mut names = self.index.links.iter().filter_map(|link| self.name_of_link(link));
        names.find(|local| {
            shared.owner == builtins::OWNER
                && (local.owner, local.kind, local.name) == (self.owner, shared.kind, shared.name)
        })
    }

    /// Returns the context or relation in the `as` or in the label of a link.
    pub(crate) fn name_of_link(self, link: &'a Link) -> Option<QualifiedName<'a>> {
        if let Some(key) = &link.symbol {
            return Some(QualifiedName::in_dialect(key, self.owner));
        }
        Some(QualifiedName {
            owner: self.owner,
            kind: link.kind.symbol_kind()?,
            name: link.label.as_deref()?,
        })
    }

    /// Checks whether `name` is the rule itself or its concept.
    pub(crate) fn is_named_by(self, name: QualifiedName<'_>) -> bool {
        name == self.name() || Some(name) == self.concept()
    }

    /// Returns the rules of its own dialect that contribute to this rule.
    pub(crate) fn contributors(self) -> impl Iterator<Item = QualifiedName<'a>> {
        let rules = self.root.all_rules().map(|(_, rule)| rule);
        rules.filter(move |rule| self.receives_from(rule, self.owner)).filter_map(move |rule| {
            Some(QualifiedName::of_rule(self.owner, &rule.name.as_ref()?.name))
        })
    }

    /// Checks whether a `contributor` in the dialect `root` may contribute to this rule.
    fn may_receive(self, contributor: &Key, root: &Root) -> bool {
        let owner = root.names.owner.as_deref().unwrap_or_default();
        let has_contribution =
            root.rules_of(contributor).into_iter().any(|(_, rule)| self.receives_from(rule, owner));

        has_contribution || !root.is_resolved()
    }

    /// Checks whether a rule of the dialect `owner` has a `contribution` to this rule.
    fn receives_from(self, contributor: &RuleIndex, owner: &str) -> bool {
        contributor
            .links
            .iter()
            .filter(|link| link.kind == EmissionKind::Contribution)
            .filter_map(|link| link.to.as_ref())
            .any(|to| self.is_named_by(QualifiedName::in_dialect(to, owner)))
    }
}
