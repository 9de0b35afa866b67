//! Rootform links whose `via` leads elsewhere in the rest of their dialect. This needs no schema.
//!
//! ```hcl
//! to  = concept.pond
//! via = source.pond_id # shows what `pond_id` leads to
//!
//! to  = concept.meadow
//! via = source.pond_id # a copy in which one field wasn't changed
//! ```
//!
//! In a small dialect, the first link often doesn't exist. A rule or a concept named `pond` shows as much.

use super::NAME;
use super::identifiers::AwsIdentifier;
use super::links::how_to_allow;
use crate::diagnostic::{Diagnostic, Texts, UnitDiagnostic};
use crate::id::FileId;
use crate::languages::rootform::built_in_dialects::BUILT_IN_DIALECTS;
use crate::languages::rootform::builtins;
use crate::languages::rootform::passes::link_names::{TargetWords, last_name, subject_of};
use crate::languages::rootform::passes::{RootContext, locate};
use crate::languages::rootform::root::{
    Emitted, Key, Link, Root, RuleIndex, SpannedName, SymbolId,
};
use crate::languages::rootform::typing::SymbolKind;
use foldhash::{HashMap, HashSet};
use std::hash::Hash;
use std::ptr;

/// The endings that follow the name of a target in an argument like `pond_id`.
const KEY_SUFFIXES: [&str; 4] = ["_id", "_ids", "_name", "_arn"];

/// The subjects that name a role, which resources of several kinds can play.
const ROLES: [&str; 10] = [
    "destination",
    "identity",
    "member",
    "owner",
    "parent",
    "principal",
    "resource",
    "scope",
    "target",
    "user",
];

/// A link whose `via` starts at `source`.
#[derive(Clone, Copy)]
pub(super) struct NamedLink<'a> {
    pub(super) file: FileId,
    pub(super) via: &'a SpannedName,
    /// The last name in `via`.
    name: &'a str,
    rule: &'a RuleIndex,
    link: &'a Link,
    to: &'a Key,
}

/// A link whose target doesn't fit its name.
pub(super) struct Contradiction<'a> {
    pub(super) link: NamedLink<'a>,
    evidence: Evidence<'a>,
}

/// What shows where a name usually leads.
#[derive(Clone, Copy)]
enum Evidence<'a> {
    /// A link with the same name, whose target fits.
    Link(NamedLink<'a>),
    /// The rule or concept that has this name, with a rule that identifies its resources.
    Definition { kind: SymbolKind, name: &'a str, file: FileId, rule: &'a RuleIndex },
}

pub(super) fn check(root: &Root, context: &RootContext<'_>, out: &mut Vec<UnitDiagnostic>) {
    for contradiction in find_all(root) {
        let file = contradiction.link.file;
        out.push(UnitDiagnostic::new(file, contradiction.diagnose(context.texts)));
    }
}

pub(super) fn find_all(root: &Root) -> Vec<Contradiction<'_>> {
    // A rule that could not be parsed may make a target fit.
    if !root.names_are_known() {
        return Vec::new();
    }

    let named = root.emitted().filter_map(|Emitted { file, rule, link, to }| {
        let via = link.via.as_ref()?;
        Some(NamedLink { file, via, name: last_name(&via.name), rule, link, to })
    });
    let mut links: Vec<_> = named.collect();
    links.sort_by_key(|link| link.name);

    let mut finder = ContradictionFinder { root, words: HashMap::default(), found: Vec::new() };
    for namesakes in links.chunk_by(|a, b| a.name == b.name) {
        finder.check_namesakes(namesakes);
    }
    finder.found
}

struct ContradictionFinder<'a> {
    root: &'a Root,
    /// The words of the targets so far. Many links can lead to a concept with many rules.
    words: HashMap<SymbolId<'a>, TargetWords<'a>>,
    found: Vec<Contradiction<'a>>,
}

