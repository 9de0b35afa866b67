//! Index of a file: the names that it defines and uses, with their spans.

use super::super::model::{EmissionKind, Field, File, Manifest, Policy, Reference, Rule, Target};
use super::counts::Counts;
use super::rule_index::{Link, RuleIndex};
use crate::messages::legacy_syntax;
use crate::rootform::evidence::{Evidence, ProviderBinding};
use crate::rootform::grammar::STRUCTURE;
use crate::rootform::model::EmissionKeywords;
use crate::rootform::typing::{Static, Symbol, SymbolKind};
use crate::span::{Name, Span};
use std::borrow::Cow;
use std::ops::Range;

/// Name with its span.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SpannedName {
    /// The name.
    pub name: Box<str>,
    /// Span of the name in the file.
    pub span: Span,
}

/// Reference to a symbol.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Key {
    /// Owner, if it is specified.
    pub owner: Option<SpannedName>,
    /// Kind of the symbol.
    pub kind: SymbolKind,
    /// Span of the keyword for the kind.
    pub kind_span: Span,
    /// The name.
    pub name: SpannedName,
    /// Span of the whole reference.
    pub span: Span,
}

/// Names that a file defines and uses.
#[derive(Clone, Default, Debug)]
pub struct FileIndex {
    /// `dialect` blocks.
    pub(super) dialects: Vec<ManifestIndex>,
    /// `policy_pack` blocks.
    pub(super) packs: Vec<ManifestIndex>,
    /// Top-level `concept`, `context` and `relation` blocks: kind, name and header.
    pub(super) definitions: Vec<(SymbolKind, Option<SpannedName>, Span)>,
    /// `rule` blocks.
    pub(super) rules: Vec<RuleIndex>,
    /// `policy` blocks: name and header.
    pub(super) policies: Vec<(Option<SpannedName>, Span)>,
    /// Names defined by labels of emissions.
    pub(super) introduced: Vec<(SymbolKind, Box<str>)>,
    /// Kinds of definitions whose name could not be read.
    pub(super) unnamed: Vec<SymbolKind>,
    /// Types and labels of blocks that could not be read.
    pub(super) broken: Vec<(Box<str>, Option<Box<str>>)>,
    /// Whether a reference in a rule is invalid or may have been missed.
    pub(super) unread_reference: bool,
    /// The links with `external = "allow"`: their `to`, and the span of that attribute.
    pub(crate) external_links: Vec<(Key, Span)>,
    /// References in each policy.
    pub(super) targets: Vec<TargetNames>,
    /// Types that the rules match, and paths that they read.
    pub(crate) evidence: Evidence,
    /// The providers in the `dialect` block. Empty if one is invalid.
    pub(crate) bindings: Box<[ProviderBinding]>,
    /// Counts for the size limits of a policy pack.
    pub(super) counts: Counts,
    /// Whether the file may contain blocks that were not found because of a syntax error.
    pub incomplete: bool,
}

/// Manifest of a dialect or a policy pack.
#[derive(Clone, Debug)]
pub(super) struct ManifestIndex {
    pub(super) name: Option<SpannedName>,
    pub(super) is_reserved: bool,
    pub(super) header: Span,
    pub(super) names_provider: bool,
}

/// References in a policy.
#[derive(Clone, Default, Debug)]
pub(super) struct TargetNames {
    pub(super) concept: Option<Key>,
    pub(super) rules: Vec<Key>,
    /// Span of the name `rules`, if all items of `rules` and `dialects` are valid.
    pub(super) rules_span: Option<Span>,
    pub(super) dialects: Option<Vec<SpannedName>>,
    /// Whether all filters of the target were understood.
    pub(super) is_valid: bool,
    pub(super) queries: Vec<Key>,
    /// Spans of the queries, with their arguments as ranges of `queries`. Empty if the policy has errors.
    pub(super) calls: Vec<(Span, Range<usize>)>,
}

impl TargetNames {
    fn of(policy: &Policy) -> Self {
        let mut names = Self::default();
        if let Some(target) = &policy.target {
            names.add_filters(target);
        }

        if let Some(Field { value: (_, assertion), .. }) = &policy.assertion {
            for query in &assertion.queries {
                let start = names.queries.len();
                names.queries.extend(query.symbols.iter().map(Key::of));
                if names.is_valid && assertion.fits {
                    names.calls.push((query.span, start..names.queries.len()));
                }
            }
        }
        names
    }

