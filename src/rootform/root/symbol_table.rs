//! Symbol table of a source root.

use super::RootKind;
use super::file_index::FileIndex;
use crate::rootform::builtins;
use crate::rootform::typing::SymbolKind;
use foldhash::{HashMap, HashSet};
use std::sync::Arc;

/// Names defined in a source root.
#[derive(Clone, Default, Debug)]
pub struct Names {
    /// Owner of the dialect, if there is exactly one `dialect` block and its label is valid.
    pub owner: Option<Box<str>>,
    /// Whether a `dialect` block has a reserved name.
    pub(super) has_reserved_owner: bool,
    /// Defined names by kind, except those of rules.
    defined: [HashSet<Box<str>>; 4],
    /// Rules by the concept in their `as`, if the concept may belong to this root. Each is a file
    /// index and a rule index.
    establishing: HashMap<Box<str>, Vec<(usize, usize)>>,
    /// The same for built-in concepts.
    establishing_built_in: HashMap<Box<str>, Vec<(usize, usize)>>,
    /// Kinds with a definition whose name could not be read. Any name of such a kind may be
    /// defined.
    unnamed: HashSet<SymbolKind>,
    /// Labels of unknown or misplaced blocks, which may be definitions of any kind.
    strange: HashSet<Box<str>>,
    /// Whether some rule has an invalid `as`.
    pub(super) unread_concept: bool,
    /// Rules by name, each as a file index and a rule index.
    rules: HashMap<Box<str>, (usize, usize)>,
}

impl Names {
    /// Collects the names that `files` define in a root of this kind.
    pub(super) fn of(files: &[Arc<FileIndex>], kind: RootKind) -> Self {
        let mut names = Self { owner: owner(files), ..Self::default() };
        names.rules.reserve(files.iter().map(|index| index.rules.len()).sum());
        for (file, index) in files.iter().enumerate() {
            names.has_reserved_owner |= index.dialects.iter().any(|dialect| dialect.is_reserved);
            for name in &index.definitions {
                if let (kind, Some(name), _) = name {
                    names.define(*kind, &name.name);
                }
            }
            names.unnamed.extend(&index.unnamed);
            for (index, rule) in index.rules.iter().enumerate() {
                names.unread_concept |= rule.has_concept && rule.concept.is_none();
                if let Some(name) = &rule.name {
                    names.rules.entry(name.name.clone()).or_insert((file, index));
                }
                if let Some(concept) = &rule.concept {
                    let establishing = if names.may_be_own(concept.owner()) {
                        &mut names.establishing
                    } else {
                        &mut names.establishing_built_in
                    };
                    if let Some(rules) = establishing.get_mut(&concept.name.name) {
                        rules.push((file, index));
                    } else {
                        establishing.insert(concept.name.name.clone(), vec![(file, index)]);
                    }
                }
            }
            for (kind, name) in &index.introduced {
                names.define(*kind, name);
            }
            for (block_type, label) in &index.broken {
                match (SymbolKind::from_word(block_type), label) {
                    (Some(kind), Some(label)) => names.define(kind, label),
                    (Some(kind), None) => {
                        names.unnamed.insert(kind);
                    }
                    (None, label) => names.strange.extend(label.clone()),
                }
            }
            if kind == RootKind::Dialect {
                let policies = index.policies.iter().filter_map(|(name, _)| name.as_ref());
                names.strange.extend(policies.map(|name| name.name.clone()));
            }
        }
        names
    }

    fn define(&mut self, kind: SymbolKind, name: &str) {
        self.defined[kind as usize].insert(name.into());
    }

    /// Checks whether a symbol with this owner belongs to the root. Symbols without an owner do.
    pub fn is_own(&self, owner: Option<&str>) -> bool {
        owner.is_none_or(|owner| self.owner.as_deref() == Some(owner))
    }

    /// Checks whether a symbol with this owner may belong to the root. A dialect can only refer to
    /// its own symbols and those of `rf`, so any other owner is probably a mistake.
    pub fn may_be_own(&self, owner: Option<&str>) -> bool {
        self.is_own(owner) || owner != Some(builtins::OWNER)
    }

    /// Checks whether the root defines a symbol, or may define it because some names could not be
    /// read.
    pub fn may_define(&self, kind: SymbolKind, name: &str) -> bool {
        self.unnamed.contains(&kind)
            || self.strange.contains(name)
            || (kind == SymbolKind::Rule && self.rules.contains_key(name))
            || self.defined[kind as usize].contains(name)
    }

    /// Returns all names of a kind, sorted.
    pub fn of_kind(&self, kind: SymbolKind) -> Vec<&str> {
        let names = self.defined[kind as usize].iter();
        let rules = self.rules.keys().filter(|_| kind == SymbolKind::Rule);
        let mut names: Vec<&str> = names.chain(rules).map(|name| &**name).collect();
        names.sort_unstable();
        names.dedup();
        names
    }

    /// Returns the rules whose `as` is the concept `name`.
    pub(super) fn establishing(&self, name: &str) -> &[(usize, usize)] {
        self.establishing.get(name).map_or(&[], Vec::as_slice)
    }

    /// Returns the rules whose `as` is the built-in concept `name`.
    pub(super) fn establishing_built_in(&self, name: &str) -> &[(usize, usize)] {
        self.establishing_built_in.get(name).map_or(&[], Vec::as_slice)
    }

    /// Returns the file index and rule index of the rule with this name.
    pub(super) fn rule(&self, name: &str) -> Option<(usize, usize)> {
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
