//! Checks of manifests, misplaced blocks and duplicate names.

use super::file_index::{FileIndex, SpannedName};
use super::{Check, Root, RootKind};
use crate::diagnostic::Assumptions;
use crate::messages::{
    duplicate_definition, duplicate_manifest, misplaced_policy, missing_manifest, missing_provider,
    unknown_block,
};
use crate::rootform::typing::SymbolKind;
use crate::sort;
use crate::span::Span;
use foldhash::{HashMap, HashMapExt};
use std::collections::hash_map::Entry;
use std::sync::Arc;

/// Determines the kind of a root from its manifest or, if there is none, from its other blocks.
pub(super) fn kind(files: &[Arc<FileIndex>]) -> RootKind {
    let has = |test: fn(&FileIndex) -> bool| files.iter().any(|file| test(file));
    if has(|file| !file.dialects.is_empty() || file.has_broken("dialect")) {
        return RootKind::Dialect;
    }

    let is_pack = has(|file| !file.packs.is_empty() || !file.policies.is_empty())
        || has(|file| file.has_broken("policy_pack") || file.has_broken("policy"));
    if is_pack { RootKind::Pack } else { RootKind::Dialect }
}

impl Root {
    /// Returns the file index and the header of each manifest of this kind.
    fn manifests(&self, kind: RootKind) -> Vec<(usize, Span)> {
        let mut headers = Vec::new();
        for (file, index) in self.files.iter().enumerate() {
            let manifests = if kind == RootKind::Pack { &index.packs } else { &index.dialects };
            headers.extend(manifests.iter().map(|manifest| (file, manifest.header)));
        }
        headers
    }

    /// Checks whether blocks that belong in a root of this kind are rejected in this root.
    fn refuses(&self, kind: RootKind) -> bool {
        kind != self.kind && !self.manifests(self.kind).is_empty()
    }

    /// Returns, for each file, the assumptions made when it was checked alone that do not hold in
    /// this root.
    pub fn refuted(&self) -> Vec<Assumptions> {
        let first = self.manifests(self.kind).first().map(|(file, _)| *file);
        let no_dialect = self.refuses(RootKind::Dialect);
        let no_pack = self.refuses(RootKind::Pack);
        let is_reserved = self.names.has_reserved_owner;
        let is_named = self.kind == RootKind::Dialect && self.names.owner.is_some();

        let of = |(at, file): (usize, &Arc<FileIndex>)| {
            let pack_blocks = !file.policies.is_empty() || !file.packs.is_empty();
            let manifests = if self.kind == RootKind::Pack { &file.packs } else { &file.dialects };
            [
                (no_dialect && file.is_of_dialect(), Assumptions::IN_DIALECT),
                (no_pack && pack_blocks, Assumptions::IN_PACK),
                (!manifests.is_empty() && first != Some(at), Assumptions::FIRST_MANIFEST),
                (is_reserved, Assumptions::BUILT_IN),
                (is_named, Assumptions::UNKNOWN_DIALECT),
            ]
            .into_iter()
            .filter(|(holds, _)| *holds)
            .fold(Assumptions::NONE, |all, (_, assumption)| all.and(assumption))
        };
        self.files.iter().enumerate().map(of).collect()
    }
}

