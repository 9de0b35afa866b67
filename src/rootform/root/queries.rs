//! Queries of policies that are always unknown, because no rule declares the link that they ask for.

use super::file_index::{Key, TargetNames};
use super::{Link, Linked, Root, RuleIndex};
use crate::diagnostic::Diagnostic;
use crate::messages::undecidable_query::{self, Remedy};
use crate::rootform::builtins;
use crate::rootform::model::EmissionKind;
use crate::rootform::typing::SymbolKind;
use crate::sort;

/// Owner, kind and name of a symbol.
type Qualified<'a> = (&'a str, SymbolKind, &'a str);

/// Returns the symbol that `key` refers to in the dialect `owner`.
fn qualified<'a>(key: &'a Key, owner: &'a str) -> Qualified<'a> {
    (key.owner().unwrap_or(owner), key.kind, &key.name.name)
}

fn written((owner, kind, name): Qualified<'_>) -> String {
    format!("{owner}.{}.{name}", kind.word())
}

/// Rule that a policy applies to.
#[derive(Clone, Copy)]
struct Targeted<'a> {
    root: &'a Root,
    owner: &'a str,
    name: &'a str,
    rule: &'a RuleIndex,
}

impl<'a> Targeted<'a> {
    fn symbol(self) -> Qualified<'a> {
        (self.owner, SymbolKind::Rule, self.name)
    }

    fn concept(self) -> Option<Qualified<'a>> {
        Some(qualified(self.rule.concept.as_ref()?, self.owner))
    }

    /// Returns `to` of its links that have this context or relation.
    fn destinations(self, wanted: Qualified<'_>) -> impl Iterator<Item = Qualified<'a>> {
        let name = move |link: &'a Link| match &link.symbol {
            Some(key) => Some(qualified(key, self.owner)),
            None => Some((self.owner, link.kind.symbol_kind()?, link.label.as_deref()?)),
        };
        let links = self.rule.links.iter().filter(move |link| name(link) == Some(wanted));
        links.filter_map(move |link| Some(qualified(link.to.as_ref()?, self.owner)))
    }

    /// Checks whether a `contributor` in the dialect `root` can contribute to it.
    fn receives(self, contributor: &Key, root: &Root) -> bool {
        let owner = root.names.owner.as_deref().unwrap_or_default();
        let links = root.rules_of(contributor).into_iter().flat_map(|(_, rule)| &rule.links);
        links
            .filter(|link| link.kind == EmissionKind::Contribution)
            .filter_map(|link| Some(qualified(link.to.as_ref()?, owner)))
            .any(|to| to == self.symbol() || Some(to) == self.concept())
            || !root.is_resolved()
    }
}

impl TargetNames {
    /// Checks whether rules of any dialect can be targets.
    fn is_open(&self) -> bool {
        self.rules.is_empty() && self.concept.as_ref().and_then(Key::owner) == Some(builtins::OWNER)
    }

    /// Returns the concept or the rules that the target lists.
    fn selectors(&self) -> &[Key] {
        if self.rules.is_empty() { self.concept.as_slice() } else { &self.rules }
    }

    fn rules_in<'a>(&self, root: &'a Root, owner: &'a str) -> impl Iterator<Item = Targeted<'a>> {
        let concept = self.concept.as_ref().map(|key| qualified(key, ""));
        let rules = self.selectors().iter().flat_map(|key| root.rules_of(key));
        rules
            .filter(|(_, rule)| rule.matching.is_some())
            .filter_map(move |(_, rule)| {
                Some(Targeted { root, owner, name: &rule.name.as_ref()?.name, rule })
            })
            .filter(move |rule| concept.is_none() || rule.concept() == concept)
    }

