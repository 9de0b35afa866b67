//! Index of a file: the names that it defines and uses, with their spans.

use super::pack_size::PackSize;
use super::policy_index::PolicyIndex;
use super::rule_index::{Link, RuleIndex};
use super::{Finding, Key, RootKind, SpannedName};
use crate::languages::rootform::evidence::{Evidence, ProviderBinding};
use crate::languages::rootform::grammar::STRUCTURE;
use crate::languages::rootform::model::{Emission, Field, File, Manifest, Reference, Rule};
use crate::languages::rootform::typing::SymbolKind;
use crate::span::Span;

/// Names that a file defines and uses.
#[derive(Clone, Default, Debug)]
pub(crate) struct FileIndex {
    /// `dialect` blocks.
    pub(super) dialects: Vec<ManifestIndex>,
    /// `policy_pack` blocks.
    pub(super) packs: Vec<ManifestIndex>,
    pub(super) definitions: Vec<DefinitionIndex>,
    /// `rule` blocks.
    pub(super) rules: Vec<RuleIndex>,
    /// `policy` blocks.
    pub(super) policies: Vec<PolicyIndex>,
    /// Names defined by labels of emissions.
    pub(super) introduced: Vec<(SymbolKind, Box<str>)>,
    /// Kinds of definitions whose name could not be read.
    pub(super) unnamed: Vec<SymbolKind>,
    pub(super) broken: Vec<BrokenBlock>,
    /// Whether a reference in a rule is invalid or may have been missed.
    pub(super) unread_reference: bool,
    /// The links with `external = "allow"`: their `to`, and the span of that attribute.
    pub(crate) external_links: Vec<(Key, Span)>,
    /// Types that the rules match, and paths that they read.
    pub(crate) evidence: Evidence,
    /// The providers in the `dialect` block. Empty if one is invalid.
    pub(crate) bindings: Box<[ProviderBinding]>,
    pub(crate) findings: Vec<Finding>,
    pub(super) pack_size: PackSize,
    /// Whether the file may contain blocks that were not found because of a syntax error.
    pub(crate) incomplete: bool,
}

/// Manifest of a dialect or a policy pack.
#[derive(Clone, Debug)]
pub(super) struct ManifestIndex {
    pub(super) name: Option<SpannedName>,
    pub(super) is_reserved: bool,
    pub(super) header: Span,
    pub(super) names_provider: bool,
}

impl ManifestIndex {
    fn of(manifest: &Manifest) -> Self {
        Self {
            name: manifest.name.as_ref().map(SpannedName::of),
            is_reserved: manifest.is_reserved,
            header: manifest.header,
            names_provider: manifest.names_provider,
        }
    }
}

/// A top-level `concept`, `context` or `relation` block.
#[derive(Clone, Debug)]
pub(super) struct DefinitionIndex {
    pub(super) kind: SymbolKind,
    /// The name, if it is valid.
    pub(super) name: Option<SpannedName>,
    pub(super) header: Span,
    /// It's `None` in the built-in dialects.
    pub(super) description: Option<Box<str>>,
}

/// A block that could not be read.
#[derive(Clone, Debug)]
pub(super) struct BrokenBlock {
    pub(super) block_type: Box<str>,
    pub(super) label: Option<Box<str>>,
}

impl FileIndex {
    /// Creates the index of `file`.
    pub(crate) fn of(file: &File) -> Self {
        // Many indexes are in memory at once, so the lists are allocated with the exact capacity.
        let mut index = Self {
            dialects: file.dialects.iter().map(ManifestIndex::of).collect(),
            packs: file.packs.iter().map(ManifestIndex::of).collect(),
            definitions: Vec::with_capacity(file.definitions.len()),
            rules: Vec::with_capacity(file.rules.len()),
            policies: file.policies.iter().map(PolicyIndex::of).collect(),
            incomplete: file.incomplete,
            pack_size: PackSize::of(file),
            evidence: Evidence::of(file),
            unread_reference: file.unread_reference,
            ..Self::default()
        };

        for definition in &file.definitions {
            if definition.name.is_none() {
                index.unnamed.push(definition.kind);
            }
            index.definitions.push(DefinitionIndex {
                kind: definition.kind,
                name: definition.name.as_ref().map(SpannedName::of),
                header: definition.header,
                description: definition
                    .description
                    .as_ref()
                    .map(|field| (*field.value.value).into()),
            });
        }
        for rule in &file.rules {
            index.add_rule(rule);
        }
        for block in &file.broken {
            index.broken.push(BrokenBlock {
                block_type: block.block_type.text.as_ref().into(),
                label: block.label.as_ref().map(|label| label.text.as_ref().into()),
            });
        }

        index
    }