impl Check<'_> {
    /// Reports duplicate manifests, a missing one if it is `expected`, and blocks that belong in
    /// the other kind of root.
    pub(super) fn manifests(&mut self, expected: bool) {
        let dialects = self.root.manifests(RootKind::Dialect);
        let packs = self.root.manifests(RootKind::Pack);
        for (places, block_type) in [(&dialects, "dialect"), (&packs, "policy_pack")] {
            for &(file, span) in places.iter().skip(1) {
                let first = self.location(file, places[0]);
                self.push(file, duplicate_manifest::duplicate(span, block_type, first));
            }
        }

        match (dialects.first(), packs.first()) {
            (Some(&dialect), Some(&(file, span))) => {
                let dialect = self.location(file, dialect);
                self.push(file, unknown_block::pack_in_dialect(span, dialect));
            }
            (Some(&dialect), None) => {
                self.misplaced_policies(dialect);
                self.missing_provider(dialect);
            }
            // With a `dialect` block that could not be read, the root is a dialect.
            (None, Some(&pack)) if self.root.kind == RootKind::Pack => self.dialect_blocks(pack),
            (None, None) if expected => self.missing_manifest(),
            (None, _) => {}
        }
    }

    fn missing_manifest(&mut self) {
        let Root { files, kind, incomplete, .. } = self.root;
        let may_have_one =
            files.iter().any(|file| file.has_manifest() || file.has_unknown_blocks());
        if !files.is_empty() && !may_have_one && !incomplete {
            self.push(0, missing_manifest::missing(kind.block_type()));
        }
    }

    fn misplaced_policies(&mut self, dialect: (usize, Span)) {
        for (file, index) in self.root.files.iter().enumerate() {
            for (_, header) in &index.policies {
                let dialect = self.location(file, dialect);
                self.push(file, misplaced_policy::in_dialect(*header, dialect));
            }
        }
    }

    fn missing_provider(&mut self, (file, header): (usize, Span)) {
        let rules = self.root.files.iter().any(|file| !file.rules.is_empty());
        // With several manifests, any of them may be the intended one.
        let mut manifests = self.root.files.iter().flat_map(|file| &file.dialects);
        if !rules || manifests.any(|manifest| manifest.names_provider) {
            return;
        }
        self.push(file, missing_provider::missing(header));
    }

    fn dialect_blocks(&mut self, pack: (usize, Span)) {
        for (file, index) in self.root.files.iter().enumerate() {
            let definitions =
                index.definitions.iter().map(|(kind, _, header)| (kind.word(), *header));
            let rules = index.rules.iter().map(|rule| ("rule", rule.header));
            for (word, header) in definitions.chain(rules) {
                let pack = self.location(file, pack);
                self.push(file, unknown_block::in_pack(header, word, pack));
            }
        }
    }

    /// Reports duplicate names in the root.
    pub(super) fn duplicates(&mut self) {
        let root = self.root;
        let mut seen: HashMap<(Option<SymbolKind>, &str), (usize, Span)> = HashMap::with_capacity(
            root.files.iter().map(|index| index.definitions.len() + index.rules.len()).sum(),
        );

        for (file, index) in root.files.iter().enumerate() {
            // Policies are not symbols, so their kind is `None`.
            let definitions =
                index.definitions.iter().map(|(kind, name, header)| (Some(*kind), name, *header));
            let rules =
                index.rules.iter().map(|rule| (Some(SymbolKind::Rule), &rule.name, rule.header));
            let policies = index.policies.iter().map(|(name, header)| (None, name, *header));
            let named = definitions.chain(rules).chain(policies);
            let named =
                named.filter_map(|(kind, name, header)| Some((kind, name.as_ref()?, header)));

            // Misplaced blocks are already reported.
            let has_place = |kind: Option<SymbolKind>| {
                !root.refuses(if kind.is_some() { RootKind::Dialect } else { RootKind::Pack })
            };
            let named = named.filter(|(kind, ..)| has_place(*kind));
            let mut named: Vec<(_, &SpannedName, _)> = named.collect();
            sort::by_key(&mut named, |(_, _, header)| *header);

            for (kind, name, header) in named {
                let first = match seen.entry((kind, &name.name)) {
                    Entry::Occupied(first) => *first.get(),
                    Entry::Vacant(entry) => {
                        entry.insert((file, header));
                        continue;
                    }
                };
                let word = kind.map_or("policy", SymbolKind::word);
                let first = self.location(file, first);
                self.push(file, duplicate_definition::duplicate(header, word, &name.name, first));
            }
        }
    }
}
