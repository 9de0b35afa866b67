//! The repository around a file. Paths in files and symlinks are only followed inside of it.

use super::{Derived, Entry, EntryKind, Files, Listing, Storage, parent};
use crate::languages::FileType;
use crate::path::{by_path, file_name, is_within, split_plain};
use crate::sort;
use crate::source::{Source, absolute};
use foldhash::HashMap;
use ignore::WalkBuilder;
use std::ffi::OsStr;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::{fs, mem};

/// The directories whose files belong to other projects.
const DIRECTORIES_OF_TOOLS: [&str; 5] =
    [".git", ".terraform", ".terragrunt-cache", ".terragrunt-stack", "node_modules"];

/// The nearest directory with a `.git` at or above a directory.
#[derive(PartialEq, Eq)]
pub(super) struct RepositoryRoot(Option<PathBuf>);

impl Derived for RepositoryRoot {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let is_root = match files.storage() {
            Storage::Disk => directory.join(".git").exists(),
            Storage::Memory | Storage::Excerpt => directory.parent().is_none(),
        };
        let above = || files.get::<Self>(directory.parent()?).0.clone();
        Self(is_root.then(|| directory.to_owned()).or_else(above))
    }
}

/// A path without the symlinks inside its repository, and what is there. `None` if nothing is.
#[derive(PartialEq, Eq)]
pub(super) struct Resolved(Option<(PathBuf, EntryKind)>);

impl Derived for Resolved {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(path: &Path, files: Files<'_>) -> Self {
        let Some((directory, name)) =
            split_plain(path).or_else(|| path.parent().zip(path.file_name()))
        else {
            return Self(Some((path.to_owned(), EntryKind::Directory)));
        };
        // The user has chosen these, so symlinks in them are part of the name.
        if files.workspace.boundaries.iter().any(|boundary| is_within(boundary, path)) {
            return Self(Some((path.to_owned(), EntryKind::Directory)));
        }
        match &files.get::<Self>(directory).0 {
            Some((real, EntryKind::Directory)) if real == directory => {}
            Some((real, EntryKind::Directory)) => {
                return Self(files.get::<Self>(&real.join(name)).0.clone());
            }
            Some((_, EntryKind::Unreadable)) => {
                return Self(Some((path.to_owned(), EntryKind::Unreadable)));
            }
            _ => return Self(None),
        }
        let overlay = files.workspace.overlay.get(directory).and_then(|entries| entries.get(path));
        let mut kind = None;
        if files.storage() == Storage::Disk {
            files.watch(path);
            kind = fs::symlink_metadata(path).ok().map(|metadata| metadata.file_type());
        }
        let target = kind.filter(fs::FileType::is_symlink).and_then(|_| files.follow(path));
        let kind = overlay.copied().unwrap_or(kind.map(EntryKind::of));
        Self(target.or(kind.map(|kind| (path.to_owned(), kind))))
    }
}

/// The directories of a repository that contain HCL files.
pub(crate) struct Tree {
    /// The directories with their entries, in the order of their paths.
    pub(crate) directories: Vec<(PathBuf, Arc<Listing>)>,
    /// The files with [derived names](Entry::is_derived_name), also those in other directories.
    pub(crate) with_derived_names: Vec<PathBuf>,
    /// The symlinks to files, by their targets.
    links: HashMap<PathBuf, Vec<PathBuf>>,
}

impl Derived for Tree {
    fn derive(root: &Path, files: Files<'_>) -> Self {
        let is_searched =
            |name: &OsStr| name != "node_modules" && !name.as_encoded_bytes().starts_with(b".");
        let mut directories = files.listings_below(root, is_searched);

        let mut links: HashMap<_, Vec<_>> = HashMap::default();
        for entry in directories.iter().flat_map(|(_, listing)| listing.entries.iter().rev()) {
            if let Entry { path, kind: EntryKind::File, target: Some(target), .. } = entry {
                links.entry(target.clone()).or_default().push(path.clone());
            }
        }

        let entries = directories.iter().flat_map(|(_, listing)| &listing.entries);
        let derived = entries.filter(|entry| entry.is_derived_name());
        let with_derived_names = derived.map(|entry| entry.path.clone()).collect();

        directories
            .retain(|(_, listing)| listing.entries.iter().any(|entry| entry.file_type.is_some()));
        Self { directories, with_derived_names, links }
    }
}

