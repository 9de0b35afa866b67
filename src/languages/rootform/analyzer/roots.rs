//! Source roots: a directory with a manifest, and the sources below it that are in no other root.
//!
//! A *manifest* is a `dialect` or `policy_pack` block, and a *source* is a file with an extension of Rootform.
//!
//! ```text
//! cloud/dialect.rf.hcl        # has the manifest, so `cloud` is a source root
//! cloud/storage/s3.rf.hcl     # belongs to `cloud`
//! cloud/checks/pack.rf.hcl    # has a manifest too, so `cloud/checks` is another root
//! ```

use super::foreign_files::is_foreign_legacy_file;
use crate::db::{Derived, EntryKind, Files, Listing, ListingEntry, ParsedFile, parent};
use crate::diagnostic::Location;
use crate::languages::rootform::root::{FileIndex, Root, RootKind};
use crate::providers::UsedProvider;
use crate::source::file_types::{FileType, Semantics};
use crate::source::path::is_hidden;
use std::path::{Path, PathBuf};
use std::sync::Arc;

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

impl SourceRoot {
    /// Returns the location of the header of the manifest, for a diagnostic in another root.
    pub(super) fn manifest_location(&self, files: Files<'_>) -> Option<Location> {
        let (file, span) = self.root.manifest()?;
        Some(Location { file: Some(files.get(&self.paths[file])), span })
    }

    /// Returns the providers that the manifest declares, with their schemas.
    pub(super) fn providers(&self, files: Files<'_>) -> Vec<UsedProvider> {
        let Some((manifest, _)) = self.root.manifest() else { return Vec::new() };
        self.root
            .bindings()
            .iter()
            .map(|binding| binding.resolve(&self.paths[manifest], files))
            .collect()
    }
}

impl Derived for SourceRoot {
    fn is_temporary(&self) -> bool {
        true
    }

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let has_manifest = files.get::<EnclosingRoot>(directory).directory.is_some();

        let mut walker =
            SourceWalker { root: directory, files, paths: Vec::new(), unread: Vec::new() };
        walker.visit_directory(directory);
        let SourceWalker { mut paths, mut unread, .. } = walker;

        if has_manifest {
            remove_superseded_sources(&mut paths, files);
        } else {
            paths.retain(|path| root_without_manifest(path, files).as_deref() == Some(directory));
        }

        let mut indexes = Vec::with_capacity(paths.len());
        let mut sources_without_text = Vec::new();
        for path in &paths {
            let index = file_index(path, files);
            if index.incomplete && files.text(path).is_none() {
                sources_without_text.push(path.clone());
            }
            indexes.push(index);
        }

        // An entry that could not be read gets an index too, which makes the root incomplete.
        for path in &unread {
            paths.push(path.clone());
            indexes.push(Arc::new(FileIndex::unread()));
        }
        unread.append(&mut sources_without_text);

        Self { root: Arc::new(Root::new(indexes)), paths, has_manifest, unread }
    }
}

/// Returns the directory that lacks a manifest for the source at `path`, which is in no source root. Returns `None` for
/// a file that is passed on the command line, since it may be an excerpt.
pub(super) fn root_without_manifest(path: &Path, files: Files<'_>) -> Option<PathBuf> {
    if let Some(directory) = files.named_directory(path) {
        return Some(directory.to_owned());
    }
    if !files.is_run_for_change() {
        return None;
    }

    // The run has to report what a search of the repository would.
    let repository = files.repository(parent(path));
    let is_skipped = path.ancestors().take_while(|inner| *inner != repository).any(is_hidden)
        || files.is_excluded(path)
        || files.is_ignored(path, EntryKind::File);
    (!is_skipped).then_some(repository)
}

/// Removes the sources with the legacy extension, if a manifest has a current extension. Without such a manifest,
/// they are checked as if they had a current extension.
fn remove_superseded_sources(paths: &mut Vec<PathBuf>, files: Files<'_>) {
    let is_current_manifest =
        |path: &PathBuf| !has_legacy_extension(path) && file_index(path, files).has_manifest();
    if paths.iter().any(is_current_manifest) {
        paths.retain(|path| !has_legacy_extension(path));
    }
}

/// Finds the sources of a root in its directory and the directories below.
struct SourceWalker<'a> {
    /// The directory of the source root.
    root: &'a Path,
    files: Files<'a>,
    paths: Vec<PathBuf>,
    unread: Vec<PathBuf>,
}

impl SourceWalker<'_> {
    fn visit_directory(&mut self, directory: &Path) {
        let listing = self.files.get::<Listing>(directory);
        if listing.is_unreadable {
            self.unread.push(directory.to_owned());
        }

        let is_in_other_root = self.files.get::<EnclosingRoot>(directory)
            != self.files.get::<EnclosingRoot>(self.root);
        if is_in_other_root {
            return;
        }

        for entry in &listing.entries {
            let may_be_directory = entry.kind != EntryKind::File && entry.file_type.is_none();
            if is_source(entry, self.files) || may_be_directory {
                self.visit_entry(entry);
            }
        }
    }

    fn visit_entry(&mut self, entry: &ListingEntry) {
        if let Some(target) = &entry.target {
            self.visit_symlink(entry, target);
            return;
        }

        match entry.kind {
            EntryKind::Directory => self.visit_directory(&entry.path),
            EntryKind::File => self.paths.push(entry.path.clone()),
            EntryKind::Unreadable => self.unread.push(entry.path.clone()),
        }
    }

    fn visit_symlink(&mut self, link: &ListingEntry, target: &Path) {
        let leaves_root = !target.starts_with(self.root);
        if link.kind == EntryKind::Unreadable || leaves_root {
            self.unread.push(link.path.clone());
            return;
        }

        // A target in the root is found by itself, unless it lacks the name of a source.
        if link.kind == EntryKind::File && !is_rootform_path(target) {
            self.paths.push(link.path.clone());
        }
    }
}

