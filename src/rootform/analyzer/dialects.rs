//! The dialects that policies refer to.

use super::roots::{Manifest, RootOf, index};
use crate::config::FILE_NAME;
use crate::db::{Derived, Files, Tree, parent};
use crate::languages::{FileType, Semantics};
use crate::providers::is_misspelled;
use crate::rootform::root::{Root, RootKind};
use crate::source::absolute;
use crate::suggest::Budget;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The directory in which Rootform keeps the dialects that a project has vendored.
const VENDORED: &str = ".rootform/dialects";

/// Maximum number of other dialects that a dialect is compared with.
const MAX_PEERS: usize = 50;

/// A set of dialects. As a derived value, those of the run and of the configuration of a directory.
#[derive(Clone, Default, PartialEq, Eq)]
pub(super) struct Dialects {
    /// The names by the directories of the source roots.
    pub(super) roots: BTreeMap<PathBuf, Option<String>>,
    names: BTreeSet<String>,
    /// The directories of the source roots by the addresses of their providers.
    by_provider: BTreeMap<String, BTreeSet<PathBuf>>,
    /// Whether there are sources without a manifest that may be part of a dialect.
    is_partial: bool,
    /// Directories in the configuration that contain nothing.
    pub(super) missing: Vec<PathBuf>,
}

impl Dialects {
    /// Returns the dialects of the run, those that are configured for the file at `path`, and those that
    /// are vendored at or above the directory `project`.
    fn linked(path: &Path, project: &Path, files: Files<'_>) -> Arc<Self> {
        let config = files.config(path);
        let root = files.repository(parent(path));
        let mut dialects =
            files.get::<Self>(if config.path.is_some() { &config.directory } else { &root });
        if let Some(vendored) = &files.get::<Vendored>(project).0 {
            for root in vendored.roots.keys() {
                Arc::make_mut(&mut dialects).insert(root, files);
            }
        }
        dialects
    }