impl Tree {
    /// Returns the value of each directory, in their order.
    pub(crate) fn get_all<T: Derived>(&self, files: Files<'_>) -> Vec<Arc<T>> {
        files.in_parallel(&self.directories, |(directory, _)| files.get(directory))
    }

    /// Returns all HCL files.
    pub(crate) fn files(&self) -> impl Iterator<Item = &Entry> {
        let entries = self.directories.iter().flat_map(|(_, listing)| &listing.entries);
        entries.filter(|entry| entry.file_type.is_some())
    }
}

impl Files<'_> {
    /// Returns the root of the repository that contains `directory`.
    pub(crate) fn repository(self, directory: &Path) -> PathBuf {
        self.get::<RepositoryRoot>(directory).0.clone().unwrap_or_else(|| {
            let mut boundaries = self.workspace.boundaries.iter().map(PathBuf::as_path);
            boundaries.find(|root| directory.starts_with(root)).unwrap_or(directory).to_owned()
        })
    }

    /// Returns `directory` and those above it, up to the root of its repository.
    pub(crate) fn ancestors(self, directory: &Path) -> impl Iterator<Item = &Path> {
        let root = self.repository(directory);
        directory.ancestors().take_while(move |above| is_within(above, &root))
    }

    /// Checks whether `directory` contains a `.git`.
    pub(crate) fn is_git_root(self, directory: &Path) -> bool {
        self.get::<RepositoryRoot>(directory).0.as_deref() == Some(directory)
    }

    /// Searches the repository that contains `directory`. Only call it if a result depends on it.
    pub(crate) fn tree(self, directory: &Path) -> Arc<Tree> {
        self.get(&self.repository(directory))
    }

    /// Returns the [scripts](Listing::scripts) of the repository that contains `directory`. Unlike
    /// [`Self::tree`], this also searches hidden directories, such as `.github`.
    pub(crate) fn scripts(self, directory: &Path) -> Vec<PathBuf> {
        let is_searched = |name: &OsStr| !DIRECTORIES_OF_TOOLS.iter().any(|other| name == *other);
        let listings = self.listings_below(&self.repository(directory), is_searched);
        listings.iter().flat_map(|(_, listing)| listing.scripts.clone()).collect()
    }

    /// Lists `root` and the directories below it whose names `is_searched` accepts, in the order of their
    /// paths. Skips symlinks and other projects.
    fn listings_below(
        self,
        root: &Path,
        is_searched: fn(&OsStr) -> bool,
    ) -> Vec<(PathBuf, Arc<Listing>)> {
        let is_entered = |entry: &&Entry| {
            entry.kind == EntryKind::Directory
                && entry.target.is_none()
                && file_name(&entry.path).is_some_and(is_searched)
        };

        // The directories of one level are read in parallel.
        let mut found = Vec::new();
        let mut level = vec![root.to_owned()];
        while !level.is_empty() {
            let listings = self.get_all::<Listing>(&level);
            for (directory, listing) in mem::take(&mut level).into_iter().zip(listings) {
                if !listing.is_foreign || directory == root {
                    let entries = listing.entries.iter().chain(&listing.hidden);
                    level.extend(entries.filter(is_entered).map(|entry| entry.path.clone()));
                    found.push((directory, listing));
                }
            }
        }

        sort::by(&mut found, |(a, _), (b, _)| by_path(a, b));
        found
    }

    /// Returns all paths of the file at `path`: the one without symlinks, then the symlinks to it.
    /// Searches the repository.
    pub(crate) fn aliases(self, path: &Path) -> Vec<PathBuf> {
        let listing = self.get::<Listing>(parent(path));
        let real = listing.entry(path).and_then(|entry| entry.target.as_deref()).unwrap_or(path);
        let tree = self.tree(parent(path));
        let links = tree.links.get(real).into_iter().flatten().cloned();
        [real.to_owned()].into_iter().chain(links).collect()
    }

    /// Returns the files of all types and the symlinks below `root`, except in the directories of tools.
    pub(crate) fn entries_below(self, root: &Path) -> Vec<(PathBuf, EntryKind)> {
        let is_searched =
            |name: &OsStr| ![".git", ".terraform", "node_modules"].iter().any(|tool| name == *tool);

        let mut all = Vec::new();
        for (directory, _) in self.listings_below(root, is_searched) {
            let entries = self.get::<super::AllEntries>(&directory);
            all.extend(entries.0.iter().map(|(name, kind)| (directory.join(name), *kind)));
        }
        all
    }

    /// Returns the symlinks below `root` with their targets, which need not exist.
    pub(crate) fn symlinks_below(self, root: &Path) -> Vec<(PathBuf, PathBuf)> {
        let entries = self.entries_below(root).into_iter();
        let links = entries.filter(|(_, kind)| *kind == EntryKind::Unreadable);
        let target = |link: &Path| Some(absolute(parent(link), &link.read_link().ok()?));
        links.filter_map(|(link, _)| Some((link.clone(), target(&link)?))).collect()
    }

    /// Checks whether symlinks point to the file at `path`. Searches the repository.
    pub(crate) fn is_target_of_links(self, path: &Path) -> bool {
        matches!(&self.aliases(path)[..], [real, _, ..] if real == path)
    }

    /// Reads the small files in the repository of `directory` that are not HCL, such as scripts. They are
    /// not recorded as inputs, so no [`Derived`] value may depend on them.
    pub(crate) fn other_texts(self, directory: &Path) -> impl Iterator<Item = Source> {
        const MAX_SIZE: u64 = 1 << 20;
        let mut walk = WalkBuilder::new(self.repository(directory));
        walk.hidden(false)
            .max_filesize(Some(MAX_SIZE))
            .filter_entry(|entry| entry.file_name() != ".git");
        let entries =
            (self.storage() == Storage::Disk).then(|| walk.build()).into_iter().flatten().flatten();
        entries
            .filter(|entry| entry.file_type().is_some_and(|kind| kind.is_file()))
            .filter(|entry| FileType::recognize(entry.path()).is_none())
            .filter_map(|entry| Source::read(entry.path()).ok())
    }

    /// Returns `path` without the symlinks inside its repository.
    pub(crate) fn real_path(self, path: &Path) -> PathBuf {
        self.get::<Resolved>(path).0.as_ref().map_or(path, |(real, _)| real).to_owned()
    }

    /// Returns what is at `path`, which starts at the directory `from`, and its path without
    /// symlinks. Everything outside of the repository is [`EntryKind::Unreadable`].
    pub(crate) fn locate(self, from: &Path, path: &Path) -> Option<(PathBuf, EntryKind)> {
        let path = absolute(from, path);
        if self.storage() == Storage::Excerpt || !is_within(&path, &self.repository(from)) {
            return Some((path, EntryKind::Unreadable));
        }
        self.get::<Resolved>(&path).0.clone()
    }

    /// Returns the file at `path`, if there is one; see [`Files::locate`].
    pub(crate) fn file(self, from: &Path, path: impl AsRef<Path>) -> Option<PathBuf> {
        let (path, kind) = self.locate(from, path.as_ref())?;
        (kind == EntryKind::File).then_some(path)
    }

    /// Returns the directory at `path`, if there is one; see [`Files::locate`].
    pub(crate) fn directory(self, from: &Path, path: impl AsRef<Path>) -> Option<PathBuf> {
        let (path, kind) = self.locate(from, path.as_ref())?;
        (kind == EntryKind::Directory).then_some(path)
    }

    /// Returns the target of a symlink, if it is in the repository and not in its `.git`.
    pub(super) fn follow(self, link: &Path) -> Option<(PathBuf, EntryKind)> {
        let root = self.repository(parent(link));
        let target = fs::canonicalize(link).ok()?;
        let below = target.strip_prefix(fs::canonicalize(&root).ok()?).ok()?;
        let kind = EntryKind::of(fs::metadata(&target).ok()?.file_type());
        (!below.starts_with(".git")).then(|| (absolute(&root, below), kind))
    }
}
