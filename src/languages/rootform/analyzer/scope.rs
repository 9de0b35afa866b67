//! Decides which dialects a source root sees.
//!
//! A root that a lock selects is checked within that project, and once for each if there are several. For any other
//! root, `dialects.rs` guesses.

use super::dialects::{ConfiguredDialects, DialectSet};
use super::lock_file::RootformLock;
use super::roots::{EnclosingRoot, RootManifest};
use super::selections::{SelectedSource, SelectingLocks};
use crate::db::{Derived, Files, parent};
use crate::languages::rootform::built_in_dialects::BuiltInDialect;
use crate::languages::rootform::root::Root;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The dialects that a file sees.
pub(super) struct DialectScope<'a> {
    /// The file, whose configuration applies.
    pub(super) path: &'a Path,
    /// The lock that selects the root of the file. `None` if the dialects are guessed.
    pub(super) project: Option<PathBuf>,
    files: Files<'a>,
}

impl<'a> DialectScope<'a> {
    /// Returns a scope for each project that selects the root of the file at `path`, or else one that guesses.
    pub(super) fn all_of(path: &'a Path, files: Files<'a>) -> Vec<Self> {
        let locks = EnclosingRoot::of_file(path, files)
            .map_or_default(|root| files.get::<SelectingLocks>(&root).0.clone());
        if locks.is_empty() {
            return vec![Self { path, project: None, files }];
        }
        locks.into_iter().map(|lock| Self { path, project: Some(lock), files }).collect()
    }

    /// Returns the first of [`Self::all_of`], for a request that can only have one answer.
    pub(super) fn first_of(path: &'a Path, files: Files<'a>) -> Self {
        Self::all_of(path, files).swap_remove(0)
    }

    /// Returns the path of the project's lock, or else of the nearest one.
    pub(super) fn lock_path(&self) -> Option<PathBuf> {
        self.project.clone().or_else(|| RootformLock::nearest_path(parent(self.path), self.files))
    }

    pub(super) fn lock(&self) -> Arc<RootformLock> {
        self.lock_path().map_or_default(|path| self.files.get(&path))
    }

    /// Returns all dialects, other than the built-in ones.
    pub(super) fn all(&self) -> Arc<DialectSet> {
        match &self.project {
            Some(lock) => self.in_project(lock, &BTreeSet::new()),
            None => DialectSet::guess_all(self.path, self.files),
        }
    }

    /// Returns [`Self::all`], if the lock or `[link] complete` says that there are no others.
    pub(super) fn all_if_complete(&self) -> Option<Arc<DialectSet>> {
        if self.project.is_none() && !self.files.config(self.path).settings.link.complete {
            return None;
        }

        let (dialects, lock) = (self.all(), self.lock());
        let is_complete = (self.project.is_some() || dialects.is_complete(self.path, self.files))
            && dialects.missing_directories.is_empty()
            && !lock.is_partial
            && lock.selected.iter().all(|name| dialects.contains(name));
        is_complete.then_some(dialects)
    }

    /// Checks whether a built-in dialect is neither excluded nor replaced.
    pub(super) fn selects(&self, dialect: &BuiltInDialect) -> bool {
        !self.lock().deselects(dialect.name) && !self.defines(dialect.name)
    }

    /// Returns at least the dialects with these `names`, or with names that they may be misspellings of.
    pub(super) fn including(&self, names: &BTreeSet<&str>) -> Arc<DialectSet> {
        match &self.project {
            Some(lock) => self.in_project(lock, names),
            None => DialectSet::guess_including(self.path, names.iter().copied(), self.files),
        }
    }

    /// Returns the dialects that a policy pack is linked with.
    pub(super) fn for_pack(&self, pack: &Root) -> Arc<DialectSet> {
        if self.project.is_none() && pack.targets_any_dialect() {
            return self.all();
        }
        self.including(&pack.used_dialects())
    }

    /// Returns the directories of the `dialects` that the check of a pack reads.
    pub(super) fn needed_by(&self, pack: &Root, dialects: &DialectSet) -> Vec<PathBuf> {
        match self.project {
            Some(_) => dialects.roots.keys().cloned().collect(),
            None => dialects.needed_by(pack, self.path, self.files).cloned().collect(),
        }
    }

    /// Checks whether there are sources for a dialect with this name.
    pub(super) fn defines(&self, name: &str) -> bool {
        match &self.project {
            Some(lock) => self.in_project(lock, &BTreeSet::from([name])).contains(name),
            None => DialectSet::guess_defines(self.path, name, self.files),
        }
    }

