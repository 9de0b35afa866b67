//! The repository around a file. Paths in files and symlinks are only followed inside of it.

use super::{AllEntries, Derived, EntryKind, Files, Storage};
use crate::source::path::{is_within, split_plain};
use crate::source::spelling::{find_other_case, may_ignore_case};
use crate::source::{absolute, is_repository_root};
use std::ffi::OsStr;
use std::fs;
use std::path::{Path, PathBuf};

impl Files<'_> {
    /// Returns the root of the repository that contains `directory`. Without a repository, it returns the first
    /// of the [boundaries](super::GivenPaths::boundaries) around `directory`, or else `directory` itself.
    pub(crate) fn repository(self, directory: &Path) -> PathBuf {
        if let Some(root) = &self.get::<RepositoryRoot>(directory).0 {
            return root.clone();
        }

        let boundaries = &self.workspace.given_paths.boundaries;
        match boundaries.iter().find(|boundary| directory.starts_with(boundary)) {
            Some(boundary) => boundary.clone(),
            None => directory.to_owned(),
        }
    }

    /// Returns `directory` and the directories above it, up to the root of its repository.
    pub(crate) fn ancestors(self, directory: &Path) -> impl Iterator<Item = &Path> {
        let root = self.repository(directory);
        directory.ancestors().take_while(move |ancestor| is_within(ancestor, &root))
    }

    /// Checks whether `directory` contains a `.git`.
    pub(crate) fn is_git_root(self, directory: &Path) -> bool {
        self.get::<RepositoryRoot>(directory).0.as_deref() == Some(directory)
    }

    /// Returns `path` without the symlinks inside its repository.
    pub(crate) fn real_path(self, path: &Path) -> PathBuf {
        match &self.get::<ResolvedPath>(path).0 {
            Some((real_path, _)) => real_path.clone(),
            None => path.to_owned(),
        }
    }

    /// Resolves `path`, which is relative to the directory `from`. Returns the path without symlinks and the kind
    /// of its entry, or `None` if nothing is there. Everything outside of the repository is
    /// [`EntryKind::Unreadable`].
    pub(crate) fn locate(self, from: &Path, path: &Path) -> Option<(PathBuf, EntryKind)> {
        let path = absolute(from, path);
        if self.storage() == Storage::Excerpt || !is_within(&path, &self.repository(from)) {
            return Some((path, EntryKind::Unreadable));
        }
        self.get::<ResolvedPath>(&path).0.clone()
    }

    /// Returns the file at `path`, if there is one; see [`Files::locate`].
    pub(crate) fn file(self, from: &Path, path: impl AsRef<Path>) -> Option<PathBuf> {
        match self.locate(from, path.as_ref())? {
            (file, EntryKind::File) => Some(file),
            _ => None,
        }
    }

    /// Returns the directory at `path`, if there is one; see [`Files::locate`].
    pub(crate) fn directory(self, from: &Path, path: impl AsRef<Path>) -> Option<PathBuf> {
        match self.locate(from, path.as_ref())? {
            (directory, EntryKind::Directory) => Some(directory),
            _ => None,
        }
    }

    /// Returns the entry that a missing `path` finds on a system that ignores the letter case, as macOS does.
    pub(crate) fn in_other_case(self, from: &Path, path: &Path) -> Option<PathBuf> {
        let path = absolute(from, path);
        let existing = path.ancestors().find(|ancestor| self.locate(from, ancestor).is_some())?;

        let mut found = self.directory(from, existing)?;
        for name in path.strip_prefix(existing).ok()? {
            let entries = self.get::<AllEntries>(&found);
            let real_name = find_other_case(name, entries.0.keys()).map_or(name, |name| name);
            (found, _) = self.locate(from, &found.join(real_name))?;
        }
        Some(found)
    }
}

/// The nearest directory with a `.git` at or above a directory.
#[derive(PartialEq, Eq)]
pub(super) struct RepositoryRoot(Option<PathBuf>);

impl Derived for RepositoryRoot {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let is_root = match files.storage() {
            Storage::Disk => is_repository_root(directory),
            Storage::Memory | Storage::Excerpt => directory.parent().is_none(),
        };
        if is_root {
            return Self(Some(directory.to_owned()));
        }

        let Some(outer_directory) = directory.parent() else { return Self(None) };
        Self(files.get::<Self>(outer_directory).0.clone())
    }
}

/// A path without the symlinks inside its repository, and the kind of its entry. `None` if nothing is there.
#[derive(PartialEq, Eq)]
pub(super) struct ResolvedPath(Option<(PathBuf, EntryKind)>);

impl Derived for ResolvedPath {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(path: &Path, files: Files<'_>) -> Self {
        let Some((directory, name)) = split_name(path) else {
            return Self::new(path, EntryKind::Directory);
        };

        // The user has chosen the boundaries, so symlinks in their paths are not resolved.
        if files.workspace.given_paths.boundaries.iter().any(|boundary| is_within(boundary, path)) {
            return Self::new(path, EntryKind::Directory);
        }

        let Some((real_directory, kind)) = &files.get::<Self>(directory).0 else {
            return Self(None);
        };
        match kind {
            EntryKind::Directory if real_directory == directory => {
                Self::in_real_directory(path, directory, files)
            }
            EntryKind::Directory => Self(files.get::<Self>(&real_directory.join(name)).0.clone()),
            EntryKind::Unreadable => Self::new(path, EntryKind::Unreadable),
            EntryKind::File => Self(None),
        }
    }
}

impl ResolvedPath {
    fn new(path: &Path, kind: EntryKind) -> Self {
        Self(Some((path.to_owned(), kind)))
    }

    /// Resolves an entry of a `directory` whose own path has no symlinks.
    fn in_real_directory(path: &Path, directory: &Path, files: Files<'_>) -> Self {
        let mut kind_on_disk = None;
        if files.storage() == Storage::Disk {
            files.watch(path);
            if let Ok(metadata) = fs::symlink_metadata(path)
                && !has_wrong_case(path, files)
            {
                if metadata.is_symlink()
                    && let Some(target) = files.follow_symlink(path)
                {
                    return Self(Some(target));
                }
                kind_on_disk = Some(EntryKind::of(metadata.file_type()));
            }
        }

        let overlay = files.workspace.overlay.get(directory).and_then(|entries| entries.get(path));
        match overlay.copied().unwrap_or(kind_on_disk) {
            Some(kind) => Self::new(path, kind),
            None => Self(None),
        }
    }
}

/// Checks whether the file system only finds `path` because it ignores the letter case. Such a path counts as missing,
/// as it is on Linux. Otherwise its entry would get a second identity.
fn has_wrong_case(path: &Path, files: Files<'_>) -> bool {
    let Some((directory, name)) = split_name(path) else { return false };
    may_ignore_case(path)
        && find_other_case(name, files.get::<AllEntries>(directory).0.keys()).is_some()
}

/// Returns the directory and the name of a path, unless it is a root.
fn split_name(path: &Path) -> Option<(&Path, &OsStr)> {
    split_plain(path).or_else(|| Some((path.parent()?, path.file_name()?)))
}
