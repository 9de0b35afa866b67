//! Choosing one path for a file that a search has found several times, through symlinks or overlapping
//! arguments.

use super::discover::FileEntry;
use crate::source::path::by_path;
use foldhash::HashMap;
use std::ffi::OsString;
use std::mem;
use std::path::PathBuf;

/// A file under one of its paths.
pub(super) struct ResolvedFile {
    pub(super) entry: FileEntry,
    /// The absolute path without symlinks, which is the same for all paths of the file.
    pub(super) canonical: PathBuf,
}

/// Keeps the best entry for each canonical path, and adds the rest to `duplicates`.
pub(super) fn deduplicate(
    files: impl Iterator<Item = ResolvedFile>,
    duplicates: &mut Vec<FileEntry>,
) -> Vec<FileEntry> {
    let mut by_canonical: HashMap<OsString, FileEntry> = HashMap::default();
    for ResolvedFile { entry: mut file, canonical } in files {
        let Some(best) = by_canonical.get_mut(canonical.as_os_str()) else {
            by_canonical.insert(canonical.into(), file);
            continue;
        };

        // These describe all paths of the file, whichever is kept.
        let argument = file.argument.min(best.argument);
        let named = file.named || best.named;
        let is_shared = best.is_shared || file.target.is_some() || best.target.is_some();

        if has_better_path(&file, best) {
            mem::swap(&mut file, best);
        }
        duplicates.push(file);

        best.argument = argument;
        best.named = named;
        best.is_shared = is_shared;
    }
    by_canonical.into_values().collect()
}

/// Compares two paths of a file: a path without symlinks is better, then the shorter, then the first in order.
fn has_better_path(file: &FileEntry, other: &FileEntry) -> bool {
    let rank = |entry: &FileEntry| (entry.target.is_some(), entry.path.components().count());
    rank(file).cmp(&rank(other)).then_with(|| by_path(&file.path, &other.path)).is_lt()
}
