//! Which rules of a provider can be expected to hold in releases that are newer than the built-in ones.
//!
//! A rule is *stable* if no built-in release has changed it, from the end of the previous major version on.

use super::release::SchemaRelease;
use super::{DefinitionKind, MemberRules, ProviderSchema, builtin};
use super::{SchemaMember, VersionFit};
use crate::version::Version;
use std::sync::Arc;

/// Words in the names of arguments whose allowed values follow the offers of a cloud.
const GROWING_LISTS: [&str; 9] = [
    "instance_class",
    "instance_type",
    "location",
    "machine",
    "node_type",
    "region",
    "runtime",
    "sku",
    "version",
];

/// A rule that providers relax so often that it only applies to newer releases if it is stable.
#[derive(Clone, Copy)]
pub(crate) enum ChangeableRule {
    /// The list of allowed values.
    Values,
    /// The regular expression for a string.
    Pattern,
}

impl ChangeableRule {
    fn is_in(self, rules: &MemberRules) -> bool {
        match self {
            Self::Values => !rules.values.is_empty(),
            Self::Pattern => rules.pattern.is_some(),
        }
    }

    fn is_same_in(self, old: &MemberRules, new: &MemberRules) -> bool {
        match self {
            Self::Values => {
                old.values.len() == new.values.len()
                    && old.values.iter().all(|value| new.values.contains(value))
            }
            Self::Pattern => old.pattern == new.pattern,
        }
    }
}

impl ProviderSchema {
    /// Checks whether a rule of the member at `path` is stable. The path starts with the name of a definition.
    pub(crate) fn is_stable(
        &self,
        rule: ChangeableRule,
        kind: DefinitionKind,
        path: &[&str],
    ) -> bool {
        let members: Vec<_> =
            self.compared_exports().filter_map(|export| export.member_at(kind, path)).collect();

        // Only releases with the rule are compared: the others predate it, or their rules were not learned.
        let history: Vec<&MemberRules> = members
            .iter()
            .filter_map(|member| member.rules())
            .filter(|rules| rule.is_in(rules))
            .collect();

        // A single release does not show whether the rule changes.
        let [first, _, ..] = history[..] else { return false };
        if !history[1..].iter().all(|later| rule.is_same_in(first, later)) {
            return false;
        }

        match rule {
            ChangeableRule::Values => !is_growing_list(&members[0].name, first),
            ChangeableRule::Pattern => true,
        }
    }

    /// Returns the first major version whose rules are built in.
    pub(crate) fn first_major_with_rules(&self) -> Option<u64> {
        builtin::first_major_with_rules(builtin::schema_address(self.address()))
    }

    /// Returns the first built-in release after this schema in which the member at `path` lists `value` as allowed.
    pub(crate) fn later_release_allowing(
        &self,
        value: &str,
        kind: DefinitionKind,
        path: &[&str],
    ) -> Option<&'static Version> {
        let allows_value = |export: &&SchemaRelease| {
            let member = export.member_at(kind, path);
            let rules = member.as_ref().and_then(|member| member.rules());
            rules.is_some_and(|rules| rules.values.iter().any(|allowed| allowed == value))
        };

        self.later_exports().find(allows_value).map(|export| &export.version)
    }

    /// Returns the member at `path` in each later built-in release whose rules the version in use might already have.
    pub(crate) fn members_with_later_rules(
        &self,
        kind: DefinitionKind,
        path: &[&str],
    ) -> Vec<Arc<SchemaMember>> {
        let may_be_newer = self.fit_of_rules() == VersionFit::Uncertain
            && !builtin::is_last_release(self.address(), &self.newest().version);
        if !may_be_newer {
            return Vec::new();
        }

        let members = self.later_exports().filter_map(|export| export.member_at(kind, path));
        members.filter(|member| member.rules().is_some()).collect()
    }

    fn later_exports(&self) -> impl Iterator<Item = &'static SchemaRelease> {
        builtin::exports(builtin::schema_address(self.address()))
            .filter(|export| export.version > self.newest().version)
    }

    /// Returns the built-in exports of the major versions in use, after the last export of an earlier version.
    /// Bindings are left out, since they only repeat the rules of an export.
    fn compared_exports(&self) -> impl Iterator<Item = &'static SchemaRelease> {
        let address = builtin::schema_address(self.address());
        let majors = self.oldest().major_of_rules()..=self.newest().major_of_rules();

        let previous =
            builtin::exports(address).rfind(|export| export.version.major < *majors.start());
        let in_use =
            builtin::exports(address).filter(move |export| majors.contains(&export.version.major));
        previous.into_iter().chain(in_use)
    }
}

/// Checks whether the argument `name` takes a list of versions, machine types or regions.
fn is_growing_list(name: &str, rules: &MemberRules) -> bool {
    let padded_name = format!("_{name}_");
    if GROWING_LISTS.iter().any(|words| padded_name.contains(&format!("_{words}_"))) {
        return true;
    }

    // Most values in such a list have both letters and digits, such as `TLS1_2` and `gp3`.
    let numbered_count = rules
        .values
        .iter()
        .filter_map(|value| value.as_str())
        .filter(|text| {
            text.contains(|c: char| c.is_ascii_digit()) && text.contains(char::is_alphabetic)
        })
        .count();
    2 * numbered_count > rules.values.len()
}
