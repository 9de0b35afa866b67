//! Finds the source roots that a lock selects, and the locks that select a source root.
//!
//! ```text
//! infra/rootform.lock              # selects `cloud` with the path `../dialects/cloud`
//! infra/.rootform/dialects/cloud   # the vendored copy, which Rootform reads if it exists
//! dialects/cloud                   # the source
//! ```

use super::lock_file::{LockFormat, RootformLock, Selection};
use super::roots::{EnclosingRoot, RootManifest};
use crate::db::{Derived, EntryKind, Files, RepositoryTree, parent};
use crate::languages::rootform::root::RootKind;
use crate::languages::rootform::value::identifier_fault;
use crate::source::absolute;
use crate::source::file_types::FileType;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

/// What is at the path of a selection.
pub(super) enum SelectedSource {
    /// The selection is in a registry or in another checkout.
    Elsewhere,
    /// The path is in the repository, but has no source root.
    Missing,
    /// The directory of a source root, whose kind and name may differ from the selection's.
    Root(PathBuf),
}

impl Selection {
    /// Returns what is at its path. `lock` is the path of its lock.
    pub(super) fn source(&self, lock: &Path, files: Files<'_>) -> SelectedSource {
        let Some(path) = &self.path else { return SelectedSource::Elsewhere };
        let (project, path) = (parent(lock), Path::new(&path.text));

        let root = match files.locate(project, path) {
            Some((_, EntryKind::Unreadable)) => return SelectedSource::Elsewhere,
            Some((directory, EntryKind::Directory)) => root_in(&directory, files),
            Some((_, EntryKind::File)) | None => None,
        };
        if let Some(root) = root {
            return SelectedSource::Root(root);
        }

        // Each user fetches such a directory.
        let path = absolute(project, path);
        if files.is_build_product(project, &path) || files.is_in_missing_submodule(project, &path) {
            return SelectedSource::Elsewhere;
        }
        SelectedSource::Missing
    }

    /// Returns the source root of its vendored copy.
    pub(super) fn vendored_copy(&self, lock: &Path, files: Files<'_>) -> Option<PathBuf> {
        let root = root_in(&files.directory(parent(lock), self.vendored_path()?)?, files)?;
        self.may_be_in(&root, files).then_some(root)
    }

    /// Checks whether a source `root` has its kind and name. An invalid name may be meant as any.
    pub(super) fn may_be_in(&self, root: &Path, files: Files<'_>) -> bool {
        let RootManifest { kind, name, .. } = &*files.get(root);
        *kind == self.kind && name.as_ref().is_none_or(|name| *name == self.name.text)
    }

    /// Returns the paths of its source and of its vendored copy, relative to the lock. They need not exist.
    pub(super) fn paths(&self) -> impl Iterator<Item = PathBuf> {
        self.path.iter().map(|path| PathBuf::from(&path.text)).chain(self.vendored_path())
    }

    fn vendored_path(&self) -> Option<PathBuf> {
        let directory = vendor_directory(self.kind);
        let name = &self.name.text;
        identifier_fault(name).is_none().then(|| Path::new(directory).join(name))
    }
}

/// Returns the directory in which a project keeps its vendored source roots of a `kind`.
pub(crate) const fn vendor_directory(kind: RootKind) -> &'static str {
    match kind {
        RootKind::Dialect => ".rootform/dialects",
        RootKind::Pack => ".rootform/policy-packs",
    }
}

/// Returns the source root that Rootform reads for `directory`. Its manifest can be in a subdirectory.
fn root_in(directory: &Path, files: Files<'_>) -> Option<PathBuf> {
    let is_root = |directory: &Path| {
        files.get::<EnclosingRoot>(directory).directory.as_deref() == Some(directory)
    };
    if is_root(directory) {
        return Some(directory.to_owned());
    }

    let tree = files.get::<RepositoryTree>(directory);
    let mut roots = tree.directories_below(directory).filter(|inner| is_root(inner));
    let only_root = roots.next()?;
    roots.next().is_none().then(|| only_root.to_owned())
}

/// The locks that select the source root in a directory.
#[derive(PartialEq, Eq)]
pub(super) struct SelectingLocks(pub(super) BTreeSet<PathBuf>);

impl Derived for SelectingLocks {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(root: &Path, files: Files<'_>) -> Self {
        let locks = files.get::<RepositoryLocks>(&files.repository(root));
        let kind = files.get::<RootManifest>(root).kind;
        let mut selecting = BTreeSet::new();

        for directory in files.ancestors(root) {
            if let Some(found) = locks.by_directory.get(&(directory.to_owned(), kind))
                && root_in(directory, files).as_deref() == Some(root)
            {
                selecting.extend(found.iter().cloned());
            }
        }

        // An ignored or excluded project, such as a test fixture, has no say in how the user's code is checked.
        if !files.is_ignored_or_excluded(root) {
            selecting.retain(|lock| !files.is_ignored_or_excluded(parent(lock)));
        }
        Self(selecting)
    }
}

/// Returns the name of the policy pack in the directory `root`, if the repository has locks and none selects it.
pub(crate) fn unselected_pack(root: &Path, files: Files<'_>) -> Option<String> {
    let RootManifest { kind: RootKind::Pack, name: Some(name), .. } = &*files.get(root) else {
        return None;
    };

    // A lock that selects the name from a registry probably means a release of this pack.
    let locks = files.get::<RepositoryLocks>(&files.repository(root));
    let is_unselected = locks.has_projects
        && locks.unreadable.is_empty()
        && !locks.pack_names.contains(name)
        && files.get::<SelectingLocks>(root).0.is_empty();
    is_unselected.then(|| name.clone())
}

/// The locks in a repository.
#[derive(Default, PartialEq, Eq)]
pub(super) struct RepositoryLocks {
    /// The paths of the locks, by the directories and the kinds of their selections.
    by_directory: BTreeMap<(PathBuf, RootKind), Vec<PathBuf>>,
    /// Whether any of them is neither ignored nor excluded.
    has_projects: bool,
    /// The names of the policy packs that those select.
    pack_names: BTreeSet<String>,
    /// The paths of the locks that can't be read.
    pub(super) unreadable: Vec<PathBuf>,
}

impl Derived for RepositoryLocks {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(repository: &Path, files: Files<'_>) -> Self {
        let listings = files.listings_with_hidden(repository);
        let entries = listings.iter().flat_map(|(_, listing)| &listing.entries);
        let mut locks = Self::default();

        for entry in entries.filter(|entry| entry.file_type == Some(FileType::ROOTFORM_LOCK)) {
            let project = parent(&entry.path);
            let lock = files.get::<RootformLock>(&entry.path);
            if !files.is_ignored_or_excluded(project) {
                locks.has_projects = true;
                let packs = lock.selections.iter().filter(|it| it.kind == RootKind::Pack);
                locks.pack_names.extend(packs.map(|pack| pack.name.text.clone()));
                if lock.format == LockFormat::Unreadable {
                    locks.unreadable.push(entry.path.clone());
                }
            }

            for selection in &lock.selections {
                for directory in selection.paths().filter_map(|path| files.directory(project, path))
                {
                    let key = (directory, selection.kind);
                    locks.by_directory.entry(key).or_default().push(entry.path.clone());
                }
            }
        }
        locks
    }
}