    /// Returns the directories of the dialects whose rules are compared with those of the dialect in `directory`.
    pub(super) fn peers(&self, directory: &Path) -> BTreeSet<PathBuf> {
        let Some(lock) = &self.project else {
            return DialectSet::guess_peers(directory, self.path, self.files);
        };

        let project = self.files.get::<ProjectDialects>(lock);
        let source_of = |copy: &Path| {
            let name = &self.files.get::<RootManifest>(copy).name;
            name.as_ref().and_then(|name| project.sources.get(name))
        };
        let is_only_vendored =
            |copy: &Path| project.copies.roots.contains_key(copy) && source_of(copy).is_none();

        // Two dialects are compared only once: in the check of the one with a source, or else of the later directory.
        let compares_itself = |other: &Path| match source_of(other) {
            Some(source) => is_only_vendored(directory) || source.as_path() >= directory,
            None => is_only_vendored(directory) && is_only_vendored(other) && other > directory,
        };
        let dialects = self.all();
        DialectSet::peers_in(&[&dialects], directory, &compares_itself, self.files)
    }

    /// Returns the dialects of the project with this `lock`. `[link]` can supply a dialect that the project has no copy
    /// of, if it's selected, built in, or one of the `names`.
    fn in_project(&self, lock: &Path, names: &BTreeSet<&str>) -> Arc<DialectSet> {
        let project = self.files.get::<ProjectDialects>(lock);
        let mut dialects = Arc::clone(&project.copies);

        let configured = &ConfiguredDialects::of_file(self.path, self.files).0;
        if configured.roots.is_empty() && configured.missing_directories.is_empty() {
            return dialects;
        }

        let lock = self.files.get::<RootformLock>(lock);
        let is_wanted = |name: &str| {
            let is_used = names.contains(name) || BuiltInDialect::named(name).is_some();
            lock.selected.contains(name) || (is_used && !lock.excluded.contains_key(name))
        };

        let extended = Arc::make_mut(&mut dialects);
        extended.missing_directories.clone_from(&configured.missing_directories);
        for (name, directory) in configured.named_roots() {
            if is_wanted(name) && !project.copies.contains(name) {
                extended.insert(directory, self.files);
            }
        }
        dialects
    }
}

// For editors and for advice, a dialect counts if any project of the file has it.
impl DialectSet {
    /// Returns the dialects that the file at `path` sees.
    pub(super) fn available(path: &Path, files: Files<'_>) -> Arc<Self> {
        Self::union(DialectScope::all_of(path, files).iter().map(DialectScope::all), files)
    }

    /// Like [`Self::available`], but includes the dialects in the repository that its projects don't select.
    pub(super) fn possible(path: &Path, files: Files<'_>) -> Arc<Self> {
        Self::union([Self::guess_all(path, files), Self::available(path, files)].into_iter(), files)
    }

    /// Like [`Self::available`], but may omit the dialects that don't have one of the `names`.
    pub(super) fn including<'n>(
        path: &Path,
        names: impl Iterator<Item = &'n str>,
        files: Files<'_>,
    ) -> Arc<Self> {
        let names = names.collect();
        let scopes = DialectScope::all_of(path, files);
        Self::union(scopes.iter().map(|scope| scope.including(&names)), files)
    }

    /// Checks whether the file at `path` sees the sources of a dialect with this name.
    pub(super) fn defines(path: &Path, name: &str, files: Files<'_>) -> bool {
        DialectScope::all_of(path, files).iter().any(|scope| scope.defines(name))
    }

    /// Returns the directories of the dialects that share a provider and a project with the dialect in `directory`,
    /// which has the file at `path`.
    pub(super) fn peers(directory: &Path, path: &Path, files: Files<'_>) -> BTreeSet<PathBuf> {
        DialectScope::all_of(path, files).iter().flat_map(|scope| scope.peers(directory)).collect()
    }

    fn union(mut sets: impl Iterator<Item = Arc<Self>>, files: Files<'_>) -> Arc<Self> {
        let mut union = sets.next().unwrap_or_default();
        for set in sets {
            for directory in set.roots.keys() {
                Arc::make_mut(&mut union).insert(directory, files);
            }
        }
        union
    }
}

/// The dialects that a lock selects, as far as they're in the repository.
#[derive(Default, PartialEq, Eq)]
pub(super) struct ProjectDialects {
    /// The copies that Rootform reads.
    copies: Arc<DialectSet>,
    /// The directories at their paths, by their names. This includes the sources of vendored copies.
    pub(super) sources: BTreeMap<String, PathBuf>,
    /// The names of the dialects that aren't at their paths in the repository.
    pub(super) misplaced: BTreeSet<String>,
}

impl Derived for ProjectDialects {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(lock: &Path, files: Files<'_>) -> Self {
        let mut project = Self::default();
        for selection in files.get::<RootformLock>(lock).dialects() {
            let name = &selection.name.text;
            match selection.source(lock, files) {
                SelectedSource::Elsewhere => {}
                SelectedSource::Root(root) if selection.may_be_in(&root, files) => {
                    project.sources.insert(name.clone(), root);
                }
                SelectedSource::Root(_) | SelectedSource::Missing => {
                    project.misplaced.insert(name.clone());
                }
            }

            let vendored = selection.vendored_copy(lock, files);
            if let Some(copy) = vendored.as_ref().or(project.sources.get(name)) {
                Arc::make_mut(&mut project.copies).insert(copy, files);
            }
        }
        project
    }
}