impl<'a> ContradictionFinder<'a> {
    /// Checks all links that have the same last name.
    fn check_namesakes(&mut self, links: &[NamedLink<'a>]) {
        let root = self.root;

        // Fast path: most names always lead to the same target, so their links confirm each other.
        if links.len() > 1 && links.iter().all(|link| link.to.id() == links[0].to.id()) {
            return;
        }
        let Some(subject) = subject_of(links[0].name) else { return };
        let Some(evidence) = self.find_evidence(links, subject) else { return };

        // Two different targets only share a rule if they are that rule and its concept.
        let mut direct_links: HashMap<_, usize> = HashMap::default();
        let mut concepts_of_rules = HashSet::default();
        for link in links {
            *direct_links.entry(root.symbol_id(link.to)).or_default() += 1;
            concepts_of_rules.extend(concept_of_rule(root, link.to));
        }

        // For a role, a rule says "either kind" with links that only differ in their targets.
        let is_role = ROLES.contains(&subject);
        let mut alternatives: HashMap<_, usize> = HashMap::default();
        for link in links {
            *alternatives.entry(link.without_target()).or_default() += 1;
        }

        for &link in links {
            let target = root.symbol_id(link.to);
            let is_confirmed = direct_links[&target] > 1
                || concepts_of_rules.contains(&target)
                || concept_of_rule(root, link.to).is_some_and(|it| direct_links.contains_key(&it));
            let is_alternative = is_role && alternatives[&link.without_target()] > 1;
            if !is_confirmed
                && !is_alternative
                && !self.fits(link.to, subject)
                && !self.may_fit_elsewhere(link.to, subject)
                && !evidence.agrees_with(link, root)
            {
                self.found.push(Contradiction { link, evidence });
            }
        }
    }

    fn find_evidence(&mut self, links: &[NamedLink<'a>], subject: &str) -> Option<Evidence<'a>> {
        if links.len() > 1
            && let Some(&example) = links.iter().find(|link| self.fits(link.to, subject))
        {
            return Some(Evidence::Link(example));
        }

        // For such an argument, `links.rs` knows the type of resource, and needs no guess from a name.
        let of_type = &links[0].rule.matching.as_ref()?.of_type;
        if of_type.starts_with("aws_") && AwsIdentifier::for_argument(links[0].name).is_some() {
            return None;
        }

        let stem = KEY_SUFFIXES.iter().find_map(|suffix| links[0].name.strip_suffix(suffix))?;
        let name = stem.replace('_', "-");
        [SymbolKind::Concept, SymbolKind::Rule].into_iter().find_map(|kind| {
            let mut rules = self.root.own_rules_of(kind, &name).into_iter();
            let (file, rule) = rules.find(|(_, rule)| rule.identity.is_some())?;
            let name = match kind {
                SymbolKind::Rule => rule.name.as_ref()?,
                _ => &rule.concept.as_ref()?.name,
            };
            Some(Evidence::Definition { kind, name: &name.name, file, rule })
        })
    }

    fn fits(&mut self, to: &'a Key, subject: &str) -> bool {
        let root = self.root;
        let words = self.words.entry(root.symbol_id(to));
        words.or_insert_with(|| words_of(to, root.rules_of(to))).fit(subject)
    }

    /// Checks whether `to` only has rules in other dialects, which fit `subject` or are unknown.
    fn may_fit_elsewhere(&self, to: &Key, subject: &str) -> bool {
        if self.root.names.is_own(to.owner()) {
            // An unknown name has its own error.
            return !self.root.names.may_define(to.kind, &to.name.name);
        }
        if to.owner() != Some(builtins::OWNER) {
            return true;
        }

        self.root.rules_of(to).is_empty()
            && BUILT_IN_DIALECTS
                .iter()
                .any(|dialect| words_of(to, dialect.root().rules_of(to)).fit(subject))
    }
}

fn words_of<'a>(to: &'a Key, rules: Vec<(FileId, &'a RuleIndex)>) -> TargetWords<'a> {
    let types = rules.into_iter().filter_map(|(_, rule)| Some(&*rule.matching.as_ref()?.of_type));
    TargetWords::new(&to.name.name, types)
}

/// Returns the concept of the rule that `to` names.
fn concept_of_rule<'a>(root: &'a Root, to: &Key) -> Option<SymbolId<'a>> {
    if to.kind != SymbolKind::Rule || !root.names.is_own(to.owner()) {
        return None;
    }
    Some(root.symbol_id(root.rule_named(&to.name.name)?.concept.as_ref()?))
}

impl<'a> NamedLink<'a> {
    /// Returns its rule, its name, and its `via`.
    fn without_target(self) -> impl Eq + Hash + use<'a> {
        let Link { kind, label, symbol, .. } = self.link;
        let name = (kind.word(), label, symbol.as_ref().map(Key::id));
        (self.file, self.rule.header, name, &self.via.name)
    }
}

impl Evidence<'_> {
    /// Checks whether a `link` leads to the named rule after all, belongs to it and so reads its own identifier, or
    /// compares an attribute of the target with the same name.
    fn agrees_with(self, link: NamedLink<'_>, root: &Root) -> bool {
        let Self::Definition { kind, name, .. } = self else { return false };

        let mut targets = root.rules_of(link.to).into_iter().map(|(_, rule)| rule);
        let is_named = |rule: &RuleIndex| match kind {
            SymbolKind::Rule => root.rule_named(name).is_some_and(|named| ptr::eq(named, rule)),
            _ => rule.concept.as_ref().is_some_and(|concept| &*concept.name.name == name),
        };
        let is_compared = link.link.compared_paths().iter().any(|path| *path.name == *link.name);
        is_compared || is_named(link.rule) || targets.any(is_named)
    }
}

impl Contradiction<'_> {
    fn diagnose(&self, texts: Texts<'_>) -> Diagnostic {
        let Self { link, evidence } = *self;
        let describe = |kind: SymbolKind, name: &str| format!("{} `{name}`", kind.word());
        let (name, target) = (link.name, describe(link.to.kind, &link.to.name.name));

        let (message, location, label) = match evidence {
            Evidence::Link(example) => {
                let usual = describe(example.to.kind, &example.to.name.name);
                (
                    format!("`{name}` leads to {usual} in another link, but to {target} here"),
                    locate(example.file, example.via.span, link.file, texts),
                    format!("this link leads to {usual}"),
                )
            }
            Evidence::Definition { kind, name: usual, file, rule } => {
                let usual = describe(kind, usual);
                (
                    format!("`{name}` is named after {usual}, but the link leads to {target}"),
                    locate(file, rule.header, link.file, texts),
                    format!("`{name}` probably identifies these resources"),
                )
            }
        };
        let allow = how_to_allow(link.file, texts);
        Diagnostic::new(NAME, link.via.span, message)
            .related_at(location, &label)
            .help(format!("change `to` or `via`; if `{name}` can name both, {allow}"))
    }
}
