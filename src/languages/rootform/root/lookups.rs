//! Queries that lints make about a source root.

use super::symbol_table::RuleId;
use super::{Key, Link, Matched, PolicyIndex, Root, RootKind, RuleIndex, SpannedName, SymbolId};
use crate::id::{FileId, Id};
use crate::languages::rootform::builtins;
use crate::languages::rootform::evidence::ProviderBinding;
use crate::languages::rootform::typing::SymbolKind;
use crate::span::Span;
use foldhash::HashMap;
use std::collections::BTreeMap;

/// Definition in a source root.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Defined<'a> {
    /// The file, as an index into [`Root::files`].
    pub(crate) file: FileId,
    /// Kind of the defined symbol.
    pub(crate) kind: SymbolKind,
    /// Name, with its span.
    pub(crate) name: &'a SpannedName,
    /// Span of the block type and the label.
    pub(crate) header: Span,
}

/// Named rule with a valid `match`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct RuleRef<'a> {
    /// The file, as an index into [`Root::files`].
    pub(crate) file: FileId,
    /// Name, with its span.
    pub(crate) name: &'a SpannedName,
    /// Span of the block type and the label.
    pub(crate) header: Span,
    /// Instances that the rule matches.
    pub(crate) matching: &'a Matched,
}

/// Emission with a valid target.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Emitted<'a> {
    /// The file, as an index into [`Root::files`].
    pub(crate) file: FileId,
    /// Rule that contains the emission.
    pub(crate) rule: &'a RuleIndex,
    /// The emission.
    pub(crate) link: &'a Link,
    /// Its target.
    pub(crate) to: &'a Key,
}

/// Target of emissions.
#[derive(Debug)]
pub(crate) struct LinkTarget<'a> {
    /// Reference to the target in the first emission.
    pub(crate) to: &'a Key,
    /// Rules of this dialect that it resolves to, each with its file.
    pub(crate) rules: Vec<(FileId, &'a RuleIndex)>,
    /// Emissions to the target.
    pub(crate) links: Vec<Emitted<'a>>,
    /// Whether the target belongs to this dialect. Other dialects can also have rules for built-in
    /// concepts.
    pub(crate) is_own: bool,
    /// Whether the target belongs to this dialect, and none of its rules has an `endpoint`.
    lacks_endpoint: bool,
}

impl LinkTarget<'_> {
    /// Checks whether an emission never finds this target, because there is nothing to compare:
    /// neither a `match` block nor an `endpoint`.
    pub(crate) fn is_unreachable(&self, link: &Link) -> bool {
        self.lacks_endpoint && link.by.is_none()
    }
}

impl Root {
    /// Checks whether all blocks of the root could be read and none is misplaced. Only then is a
    /// symbol that was not found known to be undefined.
    pub(crate) fn is_whole(&self) -> bool {
        let has_broken_blocks = self.files.iter().any(|file| !file.broken.is_empty());
        let has_misplaced_policies = self.kind == RootKind::Dialect
            && self.files.iter().any(|file| !file.policies.is_empty());

        !self.incomplete && !has_broken_blocks && !has_misplaced_policies
    }

    /// Checks whether this is a dialect in which all references are valid. Only then is a symbol
    /// without references known to be unused.
    pub(crate) fn names_are_known(&self) -> bool {
        self.kind == RootKind::Dialect
            && self.is_whole()
            && !self.files.iter().any(|file| file.unread_reference)
    }

    /// Returns the providers of a dialect with exactly one valid manifest.
    pub(crate) fn bindings(&self) -> &[ProviderBinding] {
        match self.manifest() {
            Some((file, _)) if self.names.owner.is_some() => &self.files[file].bindings,
            _ => &[],
        }
    }

    /// Returns the file index and the header of the first manifest.
    pub(crate) fn manifest(&self) -> Option<(FileId, Span)> {
        FileId::enumerate(&self.files).find_map(|(file, index)| {
            let manifest = index.packs.first().or(index.dialects.first())?;
            Some((file, manifest.header))
        })
    }

