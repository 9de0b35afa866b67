//! Sets of dialects, and the guess which dialects a source root sees if no lock selects it. Only `scope.rs` asks for
//! a guess.
//!
//! The *linked* dialects of a file are those that the user has pointed to:
//!
//! - the dialects with files that were requested for this run,
//! - the dialects that the configuration lists under `[link]`,
//! - the dialects that the project has vendored in `.rootform/dialects`, which replace requested ones.
//!
//! The rest of the repository is only searched for names that no linked dialect has. The *peers* of a dialect are the
//! dialects that share a provider with it, so that their rules may match the same resources.

use super::roots::{EnclosingRoot, RootManifest, file_index, is_rootform_path};
use super::selections::{SelectingLocks, vendor_directory};
use crate::config::FILE_NAME;
use crate::db::{Derived, Files, RepositoryTree, parent};
use crate::languages::rootform::root::{Root, RootKind};
use crate::messages::legacy_syntax;
use crate::providers::is_misspelled;
use crate::source::absolute;
use crate::suggest::SuggestionBudget;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Maximum number of other dialects that a dialect is compared with.
const MAX_PEERS: usize = 50;

/// A set of dialects.
///
/// The value that is derived for a directory has the dialects with requested files, and the dialects that the
/// configuration of this directory lists under `[link]`.
#[derive(Clone, Default, PartialEq, Eq)]
pub(super) struct DialectSet {
    /// The names of the dialects, by the directories of their source roots. `None` stands for an invalid name.
    pub(super) roots: BTreeMap<PathBuf, Option<String>>,
    /// The valid names in `roots`.
    names: BTreeSet<String>,
    /// The directories of the source roots, by the addresses of their providers.
    by_provider: BTreeMap<String, BTreeSet<PathBuf>>,
    /// Whether there are sources without a manifest that may be part of a dialect.
    is_partial: bool,
    /// Directories in the configuration that contain nothing.
    pub(super) missing_directories: Vec<PathBuf>,
}

/// The dialects that the check of a policy pack reads.
enum NeededDialects<'a> {
    All,
    Named(BTreeSet<&'a str>),
}

impl NeededDialects<'_> {
    /// Checks whether a dialect is needed. A dialect without a valid name may be meant as any dialect.
    fn includes(&self, name: Option<&str>) -> bool {
        match self {
            Self::All => true,
            Self::Named(names) => name.is_none_or(|name| names.contains(name)),
        }
    }
}

impl DialectSet {
    /// Returns the [linked](Self::linked) dialects of the file at `path`, and the dialects in the repository that
    /// have other names.
    pub(super) fn guess_all(path: &Path, files: Files<'_>) -> Arc<Self> {
        let in_repository = &RepositoryDialects::around_file(path, files).dialects;
        Self::guess_including(path, in_repository.names.iter().map(String::as_str), files)
    }

