//! Complete listings of directories, for functions such as `fileset`.

use super::{Derived, EntryKind, Files, Storage};
use std::collections::BTreeMap;
use std::ffi::OsString;
use std::fs;
use std::path::Path;

/// The names in a directory. Unlike a [`Listing`](super::Listing), it contains files of all types, and counts each
/// symlink as [`EntryKind::Unreadable`].
#[derive(PartialEq, Eq)]
pub(crate) struct AllEntries(pub(crate) BTreeMap<OsString, EntryKind>);

impl Derived for AllEntries {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let mut entries = BTreeMap::new();
        if files.storage() == Storage::Disk {
            files.watch_directory(directory);
            for entry in fs::read_dir(directory).into_iter().flatten().flatten() {
                let kind = entry.file_type().map_or(EntryKind::Unreadable, EntryKind::of);
                entries.insert(entry.file_name(), kind);
            }
        }

        for (path, kind) in files.overlay_entries(directory) {
            let name = path.file_name().unwrap_or_default();
            match kind {
                Some(kind) => entries.insert(name.to_owned(), *kind),
                None => entries.remove(name),
            };
        }

        Self(entries)
    }
}