    /// Creates the index of a file that could not be read.
    pub(crate) fn unread() -> Self {
        Self { incomplete: true, ..Self::default() }
    }

    /// Checks whether the file has a manifest, even one that could not be read.
    pub(crate) fn has_manifest(&self) -> bool {
        !self.dialects.is_empty()
            || !self.packs.is_empty()
            || self.has_broken("dialect")
            || self.has_broken("policy_pack")
    }

    /// Checks whether the file has a block of this type that could not be read.
    pub(super) fn has_broken(&self, block_type: &str) -> bool {
        self.broken.iter().any(|block| *block.block_type == *block_type)
    }

    /// Returns the `dialect` blocks or the `policy_pack` blocks.
    pub(super) fn manifests(&self, kind: RootKind) -> &[ManifestIndex] {
        match kind {
            RootKind::Dialect => &self.dialects,
            RootKind::Pack => &self.packs,
        }
    }

    /// Checks whether the file has blocks of an unknown type that is not similar to a known type.
    /// Such a block may be meant as any block.
    pub(super) fn has_unknown_blocks(&self) -> bool {
        let top_level = STRUCTURE.schema.body(STRUCTURE.file);
        self.broken.iter().any(|block| top_level.block(&block.block_type).is_none())
    }

    /// Checks whether the file contains blocks that are only valid in a dialect.
    pub(crate) fn is_of_dialect(&self) -> bool {
        !self.definitions.is_empty() || !self.rules.is_empty()
    }

    /// Checks whether the file contains blocks that are only valid in a policy pack.
    pub(super) fn is_of_pack(&self) -> bool {
        !self.packs.is_empty() || !self.policies.is_empty()
    }

    /// Returns all references to symbols in rules.
    pub(crate) fn references(&self) -> impl Iterator<Item = &Key> {
        self.rules.iter().flat_map(|rule| {
            let in_links = rule.links.iter().flat_map(|link| link.symbol.iter().chain(&link.to));
            rule.concept.iter().chain(in_links)
        })
    }

    /// Returns all references to symbols in policies.
    pub(crate) fn policy_references(&self) -> impl Iterator<Item = &Key> {
        self.policies.iter().flat_map(PolicyIndex::references)
    }

    /// Checks whether a mistake may hide some of the [`Self::policy_references`].
    pub(crate) fn may_have_unread_policies(&self) -> bool {
        self.incomplete
            || !self.broken.is_empty()
            || self.policies.iter().any(|policy| !policy.has_valid_target)
    }

    /// Checks whether the policy around `span` has a list of `dialects` without `owner`.
    pub(crate) fn excludes(&self, owner: &str, span: Span) -> bool {
        let policy = self.policies.iter().rfind(|policy| policy.header.start <= span.start);
        policy.is_some_and(|policy| !policy.allows(owner))
    }

    fn add_rule(&mut self, rule: &Rule) {
        let mut concept = self.read_reference(rule.concept.as_ref());
        if rule.unread.concept {
            concept = None;
        }

        let links = rule.emissions.iter().map(|emission| self.read_link(emission)).collect();
        if rule.name.is_none() {
            self.unnamed.push(SymbolKind::Rule);
        }
        self.rules.push(RuleIndex::new(rule, concept, links));
    }

    /// Returns the link of an emission, and records the name that its label defines.
    fn read_link(&mut self, emission: &Emission) -> Link {
        if let Some(kind) = emission.kind.symbol_kind() {
            if let Some(label) = &emission.label {
                self.introduced.push((kind, label.text.as_ref().into()));
            } else if emission.symbol.is_none() {
                self.unnamed.push(kind);
            }
        }

        let symbol = self.read_reference(emission.symbol.as_ref());
        let to = self.read_reference(emission.to.as_ref());

        if let Some(external) = &emission.external
            && external.value.value == "allow"
            && let Some(to) = &to
        {
            self.external_links.push((to.clone(), external.span));
        }

        Link::new(emission, symbol, to)
    }

    /// Returns the symbol that an attribute refers to, or records that the reference is invalid.
    fn read_reference(&mut self, attribute: Option<&Field<Reference>>) -> Option<Key> {
        let key = Key::of_reference(&attribute?.value);
        self.unread_reference |= key.is_none();
        key
    }
}
