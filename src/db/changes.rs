//! Changes of the inputs of a workspace.
//!
//! Each change only marks the values that read the input directly as outdated. [`Workspace::apply_changes`]
//! then discards them, together with the values that depend on them.

use super::cache::{CacheNode, GLOBAL_KEY};
use super::disk::FileSize;
use super::repository::{RepositoryRoot, ResolvedPath};
use super::requests::RequestedPaths;
use super::{AllEntries, Derived, EntryKind, FileText, Listing, RequestedFile, Workspace, parent};
use crate::source::path::SharedPath;
use foldhash::HashSet;
use std::path::{Path, PathBuf};

impl Workspace {
    /// Records how the file at `path` was requested, or that it no longer is.
    pub(crate) fn set_request(&mut self, path: &SharedPath, request: Option<RequestedFile>) {
        if let Some(request) = request {
            self.requested.insert(path.clone(), request);
        } else {
            let old_request = self.requested.swap_remove(path.as_os_str());
            let was_named = old_request.is_some_and(|request| request.is_named);
            if was_named && self.documents.get(path).is_none() {
                self.remove_from_overlay(path);
            }
        }

        self.outdate_global::<RequestedPaths>();
    }

    /// Sets the text of the file at `path`; `None` restores the file on the disk.
    pub(crate) fn set_text(&mut self, path: &Path, text: Option<&str>) {
        if text.is_some() && self.documents.get(path).as_deref() == text {
            return;
        }

        self.documents.set(path, text);
        self.outdate::<FileText>(path);
        self.outdate::<FileSize>(path);

        if text.is_some() {
            self.add_file(path);
        } else if !self.files().is_named(path) {
            self.remove_from_overlay(path);
        }

        if self.schemas.has_loaded(path) {
            self.outdate_all();
        }
    }

    /// Makes the file at `path` exist, whatever is on the disk.
    pub(crate) fn add_file(&mut self, path: &Path) {
        self.set_in_overlay(path, Some(EntryKind::File));
    }

    /// Makes the file at `path` not exist, whatever is on the disk.
    pub(crate) fn hide_file(&mut self, path: &Path) {
        self.set_in_overlay(path, None);
    }

    /// Sets the kind of the entry at `path`, which is `None` for no entry. The directories above it exist in any case.
    fn set_in_overlay(&mut self, path: &Path, mut kind: Option<EntryKind>) {
        let mut entry = path;

        while let Some(directory) = entry.parent() {
            let entries = self.overlay.entry(directory.to_owned()).or_default();
            let old_kind = entries.insert(entry.to_owned(), kind);

            // An earlier call has added this entry, and with it the directories above.
            if old_kind == Some(kind) {
                break;
            }
            self.outdate_entry(entry);

            entry = directory;
            kind = Some(EntryKind::Directory);
        }
    }

    /// Lets the disk decide again whether the file at `path` exists, along with each directory that was only in the
    /// overlay for its sake.
    fn remove_from_overlay(&mut self, path: &Path) {
        let mut entry = path;

        while let Some(directory) = entry.parent() {
            let Some(entries) = self.overlay.get_mut(directory) else { return };
            if entries.remove(entry).is_none() {
                return;
            }
            let is_still_needed = !entries.is_empty();
            self.outdate_entry(entry);

            if is_still_needed {
                return;
            }
            self.overlay.remove(directory);
            entry = directory;
        }
    }

    /// Records that the files or directories at `paths` were changed, created or removed.
    pub(crate) fn changed_on_disk(&mut self, paths: &[PathBuf]) {
        let changed: HashSet<&Path> = paths.iter().map(PathBuf::as_path).collect();
        let ancestors: HashSet<&Path> = paths.iter().flat_map(|path| path.ancestors()).collect();

        // A change affects the directories above its path, and everything below it.
        let is_affected = |path: &Path| {
            ancestors.contains(path) || path.ancestors().any(|ancestor| changed.contains(ancestor))
        };
        let nodes =
            self.computed.cache.nodes_matching(|node| reads_disk(node) && is_affected(node.path()));
        self.computed.outdated.extend(nodes);
    }

    /// Discards everything, after a change of a configuration or a schema.
    pub(crate) fn outdate_all(&mut self) {
        self.schemas.reload();
        self.computed.outdated = self.computed.cache.all_nodes();
    }

    /// Discards a value, after a change of the input that it is computed from.
    pub(crate) fn outdate<T: Derived>(&mut self, path: &Path) {
        if let Some(node) = self.computed.cache.find::<T>(path) {
            self.computed.outdated.push(node);
        }
    }

    /// Like [`Self::outdate`], for a value that exists once in a workspace.
    pub(crate) fn outdate_global<T: Derived>(&mut self) {
        self.outdate::<T>(Path::new(GLOBAL_KEY));
    }

    /// Discards the values that say whether `path` exists.
    fn outdate_entry(&mut self, path: &Path) {
        self.outdate::<Listing>(parent(path));
        self.outdate::<AllEntries>(parent(path));
        self.outdate::<ResolvedPath>(path);
    }
}

/// Checks whether a value is read from the disk at its own path.
fn reads_disk(node: &CacheNode) -> bool {
    node.is::<ResolvedPath>()
        || node.is::<RepositoryRoot>()
        || node.is::<FileSize>()
        || node.is::<Listing>()
        || node.is::<AllEntries>()
        || node.is::<FileText>()
}