    /// Calls [`Self::linked`]. The repository is only searched for those of `names` that are not among
    /// these dialects, and for names that they may be misspellings of.
    pub(super) fn find<'n>(
        path: &Path,
        names: impl Iterator<Item = &'n str>,
        files: Files<'_>,
    ) -> Arc<Self> {
        let mut dialects = Self::linked(path, parent(path), files);
        let missing: BTreeSet<_> = names.filter(|name| !dialects.contains(name)).collect();
        if !missing.is_empty() {
            let all = &files.get::<InRepository>(&files.repository(parent(path))).0;
            let mut wanted = all.similar_to_unknown(&missing);
            wanted.retain(|name| !dialects.contains(name));
            wanted.extend(missing);
            for (root, name) in &all.roots {
                if name.as_deref().is_some_and(|name| wanted.contains(name)) {
                    Arc::make_mut(&mut dialects).insert(root, files);
                }
            }
        }
        dialects
    }

    /// Returns the directories of the dialects that share a provider with the one in `directory`, which
    /// has the file at `path`. Of two dialects in the repository, only the second has the other.
    pub(super) fn peers(directory: &Path, path: &Path, files: Files<'_>) -> BTreeSet<PathBuf> {
        let repository = files.repository(directory);
        // A dialect is below the project that uses it, unless it is the whole repository.
        let project = if directory == repository { directory } else { parent(directory) };
        let linked = Self::linked(path, project, files);
        let in_repository = &files.get::<InRepository>(&repository).0;

        let is_peer = |other: &&PathBuf| {
            let is_later = other.as_path() > directory && in_repository.roots.contains_key(*other);
            *other != directory && !is_later
        };

        let manifest = files.get::<Manifest>(directory);
        let bound = manifest.providers.iter().flat_map(|address| {
            [&*linked, in_repository].into_iter().filter_map(|all| all.by_provider.get(address))
        });
        bound.flatten().filter(is_peer).take(MAX_PEERS).cloned().collect()
    }

    /// Returns the names of the dialects that are similar to those of `names` that no dialect has.
    fn similar_to_unknown(&self, names: &BTreeSet<&str>) -> BTreeSet<&str> {
        let mut budget = Budget::default();
        let unknown = names.iter().filter(|name| !self.contains(name));
        let similar = unknown.take_while(|_| budget.spend()).flat_map(|name| {
            let known = self.names.iter().map(String::as_str);
            known.filter(|known| is_misspelled(name, known))
        });
        similar.collect()
    }

    /// Calls [`Self::find`] with the names of all dialects in the repository.
    pub(super) fn all(path: &Path, files: Files<'_>) -> Arc<Self> {
        let all = files.get::<InRepository>(&files.repository(parent(path)));
        Self::find(path, all.0.names.iter().map(String::as_str), files)
    }

    /// Returns the dialects that a policy pack with the file at `path` is linked with.
    pub(super) fn of_pack(path: &Path, pack: &Root, files: Files<'_>) -> Arc<Self> {
        if pack.targets_any_dialect() {
            Self::all(path, files)
        } else {
            Self::find(path, pack.used_dialects().into_iter(), files)
        }
    }

    /// Checks whether the pack with the file at `path` has no other dialects.
    pub(super) fn is_complete(&self, path: &Path, files: Files<'_>) -> bool {
        files.config(path).settings.link.complete && !self.is_partial
    }

    /// Returns the directories of the dialects that the check of a pack reads.
    pub(super) fn needed_by<'a>(
        &'a self,
        pack: &'a Root,
        is_complete: bool,
    ) -> impl Iterator<Item = &'a PathBuf> {
        let needed = pack.needed_dialects(is_complete).map(|mut used| {
            used.extend(self.similar_to_unknown(&used));
            used
        });
        let is_needed = move |name: Option<&str>| {
            needed.as_ref().zip(name).is_none_or(|(needed, name)| needed.contains(name))
        };
        self.roots.iter().filter(move |(_, name)| is_needed(name.as_deref())).map(|(root, _)| root)
    }

    pub(super) fn contains(&self, name: &str) -> bool {
        self.names.contains(name)
    }

    /// Adds the source root in a directory, if it is a dialect.
    fn insert(&mut self, root: &Path, files: Files<'_>) {
        let Manifest { kind: RootKind::Dialect, name, providers } = &*files.get(root) else {
            return;
        };
        self.roots.insert(root.to_owned(), name.clone());
        self.names.extend(name.clone());
        for address in providers {
            self.by_provider.entry(address.clone()).or_default().insert(root.to_owned());
        }
    }

    /// Adds the dialects of these files, of which those in one directory are consecutive.
    fn add<'p>(&mut self, paths: impl Iterator<Item = &'p Path>, files: Files<'_>) {
        let mut last = None;
        for path in paths {
            let directory = parent(path).as_os_str();
            if last == Some(directory) || FileType::of(path).semantics() != Semantics::Rootform {
                continue;
            }

            if let Some(root) = &files.get::<RootOf>(directory.as_ref()).0 {
                last = Some(directory);
                self.insert(root, files);
            } else {
                let index = index(path, files);
                self.is_partial |= index.incomplete || index.is_of_dialect();
            }
        }
    }
}

impl Derived for Dialects {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let mut dialects = Self::default();
        dialects.add(files.requested().0.iter().map(|path| &**path), files);
        for listed in &files.config(&directory.join(FILE_NAME)).settings.link.dialects {
            let path = absolute(directory, &listed.value);
            let tree = files.get::<Tree>(&path);
            dialects.missing.extend(tree.directories.is_empty().then_some(path));
            dialects.add(tree.files().map(|entry| &*entry.path), files);
        }
        dialects
    }
}

/// The dialects that a run on a whole repository finds.
#[derive(PartialEq, Eq)]
struct InRepository(Dialects);

impl Derived for InRepository {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(root: &Path, files: Files<'_>) -> Self {
        let mut dialects = Dialects::default();
        dialects.add(files.tree(root).files().map(|entry| &*entry.path), files);
        dialects.roots.retain(|root, _| !files.is_skipped(root));
        for roots in dialects.by_provider.values_mut() {
            roots.retain(|root| dialects.roots.contains_key(root));
        }
        Self(dialects)
    }
}

/// The dialects in the nearest [`VENDORED`] directory at or above a directory.
#[derive(PartialEq, Eq)]
struct Vendored(Option<Arc<Dialects>>);

impl Derived for Vendored {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let Some(vendored) = files.directory(directory, VENDORED) else {
            let above = directory.parent().filter(|_| files.repository(directory) != directory);
            return Self(above.and_then(|above| files.get::<Self>(above).0.clone()));
        };

        let mut dialects = Dialects::default();
        dialects.add(files.get::<Tree>(&vendored).files().map(|entry| &*entry.path), files);
        Self(Some(Arc::new(dialects)))
    }
}
