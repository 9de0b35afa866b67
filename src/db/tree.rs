//! Searches of a whole repository. They are slow, so only use them if a result depends on them.

use super::{
    AllEntries, Derived, EntryKind, Files, Listing, ListingEntry, SMALL_FILE, Storage, parent,
};
use crate::source::file_types::{FileType, Semantics, UNIT_FILE};
use crate::source::path::{by_path, is_hidden, is_within};
use crate::source::tool_directories::DirectoryTrait;
use crate::source::{Source, absolute};
use foldhash::HashMap;
use ignore::WalkBuilder;
use std::mem;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The directories of a repository that contain HCL files.
pub(crate) struct RepositoryTree {
    /// The directories with their entries, in the order of their paths.
    pub(crate) directories: Vec<(PathBuf, Arc<Listing>)>,
    /// The files with [derived names](ListingEntry::is_derived_name), also those in directories without HCL files.
    pub(crate) with_derived_names: Vec<PathBuf>,
    /// The other paths of the Terragrunt unit files in linked directories.
    pub(crate) linked_units: Vec<PathBuf>,
    /// The symlinks to files, by their targets. For Terragrunt's files, this includes the paths in linked directories.
    links: HashMap<PathBuf, Vec<PathBuf>>,
}

impl Derived for RepositoryTree {
    fn derive(root: &Path, files: Files<'_>) -> Self {
        let is_searched = |directory: &Path| {
            if !is_hidden(directory) {
                return !DirectoryTrait::Packages.matches(directory);
            }
            let config = files.config(directory);
            config.settings.include.names_skipped_directory(config.for_globs(directory))
        };
        let mut directories = files.listings_below(root, &is_searched);

        let mut links: HashMap<_, Vec<_>> = HashMap::default();
        for entry in directories.iter().flat_map(|(_, listing)| listing.entries.iter().rev()) {
            if let ListingEntry { path, kind: EntryKind::File, target: Some(target), .. } = entry {
                links.entry(target.clone()).or_default().push(path.clone());
            }
        }

        let mut linked_units = Vec::new();
        for (path, linked_path) in find_linked_terragrunt_files(&directories) {
            if path.ends_with(UNIT_FILE) {
                linked_units.push(linked_path.clone());
            }
            links.entry(path.to_owned()).or_default().push(linked_path);
        }

        let with_derived_names = directories
            .iter()
            .flat_map(|(_, listing)| &listing.entries)
            .filter(|entry| entry.is_derived_name())
            .map(|entry| entry.path.clone())
            .collect();

        directories
            .retain(|(_, listing)| listing.entries.iter().any(|entry| entry.file_type.is_some()));
        Self { directories, with_derived_names, linked_units, links }
    }
}

/// Returns each Terragrunt file below the target of a symlink, with its path through that symlink. Terragrunt doesn't
/// resolve symlinks, so it evaluates the file there.
fn find_linked_terragrunt_files(directories: &[(PathBuf, Arc<Listing>)]) -> Vec<(&Path, PathBuf)> {
    let mut paths = Vec::new();
    for link in directories.iter().flat_map(|(_, listing)| &listing.entries) {
        let ListingEntry { kind: EntryKind::Directory, target: Some(target), .. } = link else {
            continue;
        };

        // A second name like `latest` has the same surroundings as its target, and a link to an ancestor is a loop.
        if parent(&link.path) == parent(target) || is_within(&link.path, target) {
            continue;
        }

        let first = directories.partition_point(|(path, _)| by_path(path, target).is_lt());
        let below = directories[first..].iter().take_while(|(path, _)| path.starts_with(target));
        for entry in below.flat_map(|(_, listing)| &listing.entries) {
            if entry
                .file_type
                .is_some_and(|file_type| file_type.semantics() == Semantics::Terragrunt)
                && let Ok(relative) = entry.path.strip_prefix(target)
            {
                paths.push((&*entry.path, link.path.join(relative)));
            }
        }
    }
    paths
}

impl RepositoryTree {
    /// Returns the value of each directory, in their order.
    pub(crate) fn get_all<T: Derived>(&self, files: Files<'_>) -> Vec<Arc<T>> {
        files.in_parallel(&self.directories, |(directory, _)| files.get(directory))
    }

    /// Returns the directories inside of `directory`, at any depth.
    pub(crate) fn directories_below(&self, directory: &Path) -> impl Iterator<Item = &Path> {
        let first = self.directories.partition_point(|(path, _)| by_path(path, directory).is_le());
        let paths = self.directories[first..].iter().map(|(path, _)| path.as_path());
        paths.take_while(move |path| is_within(path, directory))
    }

    /// Returns all HCL files.
    pub(crate) fn files(&self) -> impl Iterator<Item = &ListingEntry> {
        self.directories
            .iter()
            .flat_map(|(_, listing)| &listing.entries)
            .filter(|entry| entry.file_type.is_some())
    }
}

