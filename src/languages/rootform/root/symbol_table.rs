//! Symbol table of a source root.

use super::file_index::BrokenBlock;
use super::{FileIndex, RootKind, RuleIndex};
use crate::id::{FileId, Id};
use crate::languages::rootform::builtins;
use crate::languages::rootform::typing::SymbolKind;
use crate::suggest;
use foldhash::{HashMap, HashSet};
use std::sync::Arc;

/// Position of a rule in a source root.
#[derive(Clone, Copy, Debug)]
pub(super) struct RuleId {
    pub(super) file: FileId,
    /// Index among the rules of the file.
    pub(super) rule: usize,
}

/// Names defined in a source root.
#[derive(Clone, Default, Debug)]
pub(crate) struct Names {
    /// Owner of the dialect, if there is exactly one `dialect` block and its label is valid.
    pub(crate) owner: Option<Box<str>>,
    /// Whether a `dialect` block has a reserved name.
    pub(super) has_reserved_owner: bool,
    /// Defined names, indexed by [`SymbolKind`]. Valid rules are in `rules` instead.
    defined: [HashSet<Box<str>>; 4],
    /// Rules by the concept in their `as`, if the concept may belong to this root.
    establishing: HashMap<Box<str>, Vec<RuleId>>,
    /// Rules by the built-in concept in their `as`.
    establishing_built_in: HashMap<Box<str>, Vec<RuleId>>,
    /// Kinds with a definition whose name could not be read. Any name of such a kind may be
    /// defined.
    unnamed: HashSet<SymbolKind>,
    /// Labels of unknown or misplaced blocks, which may be definitions of any kind.
    of_unknown_kind: HashSet<Box<str>>,
    /// Whether some rule has an invalid `as`.
    pub(crate) unread_concept: bool,
    /// The first rule with each name.
    rules: HashMap<Box<str>, RuleId>,
}

impl Names {
    /// Collects the names that `files` define in a root of this kind.
    pub(super) fn of(files: &[Arc<FileIndex>], kind: RootKind) -> Self {
        let mut names = Self { owner: owner(files), ..Self::default() };
        names.rules.reserve(files.iter().map(|index| index.rules.len()).sum());

        for (file, index) in FileId::enumerate(files) {
            names.has_reserved_owner |= index.dialects.iter().any(|dialect| dialect.is_reserved);
            names.add_definitions(index);
            for (position, rule) in index.rules.iter().enumerate() {
                names.add_rule(RuleId { file, rule: position }, rule);
            }
            names.add_invalid_blocks(index, kind);
        }
        names
    }

    /// Adds the names of top-level definitions and the labels of emissions.
    fn add_definitions(&mut self, index: &FileIndex) {
        for definition in &index.definitions {
            if let Some(name) = &definition.name {
                self.define(definition.kind, &name.name);
            }
        }
        for (kind, name) in &index.introduced {
            self.define(*kind, name);
        }
    }

    /// Adds a rule under its name and under its concept.
    fn add_rule(&mut self, id: RuleId, rule: &RuleIndex) {
        if let Some(name) = &rule.name {
            self.rules.entry(name.name.clone()).or_insert(id);
        }

        self.unread_concept |= rule.has_concept && rule.concept.is_none();
        let Some(concept) = &rule.concept else { return };
        let establishing = if self.may_be_own(concept.owner()) {
            &mut self.establishing
        } else {
            &mut self.establishing_built_in
        };

        // `entry` would copy the name of the concept for each rule.
        if let Some(rules) = establishing.get_mut(&concept.name.name) {
            rules.push(id);
        } else {
            establishing.insert(concept.name.name.clone(), vec![id]);
        }
    }

    /// Adds what unreadable and misplaced blocks may define, so that references to it are not
    /// reported as well.
    fn add_invalid_blocks(&mut self, index: &FileIndex, root_kind: RootKind) {
        self.unnamed.extend(&index.unnamed);
        for BrokenBlock { block_type, label } in &index.broken {
            match (SymbolKind::from_word(block_type), label) {
                (Some(kind), Some(label)) => self.define(kind, label),
                (Some(kind), None) => {
                    self.unnamed.insert(kind);
                }
                (None, label) => self.of_unknown_kind.extend(label.clone()),
            }
        }

        if root_kind == RootKind::Dialect {
            let policies = index.policies.iter().filter_map(|policy| policy.name.as_ref());
            self.of_unknown_kind.extend(policies.map(|name| name.name.clone()));
        }
    }

    fn define(&mut self, kind: SymbolKind, name: &str) {
        self.defined[kind as usize].insert(name.into());
    }

    /// Checks whether a symbol with this owner belongs to the root. Symbols without an owner do.
    pub(crate) fn is_own(&self, owner: Option<&str>) -> bool {
        owner.is_none_or(|owner| self.owner.as_deref() == Some(owner))
    }

    /// Checks whether a symbol with this owner may belong to the root. A dialect can only refer to
    /// its own symbols and those of `rf`, so any other owner is probably a mistake.
    pub(crate) fn may_be_own(&self, owner: Option<&str>) -> bool {
        self.is_own(owner) || owner != Some(builtins::OWNER)
    }

    /// Checks whether the root defines a symbol, or may define it because some names could not be
    /// read.
    pub(crate) fn may_define(&self, kind: SymbolKind, name: &str) -> bool {
        self.unnamed.contains(&kind)
            || self.of_unknown_kind.contains(name)
            || self.defines(kind, name)
    }

    pub(crate) fn defines(&self, kind: SymbolKind, name: &str) -> bool {
        (kind == SymbolKind::Rule && self.rules.contains_key(name))
            || self.defined[kind as usize].contains(name)
    }

    /// Returns all names of a kind, sorted.
    pub(crate) fn of_kind(&self, kind: SymbolKind) -> Vec<&str> {
        let mut names: Vec<&str> = self.all(kind).collect();
        names.sort_unstable();
        names.dedup();
        names
    }

    /// Returns the names to compare with a misspelled one, in any order. One above the limit shows that there are too many.
    pub(crate) fn candidates(&self, kind: SymbolKind) -> Vec<&str> {
        self.all(kind).take(suggest::MOST + 1).collect()
    }

    fn all(&self, kind: SymbolKind) -> impl Iterator<Item = &str> {
        let rules = (kind == SymbolKind::Rule).then(|| self.rules.keys());
        self.defined[kind as usize].iter().chain(rules.into_iter().flatten()).map(|name| &**name)
    }

    /// Returns the rules whose `as` is the concept `name`.
    pub(super) fn establishing(&self, name: &str) -> &[RuleId] {
        self.establishing.get(name).map_or(&[], Vec::as_slice)
    }

    /// Returns the rules whose `as` is the built-in concept `name`.
    pub(super) fn establishing_built_in(&self, name: &str) -> &[RuleId] {
        self.establishing_built_in.get(name).map_or(&[], Vec::as_slice)
    }

    /// Returns the first rule with this name.
    pub(super) fn rule(&self, name: &str) -> Option<RuleId> {
        self.rules.get(name).copied()
    }
}

/// Returns the owner, if there is exactly one `dialect` block.
fn owner(files: &[Arc<FileIndex>]) -> Option<Box<str>> {
    let mut dialects = files.iter().flat_map(|file| &file.dialects);
    let first = dialects.next()?;
    if dialects.next().is_some() {
        return None;
    }
    first.name.as_ref().map(|name| name.name.clone())
}