    fn add_filters(&mut self, target: &Target) {
        self.concept = target.concept.as_ref().and_then(|field| key(&field.value));
        if let Some(rules) = &target.rules {
            self.rules = rules.value.iter().filter_map(key).collect();
            let understood = self.rules.len() == rules.value.len() && !target.unread;
            self.rules_span = understood.then_some(rules.name);
        }

        let name = |item: &Static| SpannedName { name: (*item.value).into(), span: item.span };
        self.dialects = target.dialects.as_ref().map(|list| list.value.iter().map(name).collect());

        self.is_valid = !target.unread
            && target.concept.is_some() == self.concept.is_some()
            && target.rules.is_some() == self.rules_span.is_some();
    }

    /// Returns the references in the target and in the assertion.
    pub(super) fn references(&self) -> impl Iterator<Item = &Key> {
        self.concept.iter().chain(&self.rules).chain(&self.queries)
    }

    /// Checks whether `dialects` lets rules of the dialect `owner` through.
    pub(super) fn allows(&self, owner: &str) -> bool {
        self.dialects.as_ref().is_none_or(|listed| listed.iter().any(|item| *item.name == *owner))
    }
}

impl SpannedName {
    pub(super) fn of(name: &Name) -> Self {
        Self { name: name.text.as_ref().into(), span: name.span }
    }

    pub(super) fn as_name(&self) -> Name<'_> {
        Name { text: Cow::Borrowed(&self.name), span: self.span }
    }
}

impl Key {
    fn of(symbol: &Symbol) -> Self {
        Self {
            owner: symbol.owner.as_ref().map(SpannedName::of),
            kind: symbol.kind,
            kind_span: symbol.kind_span,
            name: SpannedName::of(&symbol.name),
            span: symbol.span,
        }
    }

    /// Returns the name of the owner, if it is specified.
    pub fn owner(&self) -> Option<&str> {
        self.owner.as_ref().map(|owner| &*owner.name)
    }

    /// Checks whether the reference has the legacy form `kind.owner.name`.
    pub(super) fn is_kind_first(&self) -> bool {
        self.owner.as_ref().is_some_and(|owner| owner.span.start > self.kind_span.start)
    }

    /// Checks whether the reference is to a built-in symbol under its former owner.
    pub(super) fn is_formerly_built_in(&self) -> bool {
        self.owner() == Some(legacy_syntax::FORMER_OWNER)
            && self.kind.built_in().contains(&&*self.name.name)
    }
}

fn key(reference: &Reference) -> Option<Key> {
    reference.symbol.as_ref().map(Key::of)
}

impl FileIndex {
    /// Checks whether the file has a manifest, even one that could not be read.
    pub fn has_manifest(&self) -> bool {
        let manifest = |block_type: &str| matches!(block_type, "dialect" | "policy_pack");
        !self.dialects.is_empty()
            || !self.packs.is_empty()
            || self.broken.iter().any(|(block_type, _)| manifest(block_type))
    }

    /// Checks whether the file has a block of this type that could not be read.
    pub(super) fn has_broken(&self, block_type: &str) -> bool {
        self.broken.iter().any(|(broken, _)| **broken == *block_type)
    }

    /// Returns the name of the first dialect that the file declares.
    pub fn dialect(&self) -> Option<&str> {
        self.dialects.first()?.name.as_ref().map(|name| &*name.name)
    }

    /// Checks whether the file has blocks of an unknown type that is not similar to a known one.
    /// These may be meant as any block.
    pub(super) fn has_unknown_blocks(&self) -> bool {
        let known = |block_type: &str| STRUCTURE.schema.body(STRUCTURE.file).block(block_type);
        self.broken.iter().any(|(block_type, _)| known(block_type).is_none())
    }

    /// Checks whether the file contains blocks that are only valid in a dialect.
    pub fn is_of_dialect(&self) -> bool {
        !self.definitions.is_empty() || !self.rules.is_empty()
    }

    /// Returns all references to symbols in rules.
    pub fn references(&self) -> impl Iterator<Item = &Key> {
        self.rules.iter().flat_map(|rule| {
            let links = rule.links.iter().flat_map(|link| link.symbol.iter().chain(&link.to));
            rule.concept.iter().chain(links)
        })
    }