    /// Returns the concepts, contexts and relations that have a valid name.
    pub(crate) fn definitions(&self) -> impl Iterator<Item = Defined<'_>> {
        FileId::enumerate(&self.files).flat_map(|(file, index)| {
            index.definitions.iter().filter_map(move |definition| {
                let name = definition.name.as_ref()?;
                Some(Defined { file, kind: definition.kind, name, header: definition.header })
            })
        })
    }

    /// Returns all references to symbols in the dialect.
    pub(crate) fn references(&self) -> impl Iterator<Item = &Key> {
        self.files.iter().flat_map(|file| file.references())
    }

    /// Returns the names that are defined by labels of emissions.
    pub(crate) fn introduced(&self) -> impl Iterator<Item = (SymbolKind, &str)> {
        self.files.iter().flat_map(|file| &file.introduced).map(|(kind, name)| (*kind, &**name))
    }

    /// Returns the rules, each with its file.
    pub(crate) fn all_rules(&self) -> impl Iterator<Item = (FileId, &RuleIndex)> {
        FileId::enumerate(&self.files)
            .flat_map(|(file, index)| index.rules.iter().map(move |rule| (file, rule)))
    }

    /// Returns the policies, each with its file.
    pub(crate) fn all_policies(&self) -> impl Iterator<Item = (FileId, &PolicyIndex)> {
        let files = FileId::enumerate(&self.files);
        files.flat_map(|(file, index)| index.policies.iter().map(move |policy| (file, policy)))
    }

    /// Returns each group of several policies that have the same valid target, with the indexes of their files.
    pub(crate) fn policies_by_target(&self) -> Vec<Vec<(FileId, &PolicyIndex)>> {
        let mut positions = HashMap::default();
        let mut groups: Vec<Vec<_>> = Vec::new();

        for (file, policy) in self.all_policies() {
            let Some(target) = policy.target_id() else { continue };
            let position = *positions.entry(target).or_insert_with(|| {
                groups.push(Vec::new());
                groups.len() - 1
            });
            groups[position].push((file, policy));
        }

        groups.retain(|group| group.len() > 1);
        groups
    }

    /// Returns the first rule with this name.
    pub(crate) fn rule_named(&self, name: &str) -> Option<&RuleIndex> {
        Some(self.rule_at(self.names.rule(name)?))
    }

    /// Returns the rule that contains a `span` in a `file`, given that some rule does.
    pub(crate) fn rule_around(&self, file: FileId, span: Span) -> Option<&RuleIndex> {
        let rules = &self.files[file].rules;
        rules[..rules.partition_point(|rule| rule.header.start <= span.start)].last()
    }

    pub(super) fn rule_at(&self, id: RuleId) -> &RuleIndex {
        &self.files[id.file].rules[id.rule]
    }

    /// Returns the types that the members of compositions match.
    pub(crate) fn member_types(&self) -> impl Iterator<Item = &str> {
        self.files.iter().flat_map(|file| &file.evidence.members).map(|member| &*member.type_name)
    }

    /// Returns the emissions that have a valid target.
    pub(crate) fn emitted(&self) -> impl Iterator<Item = Emitted<'_>> {
        self.all_rules().flat_map(|(file, rule)| {
            rule.links
                .iter()
                .filter_map(move |link| Some(Emitted { file, rule, link, to: link.to.as_ref()? }))
        })
    }

    /// Returns the targets of all emissions. Each target is listed once, so that its rules are not
    /// searched for every emission.
    pub(crate) fn link_targets(&self) -> Vec<LinkTarget<'_>> {
        let mut links_by_target: BTreeMap<_, Vec<Emitted<'_>>> = BTreeMap::new();

        for emitted in self.emitted() {
            let (owner, kind, name) = self.symbol_id(emitted.to);
            links_by_target.entry((kind, owner, name)).or_default().push(emitted);
        }

        links_by_target.into_values().map(|links| self.link_target(links)).collect()
    }

    /// Returns a value that is equal for `concept.queue` and `cloud.concept.queue` in the dialect `cloud`.
    pub(crate) fn symbol_id<'k>(&self, key: &'k Key) -> SymbolId<'k> {
        let other_owner = if self.names.is_own(key.owner()) { None } else { key.owner() };
        (other_owner, key.kind, &key.name.name)
    }

    /// Returns the common target of these emissions.
    fn link_target<'a>(&'a self, links: Vec<Emitted<'a>>) -> LinkTarget<'a> {
        let to = links[0].to;
        let rules = self.rules_of(to);
        let is_own = self.names.is_own(to.owner());
        let lacks_endpoint =
            is_own && !rules.is_empty() && !rules.iter().any(|(_, rule)| rule.has_endpoint);
        LinkTarget { to, rules, links, is_own, lacks_endpoint }
    }

    /// Returns the rules of this dialect that `to` resolves to, each with its file.
    pub(crate) fn rules_of(&self, to: &Key) -> Vec<(FileId, &RuleIndex)> {
        let name = &to.name.name;
        if self.names.is_own(to.owner()) {
            self.own_rules_of(to.kind, name)
        } else if to.kind == SymbolKind::Concept && to.owner() == Some(builtins::OWNER) {
            self.rules_at(self.names.establishing_built_in(name))
        } else {
            Vec::new()
        }
    }

    /// Like [`Self::rules_of`], for a rule or a concept of this dialect.
    pub(crate) fn own_rules_of(&self, kind: SymbolKind, name: &str) -> Vec<(FileId, &RuleIndex)> {
        match kind {
            SymbolKind::Rule => self.rules_at(self.names.rule(name).as_slice()),
            SymbolKind::Concept => self.rules_at(self.names.establishing(name)),
            _ => Vec::new(),
        }
    }

    fn rules_at(&self, ids: &[RuleId]) -> Vec<(FileId, &RuleIndex)> {
        ids.iter().map(|&id| (id.file, self.rule_at(id))).collect()
    }

    /// Returns the sorted identity attributes of the rules for `to`, unless some could not be read.
    pub(crate) fn identity_attributes(&self, to: &Key) -> Option<Vec<&str>> {
        let mut paths = Vec::new();
        for (_, rule) in self.rules_of(to) {
            if let Some((_, attributes)) = &rule.identity {
                paths.extend(attributes.as_ref()?.iter().map(|path| &**path));
            }
        }

        paths.sort_unstable();
        paths.dedup();
        Some(paths)
    }

    /// Checks whether a rule that could not be read may be among the [rules of](Self::rules_of) `to`.
    pub(crate) fn may_have_unread_rules_of(&self, to: &Key) -> bool {
        self.has_broken_rules || (to.kind == SymbolKind::Concept && self.names.unread_concept)
    }

    /// Checks whether some rule has this concept in its `as`, or may have it.
    pub(crate) fn may_establish(&self, concept: &str) -> bool {
        self.names.unread_concept || !self.names.establishing(concept).is_empty()
    }

    /// Returns the rules that have a valid name and a valid `match`.
    pub(crate) fn rules(&self) -> impl Iterator<Item = RuleRef<'_>> {
        self.all_rules().filter_map(|(file, rule)| {
            let name = rule.name.as_ref()?;
            let matching = rule.matching.as_ref()?;
            Some(RuleRef { file, name, header: rule.header, matching })
        })
    }
}