impl Files<'_> {
    /// Searches the repository that contains `directory`. Only call it if a result depends on it.
    pub(crate) fn tree(self, directory: &Path) -> Arc<RepositoryTree> {
        self.get(&self.repository(directory))
    }

    /// Returns the [scripts](Listing::scripts) of the repository that contains `directory`. Unlike
    /// [`Self::tree`], this also searches hidden directories, such as `.github`.
    pub(crate) fn scripts(self, directory: &Path) -> Vec<PathBuf> {
        let is_searched = |path: &Path| !DirectoryTrait::Foreign.matches(path);
        let listings = self.listings_below(&self.repository(directory), &is_searched);
        listings.iter().flat_map(|(_, listing)| listing.scripts.clone()).collect()
    }

    /// Returns the listings of the repository at `root`. Unlike [`Self::tree`], this also searches the user's hidden
    /// directories.
    pub(crate) fn listings_with_hidden(self, root: &Path) -> Vec<(PathBuf, Arc<Listing>)> {
        self.listings_below(root, &|path| !DirectoryTrait::Cache.matches(path))
    }

    /// Returns all paths of the file at `path`: the path without symlinks, then the symlinks to it.
    /// Searches the repository.
    pub(crate) fn aliases(self, path: &Path) -> Vec<PathBuf> {
        let listing = self.get::<Listing>(parent(path));
        let target = self.link_target(path, listing.entry(path));
        let real_path = target.as_deref().unwrap_or(path);

        let mut aliases = vec![real_path.to_owned()];
        if let Some(links) = self.tree(parent(path)).links.get(real_path) {
            aliases.extend_from_slice(links);
        }
        aliases
    }

    /// Returns the original of the file at `path`, if its `entry` is a symlink or a Terragrunt unit in a linked directory.
    pub(super) fn link_target(self, path: &Path, entry: Option<&ListingEntry>) -> Option<PathBuf> {
        let target = entry?.target.clone();
        if target.is_some() || !path.ends_with(UNIT_FILE) {
            return target;
        }
        self.file(parent(path), UNIT_FILE).filter(|original| original != path)
    }

    /// Checks whether symlinks point to the file at `path`. Searches the repository.
    pub(crate) fn is_target_of_links(self, path: &Path) -> bool {
        let aliases = self.aliases(path);
        aliases.len() > 1 && aliases[0] == path
    }

    /// Returns the files of all types and the symlinks below `root`, except in the directories of tools.
    pub(crate) fn entries_below(self, root: &Path) -> Vec<(PathBuf, EntryKind)> {
        let is_searched = |path: &Path| !DirectoryTrait::Opaque.matches(path);

        let mut entries = Vec::new();
        for (directory, _) in self.listings_below(root, &is_searched) {
            let AllEntries(names) = &*self.get(&directory);
            entries.extend(names.iter().map(|(name, kind)| (directory.join(name), *kind)));
        }
        entries
    }

    /// Returns the symlinks below `root` with their targets, which need not exist.
    pub(crate) fn symlinks_below(self, root: &Path) -> Vec<(PathBuf, PathBuf)> {
        let mut symlinks = Vec::new();
        for (path, kind) in self.entries_below(root) {
            // `AllEntries` counts each symlink as unreadable.
            if kind == EntryKind::Unreadable
                && let Ok(target) = path.read_link()
            {
                let target = absolute(parent(&path), &target);
                symlinks.push((path, target));
            }
        }
        symlinks
    }

    /// Reads the small files in the repository of `directory` that are not HCL, such as scripts. They are
    /// not recorded as inputs, so no [`Derived`] value may depend on them.
    pub(crate) fn other_texts(self, directory: &Path) -> impl Iterator<Item = Source> {
        let mut builder = WalkBuilder::new(self.repository(directory));
        builder
            .hidden(false)
            .max_filesize(Some(SMALL_FILE as u64))
            .filter_entry(|entry| entry.file_name() != ".git");

        let walk = match self.storage() {
            Storage::Disk => Some(builder.build()),
            Storage::Memory | Storage::Excerpt => None,
        };
        walk.into_iter()
            .flatten()
            .filter_map(Result::ok)
            .filter(|entry| entry.file_type().is_some_and(|disk_type| disk_type.is_file()))
            .filter(|entry| FileType::recognize(entry.path()).is_none())
            .filter_map(|entry| Source::read(entry.path()).ok())
    }

    /// Lists `root` and the directories below it whose names `is_searched` accepts, in the order of their
    /// paths. Skips symlinks and other projects.
    fn listings_below(
        self,
        root: &Path,
        is_searched: &dyn Fn(&Path) -> bool,
    ) -> Vec<(PathBuf, Arc<Listing>)> {
        let mut directories = Vec::new();
        let mut next_level = vec![root.to_owned()];

        while !next_level.is_empty() {
            // The directories of one level are read in parallel.
            let level = mem::take(&mut next_level);
            let listings = self.get_all::<Listing>(&level);

            for (directory, listing) in level.into_iter().zip(listings) {
                if listing.is_foreign && directory != root {
                    continue;
                }

                for entry in listing.entries.iter().chain(&listing.hidden) {
                    let is_subdirectory =
                        entry.kind == EntryKind::Directory && entry.target.is_none();
                    if is_subdirectory && is_searched(&entry.path) {
                        next_level.push(entry.path.clone());
                    }
                }
                directories.push((directory, listing));
            }
        }

        directories.sort_by(|(a, _), (b, _)| by_path(a, b));
        directories
    }
}