    /// Returns all references to symbols in policies.
    pub(crate) fn policy_references(&self) -> impl Iterator<Item = &Key> {
        self.targets.iter().flat_map(TargetNames::references)
    }

    /// Checks whether a mistake may hide some of the [`Self::policy_references`].
    pub(crate) fn may_have_unread_policies(&self) -> bool {
        self.incomplete
            || !self.broken.is_empty()
            || self.targets.iter().any(|target| !target.is_valid)
    }

    /// Checks whether a target in the file has a list of `dialects` without `owner`.
    pub(crate) fn may_exclude(&self, owner: &str) -> bool {
        self.targets.iter().any(|target| !target.allows(owner))
    }

    /// Creates the index of a file that could not be read.
    pub fn unread() -> Self {
        Self { incomplete: true, ..Self::default() }
    }

    /// Creates the index of `file`.
    pub fn of(file: &File) -> Self {
        Self::with_keywords(file, &EmissionKeywords::default())
    }

    /// Like [`Self::of`], with the keywords that can distinguish two emissions.
    pub(crate) fn with_keywords(file: &File, keywords: &EmissionKeywords<'_>) -> Self {
        // Many indexes are in memory at once, so the lists are allocated with the exact capacity.
        let mut index = Self {
            dialects: file.dialects.iter().map(index_manifest).collect(),
            packs: file.packs.iter().map(index_manifest).collect(),
            definitions: Vec::with_capacity(file.definitions.len()),
            rules: Vec::with_capacity(file.rules.len()),
            policies: Vec::with_capacity(file.policies.len()),
            targets: Vec::with_capacity(file.policies.len()),
            incomplete: file.incomplete,
            counts: Counts::of(file),
            evidence: Evidence::of(file),
            unread_reference: file.unread_reference,
            ..Self::default()
        };

        for definition in &file.definitions {
            let name = definition.name.as_ref().map(SpannedName::of);
            index.unnamed.extend(name.is_none().then_some(definition.kind));
            index.definitions.push((definition.kind, name, definition.header));
        }
        for rule in &file.rules {
            index.add_rule(rule, keywords);
        }
        for policy in &file.policies {
            index.policies.push((policy.name.as_ref().map(SpannedName::of), policy.header));
            index.targets.push(TargetNames::of(policy));
        }
        for broken in &file.broken {
            let label = broken.label.as_ref().map(|label| label.text.as_ref().into());
            index.broken.push((broken.block_type.text.as_ref().into(), label));
        }
        index
    }

    /// Returns the symbol that a field refers to, if the reference is valid.
    fn read(&mut self, field: Option<&Field<Reference>>) -> Option<Key> {
        let reference = &field?.value;
        self.unread_reference |= reference.symbol.is_none();
        key(reference)
    }

    fn introduce(&mut self, kind: EmissionKind, name: &Name) {
        let kind = kind.symbol_kind();
        self.introduced.extend(kind.map(|kind| (kind, name.text.as_ref().into())));
    }

    fn add_rule(&mut self, rule: &Rule, keywords: &EmissionKeywords<'_>) {
        let concept = self.read(rule.concept.as_ref()).filter(|_| !rule.unread.concept);
        let mut links = Vec::with_capacity(rule.emissions.len());
        for emission in &rule.emissions {
            if let Some(label) = &emission.label {
                self.introduce(emission.kind, label);
            } else if emission.symbol.is_none() {
                self.unnamed.extend(emission.kind.symbol_kind());
            }

            let symbol = self.read(emission.symbol.as_ref());
            let to = self.read(emission.to.as_ref());
            if let Some(external) = &emission.external
                && external.value.value == "allow"
            {
                self.external_links.extend(to.clone().map(|to| (to, external.span)));
            }
            links.push(Link::new(emission, symbol, to));
        }

        self.unnamed.extend(rule.name.is_none().then_some(SymbolKind::Rule));
        self.rules.push(RuleIndex::new(rule, concept, links, keywords));
    }
}

fn index_manifest(manifest: &Manifest) -> ManifestIndex {
    ManifestIndex {
        name: manifest.name.as_ref().map(SpannedName::of),
        is_reserved: manifest.is_reserved,
        header: manifest.header,
        names_provider: manifest.names_provider,
    }
}