/// The source root that the sources in a directory belong to.
#[derive(PartialEq, Eq)]
pub(super) struct EnclosingRoot {
    /// The nearest directory with a manifest, if there is any.
    pub(super) directory: Option<PathBuf>,
}

impl EnclosingRoot {
    /// Returns the directory of the source root around the file at `path`.
    pub(super) fn of_file(path: &Path, files: Files<'_>) -> Option<PathBuf> {
        files.get::<Self>(parent(path)).directory.clone()
    }
}

impl Derived for EnclosingRoot {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        if manifest_paths(&files.get(directory), files).next().is_some() {
            return Self { directory: Some(directory.to_owned()) };
        }

        // Rootform does not read the hidden directories of a root.
        if files.is_git_root(directory) || is_hidden(directory) {
            return Self { directory: None };
        }

        let outer_root =
            directory.parent().and_then(|parent| files.get::<Self>(parent).directory.clone());
        Self { directory: outer_root }
    }
}

/// What the manifest of a source root declares. Unlike a [`SourceRoot`], it needs no other files.
#[derive(PartialEq, Eq)]
pub(super) struct RootManifest {
    pub(super) kind: RootKind,
    pub(super) name: Option<String>,
    /// The addresses of the providers.
    pub(super) providers: Vec<String>,
}

impl RootManifest {
    pub(super) fn is_dialect_named(&self, name: &str) -> bool {
        self.kind == RootKind::Dialect && self.name.as_deref() == Some(name)
    }
}

impl Derived for RootManifest {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let listing = files.get::<Listing>(directory);
        let mut paths: Vec<&Path> = manifest_paths(&listing, files).collect();
        if paths.iter().any(|path| !has_legacy_extension(path)) {
            paths.retain(|path| !has_legacy_extension(path));
        }

        let root = Root::new(paths.iter().map(|path| file_index(path, files)));
        Self {
            kind: root.kind,
            name: root.name().map(str::to_owned),
            providers: root.bindings().iter().map(|binding| binding.address.clone()).collect(),
        }
    }
}

/// Returns the `version` in the manifest of the source root in `directory`, with its location.
pub(super) fn declared_version(directory: &Path, files: Files<'_>) -> Option<(String, Location)> {
    let listing = files.get::<Listing>(directory);
    let path = manifest_paths(&listing, files).min_by_key(|path| has_legacy_extension(path))?;
    let block_type = files.get::<RootManifest>(directory).kind.block_type();

    ParsedFile::read_once(files.text(path)?, FileType::of(path), |file| {
        let manifest = file.valid_document()?.top_level().blocks(block_type, 1).next()?;
        let version = manifest.attribute("version")?;
        let location = Location { file: Some(files.get(path)), span: version.value_span() };
        Some((version.literal()?.text.into_owned(), location))
    })
}

/// Returns the names that the source at `path` defines and uses.
pub(super) fn file_index(path: &Path, files: Files<'_>) -> Arc<FileIndex> {
    files
        .engine()
        .summary(path, files)
        .and_then(|summary| summary.downcast().ok())
        .unwrap_or_else(|| Arc::new(FileIndex::unread()))
}

/// Checks whether a path has one of the extensions of Rootform sources.
pub(super) fn is_rootform_path(path: &Path) -> bool {
    FileType::of(path).semantics() == Semantics::Rootform
}

/// Checks whether a source has the former extension `.rf`.
fn has_legacy_extension(path: &Path) -> bool {
    path.as_os_str().as_encoded_bytes().ends_with(b".rf")
}

fn is_source(entry: &ListingEntry, files: Files<'_>) -> bool {
    // A hidden file is only in a listing if it was given by name. Rootform does not read it.
    entry.file_type.map(FileType::semantics) == Some(Semantics::Rootform)
        && !is_hidden(&entry.path)
        && !(has_legacy_extension(&entry.path) && is_foreign_legacy_file(&entry.path, files))
}

/// Returns the sources in a directory that have a manifest.
fn manifest_paths<'a>(listing: &'a Listing, files: Files<'a>) -> impl Iterator<Item = &'a Path> {
    listing
        .entries
        .iter()
        .filter(move |entry| is_source(entry, files))
        .map(|entry| &*entry.path)
        .filter(move |path| declares_manifest(path, files))
}

/// Checks whether the source at `path` has a `dialect` or `policy_pack` block.
fn declares_manifest(path: &Path, files: Files<'_>) -> bool {
    let has_keyword =
        || files.may_contain(path, "dialect") || files.may_contain(path, "policy_pack");

    // In the first check, a search of the text is faster than building the index. After an edit, the
    // index exists.
    if files.frees_units() && !has_keyword() {
        return false;
    }

    file_index(path, files).has_manifest() && has_keyword()
}
