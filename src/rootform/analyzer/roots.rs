//! Source roots: a directory with a manifest, and the sources below it that are in no other root.

use crate::db::{Derived, Entry, EntryKind, Files, Listing};
use crate::languages::{FileType, Semantics};
use crate::path::is_hidden;
use crate::rootform::root::{FileIndex, Root, RootKind};
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// A hidden file is only in a listing if it was given by name. Rootform does not read it.
fn is_source(entry: &Entry) -> bool {
    entry.file_type.map(FileType::semantics) == Some(Semantics::Rootform) && !is_hidden(&entry.path)
}

pub(super) fn index(path: &Path, files: Files<'_>) -> Arc<FileIndex> {
    let summary = files.engine().summary(path, files);
    summary
        .and_then(|summary| summary.downcast().ok())
        .unwrap_or_else(|| Arc::new(FileIndex::unread()))
}

/// Checks whether a source does not have the former extension.
fn is_current(path: &Path) -> bool {
    !path.as_os_str().as_encoded_bytes().ends_with(b".rf")
}

/// Returns the sources in a directory that have a manifest.
fn manifest_paths<'a>(listing: &'a Listing, files: Files<'a>) -> impl Iterator<Item = &'a Path> {
    let sources = listing.entries.iter().filter(|entry| is_source(entry)).map(|entry| &*entry.path);
    sources.filter(move |path| {
        let has_word =
            || files.may_contain(path, "dialect") || files.may_contain(path, "policy_pack");
        // After an edit the index exists. Before, a search of the text is faster than building it.
        let is_ruled_out = files.frees_units() && !has_word();
        !is_ruled_out && index(path, files).has_manifest() && has_word()
    })
}

/// What the manifest of a source root declares. Unlike a [`SourceRoot`], it needs no other files.
#[derive(PartialEq, Eq)]
pub(super) struct Manifest {
    pub(super) kind: RootKind,
    pub(super) name: Option<String>,
    /// The addresses of the providers.
    pub(super) providers: Vec<String>,
}

impl Derived for Manifest {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let listing = files.get::<Listing>(directory);
        let mut paths: Vec<&Path> = manifest_paths(&listing, files).collect();
        if paths.iter().any(|path| is_current(path)) {
            paths.retain(|path| is_current(path));
        }

        let root = Root::new(paths.iter().map(|path| index(path, files)));
        let providers = root.bindings().iter().map(|binding| binding.address.clone()).collect();
        Self { kind: root.kind, name: root.names.owner.as_deref().map(str::to_owned), providers }
    }
}

/// The directory of the source root that the sources in a directory belong to.
#[derive(PartialEq, Eq)]
pub(super) struct RootOf(pub(super) Option<PathBuf>);

impl Derived for RootOf {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        if manifest_paths(&files.get(directory), files).next().is_some() {
            return Self(Some(directory.to_owned()));
        }
        // Rootform does not read the hidden directories of a root.
        let above =
            directory.parent().filter(|_| !files.is_git_root(directory) && !is_hidden(directory));
        Self(above.and_then(|above| files.get::<Self>(above).0.clone()))
    }
}

/// A source root with its files. In a directory without a manifest, these are the requested sources
/// that belong to no root.
pub(super) struct SourceRoot {
    pub(super) root: Arc<Root>,
    /// The paths of [`Root::files`].
    pub(super) paths: Vec<PathBuf>,
    pub(super) has_manifest: bool,
    /// The files and directories that could not be read.
    pub(super) unread: Vec<PathBuf>,
}

impl Derived for SourceRoot {
    fn is_temporary(&self) -> bool {
        true
    }

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let has_manifest = files.get::<RootOf>(directory).0.is_some();
        let mut search = Search { root: directory, files, paths: Vec::new(), unread: Vec::new() };
        search.directory(directory);
        let Search { mut paths, mut unread, .. } = search;

        if !has_manifest {
            paths.retain(|path| files.named_directory(path) == Some(directory));
        } else if paths.iter().any(|path| is_current(path) && index(path, files).has_manifest()) {
            // Without such a manifest, the files are checked as if they had the current extension.
            paths.retain(|path| is_current(path));
        }

        let mut indexes: Vec<_> = paths.iter().map(|path| index(path, files)).collect();
        let read = paths.len();
        paths.extend(unread.iter().cloned());
        let broken = paths[..read]
            .iter()
            .zip(&indexes)
            .filter(|(path, index)| index.incomplete && files.text(path).is_none());
        unread.extend(broken.map(|(path, _)| path.clone()));
        // What could not be read gets an index too, which makes the root incomplete.
        indexes.resize_with(paths.len(), || Arc::new(FileIndex::unread()));
        Self { root: Arc::new(Root::new(indexes)), paths, has_manifest, unread }
    }
}

struct Search<'a> {
    root: &'a Path,
    files: Files<'a>,
    paths: Vec<PathBuf>,
    unread: Vec<PathBuf>,
}

impl Search<'_> {
    fn directory(&mut self, directory: &Path) {
        let listing = self.files.get::<Listing>(directory);
        if listing.is_unreadable {
            self.unread.push(directory.to_owned());
        }

        let root_of = |directory| self.files.get::<RootOf>(directory);
        if root_of(directory) != root_of(self.root) {
            return;
        }

        for entry in listing.entries.iter().filter(|entry| {
            is_source(entry) || entry.kind != EntryKind::File && entry.file_type.is_none()
        }) {
            let Entry { path, kind, target, .. } = entry;
            let leaves_root = target.as_ref().is_some_and(|target| !target.starts_with(self.root));
            match (kind, target) {
                (EntryKind::Directory, None) => self.directory(path),
                (EntryKind::File, None) => self.paths.push(path.clone()),
                (EntryKind::Unreadable, _) => self.unread.push(path.clone()),
                _ if leaves_root => self.unread.push(path.clone()),
                // A target with the name of a source is found by itself.
                (EntryKind::File, Some(target))
                    if FileType::of(target).semantics() != Semantics::Rootform =>
                {
                    self.paths.push(path.clone());
                }
                _ => {}
            }
        }
    }
}