    /// Returns the help for a query for `wanted` that is unknown for the `rules`. `fits_all` checks
    /// whether all targeted rules support a second argument.
    fn help<'a>(
        &self,
        wanted: Qualified<'_>,
        rules: &[Targeted<'a>],
        fits_all: impl FnOnce(Qualified<'a>) -> bool,
    ) -> String {
        let name = written(wanted);
        if matches!(wanted.1, SymbolKind::Concept | SymbolKind::Rule) {
            return undecidable_query::no_contribution(&name);
        }

        let mut links = rules.iter().map(|rule| (rule.symbol(), rule.destinations(wanted).next()));
        let Some((rule, to)) = links.clone().find_map(|(rule, to)| Some((rule, to?))) else {
            return undecidable_query::no_link(&name);
        };

        let remedy = if self.queries.iter().filter(|key| qualified(key, "") == wanted).count() > 1 {
            Remedy::Merge
        } else if fits_all(to) {
            Remedy::Replace
        } else {
            Remedy::Omit
        };
        let unlinked = links.find(|(_, to)| to.is_none()).map(|(rule, _)| written(rule));
        undecidable_query::other_target(&written(rule), &written(to), remedy, unlinked.as_deref())
    }
}

impl Root {
    /// Checks whether a policy applies to dialects that the pack does not name.
    pub(crate) fn targets_any_dialect(&self) -> bool {
        let mut targets = self.files.iter().flat_map(|index| &index.targets);
        targets.any(|target| target.is_open() && target.dialects.is_none())
    }
}

impl Linked<'_> {
    /// Reports the queries of a policy that are unknown for some of its rules.
    pub(super) fn undecidable(&self, target: &TargetNames) -> Vec<Diagnostic> {
        let mut owners: Vec<&str> = if target.is_open() {
            self.dialects.keys().copied().collect()
        } else {
            target.selectors().iter().filter_map(Key::owner).collect()
        };
        owners.retain(|owner| target.allows(owner));
        owners.sort_unstable();
        owners.dedup();

        let mut found = Vec::new();
        for (span, arguments) in &target.calls {
            let [first, to @ ..] = &target.queries[arguments.clone()] else { continue };
            let is_known = |owner| owner == builtins::OWNER || self.dialects.contains_key(owner);
            if !to.iter().chain([first]).filter_map(Key::owner).all(is_known) {
                continue;
            }

            let unsupported = |to| {
                owners.iter().flat_map(move |owner| self.unsupported(target, owner, first, to))
            };
            let rules: Vec<_> = unsupported(to.first().map(|to| qualified(to, ""))).collect();
            if rules.is_empty() {
                continue;
            }

            let names: Vec<_> = rules.iter().map(|rule| written(rule.symbol())).collect();
            let help = target
                .help(qualified(first, ""), &rules, |to| unsupported(Some(to)).next().is_none());
            found.push(undecidable_query::unknown(*span, &names, target.calls.len()).help(help));
        }
        found
    }

    pub(super) fn copies(&self, owner: &str) -> impl Iterator<Item = &Root> {
        self.dialects.get(owner).into_iter().flatten().map(|dialect| dialect.root)
    }

    /// Returns the rules for which a query is unknown in all dialects with the name `owner`.
    fn unsupported<'a>(
        &'a self,
        target: &TargetNames,
        owner: &'a str,
        first: &Key,
        to: Option<Qualified<'_>>,
    ) -> Vec<Targeted<'a>> {
        let mut common: Vec<Targeted<'_>> = Vec::new();
        for (at, root) in self.copies(owner).enumerate() {
            let is_common =
                |name| at == 0 || common.binary_search_by_key(&name, |rule| rule.name).is_ok();
            let rules = target.rules_in(root, owner);
            common = rules
                .filter(|rule| is_common(rule.name) && !self.supports(*rule, first, to))
                .collect();
            if common.is_empty() || !root.is_resolved() {
                return Vec::new();
            }
            sort::by_key(&mut common, |rule| rule.name);
        }
        common
    }

    /// Checks whether a query with these arguments may have a result for `rule`.
    fn supports(&self, rule: Targeted<'_>, first: &Key, to: Option<Qualified<'_>>) -> bool {
        let wanted @ (owner, kind, _) = qualified(first, "");
        if matches!(kind, SymbolKind::Context | SymbolKind::Relation) {
            return rule.destinations(wanted).any(|found| to.is_none_or(|to| to == found));
        }

        // Other dialects can only refer to a rule by a built-in concept.
        if owner == rule.owner || rule.concept().is_none_or(|(of, ..)| of != builtins::OWNER) {
            rule.receives(first, rule.root)
        } else if owner == builtins::OWNER {
            let mut dialects = self.dialects.values().flatten();
            !self.complete || dialects.any(|dialect| rule.receives(first, dialect.root))
        } else {
            self.copies(owner).any(|root| rule.receives(first, root))
        }
    }
}