    /// Returns the [linked](Self::linked) dialects of the file at `path`.
    ///
    /// If some of the `names` are not among them, the repository is searched for dialects with these names, and for
    /// dialects that the names may be misspellings of.
    pub(super) fn guess_including<'n>(
        path: &Path,
        names: impl Iterator<Item = &'n str>,
        files: Files<'_>,
    ) -> Arc<Self> {
        let mut dialects = Self::linked(path, parent(path), files);
        let missing_names: BTreeSet<_> = names.filter(|name| !dialects.contains(name)).collect();
        if missing_names.is_empty() {
            return dialects;
        }

        let in_repository = &RepositoryDialects::around_file(path, files).dialects;
        // A linked dialect takes precedence over a dialect with the same name in the repository.
        let mut wanted_names = in_repository.names_similar_to_unknown(&missing_names);
        wanted_names.retain(|name| !dialects.contains(name));
        wanted_names.extend(missing_names);

        for (directory, name) in &in_repository.roots {
            if name.as_deref().is_some_and(|name| wanted_names.contains(name)) {
                Arc::make_mut(&mut dialects).insert(directory, files);
            }
        }
        dialects
    }

    /// Checks whether a dialect with this name is linked with the file at `path`, or is in its repository.
    pub(super) fn guess_defines(path: &Path, name: &str, files: Files<'_>) -> bool {
        Self::linked(path, parent(path), files).contains(name)
            || RepositoryDialects::around_file(path, files).dialects.contains(name)
    }

    /// Returns the dialects of the run, the dialects that are configured for the file at `path`, and the dialects
    /// that are vendored at or above the directory `project`.
    fn linked(path: &Path, project: &Path, files: Files<'_>) -> Arc<Self> {
        let mut dialects = files.get::<Self>(&config_directory(path, files));
        let Some(vendored) = &files.get::<VendoredDialects>(project).dialects else {
            return dialects;
        };

        // Rootform reads the vendored copy, whether or not this run includes its source.
        let configured = &ConfiguredDialects::of_file(path, files).0;
        let own_root = EnclosingRoot::of_file(path, files);
        let linked = Arc::make_mut(&mut dialects);
        linked.retain(|directory, name| {
            !name.is_some_and(|name| vendored.contains(name))
                || configured.roots.contains_key(directory)
                || own_root.as_deref() == Some(directory)
        });
        for directory in vendored.roots.keys() {
            linked.insert(directory, files);
        }
        dialects
    }

    /// Returns the directories of the dialects that share a provider with the dialect in `directory`, which has the
    /// file at `path`.
    pub(super) fn guess_peers(
        directory: &Path,
        path: &Path,
        files: Files<'_>,
    ) -> BTreeSet<PathBuf> {
        // A dialect is below the project that uses it, unless it is the whole repository.
        let repository = files.repository(directory);
        let project = if directory == repository { directory } else { parent(directory) };

        let linked = Self::linked(path, project, files);
        let in_repository = &files.get::<RepositoryDialects>(&repository).dialects;

        // Two dialects in the repository are compared only once, in the check of the later directory. But the check of
        // a selected dialect stays within its projects.
        let is_later = |other: &Path| {
            other > directory
                && in_repository.roots.contains_key(other)
                && files.get::<SelectingLocks>(other).0.is_empty()
        };
        Self::peers_in(&[&linked, in_repository], directory, &is_later, files)
    }

    /// Returns the directories in the `sets` that share a provider with the dialect in `directory`, except for those
    /// whose own check makes the comparison.
    pub(super) fn peers_in(
        sets: &[&Self],
        directory: &Path,
        compares_itself: &dyn Fn(&Path) -> bool,
        files: Files<'_>,
    ) -> BTreeSet<PathBuf> {
        files
            .get::<RootManifest>(directory)
            .providers
            .iter()
            .flat_map(|address| sets.iter().flat_map(|set| set.with_provider(address)))
            .filter(|other| *other != directory && !compares_itself(other))
            .take(MAX_PEERS)
            .cloned()
            .collect()
    }

    pub(super) fn contains(&self, name: &str) -> bool {
        self.names.contains(name)
    }

    /// Returns the name and the directory of each dialect that has a valid name.
    pub(super) fn named_roots(&self) -> impl Iterator<Item = (&str, &PathBuf)> {
        self.roots.iter().filter_map(|(directory, name)| Some((name.as_deref()?, directory)))
    }

    /// Checks whether the pack with the file at `path` has no other dialects.
    pub(super) fn is_complete(&self, path: &Path, files: Files<'_>) -> bool {
        files.config(path).settings.link.complete && !self.is_partial
    }

    /// Returns the directories of the dialects that the check of a pack reads. `path` is a file of the pack.
    pub(super) fn needed_by<'a>(
        &'a self,
        pack: &'a Root,
        path: &Path,
        files: Files<'_>,
    ) -> impl Iterator<Item = &'a PathBuf> + use<'a> {
        let needed = self.needed_dialects(pack, path, files);
        self.roots
            .iter()
            .filter(move |(_, name)| needed.includes(name.as_deref()))
            .map(|(directory, _)| directory)
    }

    fn needed_dialects<'a>(
        &'a self,
        pack: &'a Root,
        path: &Path,
        files: Files<'_>,
    ) -> NeededDialects<'a> {
        if self.is_complete(path, files) || pack.targets_any_dialect() {
            return NeededDialects::All;
        }

        // A symbol of the former built-in dialect may have moved to any dialect.
        let mut names = pack.used_dialects();
        if names.contains(legacy_syntax::FORMER_OWNER) {
            return NeededDialects::All;
        }

        let similar_names = self.names_similar_to_unknown(&names);
        names.extend(similar_names);
        NeededDialects::Named(names)
    }

    /// Returns the directories of the dialects that have the provider at `address`.
    fn with_provider(&self, address: &str) -> impl Iterator<Item = &PathBuf> {
        self.by_provider.get(address).into_iter().flatten()
    }

    /// Returns the names in this set that an unknown name among `names` can be a misspelling of, or whose dialects
    /// have a provider with that name.
    fn names_similar_to_unknown(&self, names: &BTreeSet<&str>) -> BTreeSet<&str> {
        let mut budget = SuggestionBudget::default();
        let mut similar_names = BTreeSet::new();

        for unknown_name in names.iter().filter(|name| !self.contains(name)) {
            if !budget.spend() {
                break;
            }
            let candidates = self.names.iter().map(String::as_str);
            similar_names
                .extend(candidates.filter(|candidate| is_misspelled(unknown_name, candidate)));

            let providers = self
                .by_provider
                .iter()
                .filter(|(address, _)| address.rsplit('/').next() == Some(unknown_name));
            let directories = providers.flat_map(|(_, directories)| directories);
            similar_names
                .extend(directories.filter_map(|directory| self.roots.get(directory)?.as_deref()));
        }
        similar_names
    }

    /// Adds the source root in a directory, if it is a dialect.
    pub(super) fn insert(&mut self, directory: &Path, files: Files<'_>) {
        let RootManifest { kind: RootKind::Dialect, name, providers, .. } = &*files.get(directory)
        else {
            return;
        };

        self.roots.insert(directory.to_owned(), name.clone());
        self.names.extend(name.clone());
        for address in providers {
            self.by_provider.entry(address.clone()).or_default().insert(directory.to_owned());
        }
    }

    /// Removes the dialects whose directory and name `is_kept` rejects.
    fn retain(&mut self, is_kept: impl Fn(&Path, Option<&str>) -> bool) {
        self.roots.retain(|directory, name| is_kept(directory, name.as_deref()));
        self.names = self.roots.values().flatten().cloned().collect();
        for directories in self.by_provider.values_mut() {
            directories.retain(|directory| self.roots.contains_key(directory));
        }
    }

    /// Adds the dialects that contain some files. The files of one directory should be consecutive.
    fn insert_roots_of<'p>(&mut self, paths: impl Iterator<Item = &'p Path>, files: Files<'_>) {
        let mut inserted_directory = None;

        for path in paths {
            let directory = parent(path).as_os_str();
            if inserted_directory == Some(directory) || !is_rootform_path(path) {
                continue;
            }

            if let Some(root) = &files.get::<EnclosingRoot>(directory.as_ref()).directory {
                self.insert(root, files);
                inserted_directory = Some(directory);
            } else {
                let index = file_index(path, files);
                self.is_partial |= index.incomplete || index.is_of_dialect();
            }
        }
    }

    fn insert_tree(&mut self, tree: &RepositoryTree, files: Files<'_>) {
        self.insert_roots_of(tree.files().map(|entry| &*entry.path), files);
    }
}

