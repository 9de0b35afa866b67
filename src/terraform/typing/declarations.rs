//! Declarations of a module, into which its override files are merged.

use super::entry::{Entries, Entry, Labeled};
use crate::db::{Derived, Files};
use crate::span::Span;
use crate::terraform::{ModuleFiles, Role, SymbolKind as Kind};
use crate::version::Constraint;
use foldhash::HashMap;
use foldhash::fast::RandomState;
use std::hash::BuildHasher;
use std::path::Path;

/// Variable, local value, output, resource or module call.
pub(super) struct Declaration {
    pub(super) kind: Kind,
    pub(super) file: usize,
    /// Span of the type of a resource; empty for other symbols.
    type_name: Span,
    pub(super) name: Span,
    /// The entries of its block, or the attribute that defines a local value.
    pub(super) body: Vec<Entry>,
    /// Whether it has another definition, or one in a file with syntax errors. References to it are
    /// then unknown.
    pub(super) is_ambiguous: bool,
}

impl Declaration {
    /// Returns the type of a resource, and the name.
    pub(super) fn names<'m>(&self, entries: Entries<'m>) -> (&'m str, &'m str) {
        let text = entries.text(self.file);
        (&text[self.type_name.range()], &text[self.name.range()])
    }

    pub(super) fn address(&self, entries: Entries<'_>) -> String {
        let (type_name, name) = self.names(entries);
        [self.kind.prefix(), type_name, if type_name.is_empty() { "" } else { "." }, name].concat()
    }
}

/// Declarations of a module, which are identified by their index.
#[derive(Default)]
pub(super) struct Declarations {
    pub(super) all: Vec<Declaration>,
    /// Blocks with expressions that declare no value.
    pub(super) others: Vec<Entry>,
    /// Whether there can be further declarations.
    pub(super) is_partial: bool,
    /// The clauses of `required_version`.
    pub(super) versions: Constraint,
    /// Indexes by the hash of the kind and the names, which therefore need not be copied.
    indexes: HashMap<u64, usize>,
    hasher: RandomState,
}

impl Derived for Declarations {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        Self::new(&files.get::<ModuleFiles>(directory), false)
    }
}

impl Declarations {
    /// Collects the declarations. With `is_lenient`, those in files with syntax errors are trusted.
    pub(super) fn new(module: &ModuleFiles, is_lenient: bool) -> Self {
        let entries = Entries(module);
        let role = |file: usize| module.files[file].index.names.role;
        let mut order: Vec<usize> =
            (0..module.files.len()).filter(|file| role(*file).is_configuration()).collect();
        order.sort_by_key(|file| role(*file) == Role::Override);
        let mut this =
            Self { is_partial: module.is_partial() || order.is_empty(), ..Self::default() };
        for file in order {
            let first = this.all.len();
            for entry in entries.top_level(file) {
                this.top_level(entries, entry);
            }
            if !is_lenient && module.files[file].parsed.valid_document().is_none() {
                this.is_partial = true;
                let first = if role(file) == Role::Override { 0 } else { first };
                this.all[first..].iter_mut().for_each(|it| it.is_ambiguous = true);
            }
        }
        this
    }

    fn top_level(&mut self, entries: Entries<'_>, entry: Entry) {
        let (kind, labels) = match entries.name(entry) {
            "variable" => (Some(Kind::Variable), 1),
            "output" => (Some(Kind::Output), 1),
            "module" => (Some(Kind::Module), 1),
            "resource" => (Some(Kind::Resource), 2),
            "data" => (Some(Kind::Data), 2),
            "ephemeral" => (Some(Kind::Ephemeral), 2),
            "locals" => (Some(Kind::Local), 0),
            "import" => (None, 0),
            "provider" | "check" => (None, 1),
            "action" => (None, 2),
            "terraform" => {
                let version = entries.find(&entries.body(entry), "required_version");
                let allowed = version.and_then(|it| Constraint::parse(entries.word(it)).ok());
                self.versions.clauses.extend(allowed.unwrap_or_default().clauses);
                return;
            }
            _ => return,
        };
        for (block, [first, last]) in entries.blocks(entry, labels) {
            let (body, none) = (entries.body(block), Span::default());
            match kind {
                Some(Kind::Local) => {
                    for local in body {
                        self.add(entries, Kind::Local, (local, [none, local.name]), vec![local]);
                    }
                }
                Some(kind) => {
                    let type_name = if labels == 2 { first } else { none };
                    self.add(entries, kind, (block, [type_name, last]), body);
                }
                None if entries.name(entry) == "check" => {
                    for inner in body {
                        match entries.name(inner) {
                            "data" => self.top_level(entries, inner),
                            "assert" => self.others.push(inner),
                            _ => {}
                        }
                    }
                }
                None => self.others.push(block),
            }
        }
    }

    fn add(&mut self, entries: Entries<'_>, kind: Kind, block: Labeled, body: Vec<Entry>) {
        let (Entry { file, .. }, [type_name, name]) = block;
        let mut new = Declaration { kind, file, type_name, name, body, is_ambiguous: false };
        let hash = self.hasher.hash_one((kind, new.names(entries)));
        let index = *self.indexes.entry(hash).or_insert(self.all.len());
        let is_override = entries.0.files[file].index.names.role == Role::Override;
        match self.all.get_mut(index) {
            Some(old) if is_override => {
                old.body.retain(|it| entries.find(&new.body, entries.name(*it)).is_none());
                return old.body.append(&mut new.body);
            }
            Some(old) => (old.is_ambiguous, new.is_ambiguous) = (true, true),
            // The block that it overrides is not known.
            None if is_override => {
                new.is_ambiguous = true;
                new.body.clear();
            }
            None => {}
        }
        self.all.push(new);
    }

    /// Returns the index of an unambiguous declaration, given the type of a resource and the name.
    pub(super) fn find(
        &self,
        entries: Entries<'_>,
        kind: Kind,
        names: (&str, &str),
    ) -> Option<usize> {
        let index = *self.indexes.get(&self.hasher.hash_one((kind, names)))?;
        let found = &self.all[index];
        (!found.is_ambiguous && found.kind == kind && found.names(entries) == names)
            .then_some(index)
    }

    pub(super) fn of_kind(&self, kind: Kind) -> impl Iterator<Item = (usize, &Declaration)> {
        self.all.iter().enumerate().filter(move |(_, found)| found.kind == kind)
    }
}
