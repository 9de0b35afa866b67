//! Which rules of a provider can be expected to hold in releases that are newer than the built-in ones.
//!
//! A rule is *stable* if no built-in release has changed it, from the end of the previous major version on.

use super::{Kind, Provider, Rules, builtin};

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
pub(crate) enum Changeable {
    Values,
    Pattern,
}

impl Provider {
    /// Checks whether a rule of the member at `path` is stable. The path starts with the name of a definition.
    pub(crate) fn is_stable(&self, rule: Changeable, kind: Kind, path: &[&str]) -> bool {
        // Bindings only repeat the rules of an export.
        let all = || builtin::exports(builtin::original(self.address()));
        let majors = self.releases[0].major_of_rules()
            ..=self.releases[self.releases.len() - 1].major_of_rules();
        let previous = all().rfind(|release| release.version.major < *majors.start());
        let in_use = all().filter(|release| majors.contains(&release.version.major));

        let compared = previous.into_iter().chain(in_use);
        let members: Vec<_> =
            compared.filter_map(|release| release.member_at(kind, path)).collect();

        // Only releases with the rule are compared: the others predate it, or their rules were not learned.
        let has_rule = |rules: &&Rules| match rule {
            Changeable::Values => !rules.values.is_empty(),
            Changeable::Pattern => rules.pattern.is_some(),
        };
        let rules: Vec<&Rules> =
            members.iter().filter_map(|member| member.rules()).filter(has_rule).collect();
        // At least two releases must have the rule, since one does not show whether it changes.
        let [first, later @ ..] = &rules[..] else { return false };

        let is_unchanged = |other: &&Rules| match rule {
            Changeable::Values => has_same_values(first, other),
            Changeable::Pattern => first.pattern == other.pattern,
        };
        let will_grow =
            matches!(rule, Changeable::Values) && is_growing_list(&members[0].name, first);
        !later.is_empty() && later.iter().all(is_unchanged) && !will_grow
    }
}

fn has_same_values(a: &Rules, b: &Rules) -> bool {
    a.values.len() == b.values.len() && a.values.iter().all(|value| b.values.contains(value))
}

/// Checks for a list of versions, machine types or regions. Most of these have numbers in their names, such as
/// `TLS1_2` and `gp3`.
fn is_growing_list(name: &str, rules: &Rules) -> bool {
    let is_numbered = |text: &&str| {
        text.contains(|c: char| c.is_ascii_digit()) && text.contains(char::is_alphabetic)
    };
    let numbered = rules.values.iter().filter_map(|value| value.as_str()).filter(is_numbered);
    GROWING_LISTS.iter().any(|words| format!("_{name}_").contains(&format!("_{words}_")))
        || 2 * numbered.count() > rules.values.len()
}