impl Derived for DialectSet {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let mut dialects = files.get::<ConfiguredDialects>(directory).0.clone();
        dialects.insert_roots_of(files.requested().0.iter().map(|path| &**path), files);
        dialects
    }
}

/// Returns the directory of the configuration of the file at `path`, or else of its repository.
fn config_directory(path: &Path, files: Files<'_>) -> PathBuf {
    let config = files.config(path);
    if config.path.is_some() { config.directory.clone() } else { files.repository(parent(path)) }
}

/// The dialects that the configuration in a directory lists under `[link]`.
#[derive(PartialEq, Eq)]
pub(super) struct ConfiguredDialects(pub(super) DialectSet);

impl ConfiguredDialects {
    pub(super) fn of_file(path: &Path, files: Files<'_>) -> Arc<Self> {
        files.get(&config_directory(path, files))
    }
}

impl Derived for ConfiguredDialects {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let mut dialects = DialectSet::default();
        let config = files.config(&directory.join(FILE_NAME));
        for configured in &config.settings.link.dialects {
            let path = absolute(directory, &configured.value);
            let tree = files.get::<RepositoryTree>(&path);
            if tree.directories.is_empty() {
                dialects.missing_directories.push(path);
            }
            dialects.insert_tree(&tree, files);
        }
        Self(dialects)
    }
}

/// The dialects that a run on a whole repository finds.
#[derive(PartialEq, Eq)]
struct RepositoryDialects {
    dialects: DialectSet,
}

impl RepositoryDialects {
    /// Returns the dialects in the repository that has the file at `path`.
    fn around_file(path: &Path, files: Files<'_>) -> Arc<Self> {
        files.get(&files.repository(parent(path)))
    }
}

impl Derived for RepositoryDialects {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(repository: &Path, files: Files<'_>) -> Self {
        let mut dialects = DialectSet::default();
        dialects.insert_tree(&files.tree(repository), files);

        dialects.retain(|directory, _| !files.is_ignored_or_excluded(directory));
        Self { dialects }
    }
}

/// The dialects in the nearest `.rootform/dialects` at or above a directory.
#[derive(PartialEq, Eq)]
struct VendoredDialects {
    /// `None` if there is no such directory.
    dialects: Option<Arc<DialectSet>>,
}

impl Derived for VendoredDialects {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        if let Some(vendored) = files.directory(directory, vendor_directory(RootKind::Dialect)) {
            let mut dialects = DialectSet::default();
            dialects.insert_tree(&files.get(&vendored), files);
            return Self { dialects: Some(Arc::new(dialects)) };
        }

        // The search ends at the top of the repository.
        match directory.parent() {
            Some(parent) if files.repository(directory) != directory => {
                Self { dialects: files.get::<Self>(parent).dialects.clone() }
            }
            _ => Self { dialects: None },
        }
    }
}
