//! Finds the roots that a change removes. Their resources may still exist.
//!
//! The old text of a removed file is not known, so a directory is judged by the names of its files and by its
//! siblings.

use super::changed_file::{ChangedFiles, FileCategory};
use super::roots::RootIndex;
use crate::db::{EntryKind, Files, Listing, parent};
use crate::languages::terraform::purpose::is_deployed_in_place;
use crate::source::file_types::{LOCK_FILE, Role};
use foldhash::HashMap;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

/// Returns the directories in which a change removes the last code, unless they were probably child modules.
pub(super) fn find_removed_roots<'c>(
    changes: &'c ChangedFiles,
    index: &RootIndex<'_>,
    files: Files<'_>,
) -> BTreeSet<&'c Path> {
    let mut removed_files: BTreeMap<&Path, Vec<&Path>> = BTreeMap::new();
    for change in changes.files.iter().filter(|change| !change.path.exists()) {
        removed_files.entry(parent(&change.path)).or_default().push(&change.path);
    }

    let mut holds_roots_by_parent = HashMap::default();
    let mut removed = BTreeSet::new();
    for (directory, paths) in removed_files {
        let had_code = paths.iter().any(|path| FileCategory::of(path) == FileCategory::Code);
        if !had_code || has_code(directory, files) {
            continue;
        }

        if paths.iter().any(|path| is_sign_of_root(path)) {
            removed.insert(directory);
            continue;
        }

        let is_called = !index.roots_of_module(directory).is_empty();
        if is_called {
            continue;
        }

        let above = parent(directory);
        let is_among_roots = *holds_roots_by_parent
            .entry(above)
            .or_insert_with(|| has_roots_as_children(above, index, files));
        if is_among_roots {
            removed.insert(directory);
        }
    }
    removed
}

/// Checks for a file that only a root has, such as `backend.tf`, `prod.tfvars` or `terragrunt.hcl`.
fn is_sign_of_root(path: &Path) -> bool {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    name == LOCK_FILE
        || name.starts_with("backend.")
        || name.starts_with("terragrunt.")
        || name.ends_with(".tfbackend")
        || Role::of_file(path) == Role::Values
}

/// Checks whether a module in a subdirectory of `directory` is probably a root.
fn has_roots_as_children(directory: &Path, index: &RootIndex<'_>, files: Files<'_>) -> bool {
    let listing = files.get::<Listing>(directory);
    let siblings: Vec<&Path> = listing
        .entries
        .iter()
        .filter(|entry| entry.kind == EntryKind::Directory && has_code(&entry.path, files))
        .map(|entry| &*entry.path)
        .collect();

    // Below `modules`, a module that nothing calls is not enough.
    if files.ancestors(directory).any(|above| above.ends_with("modules")) {
        return siblings.iter().any(|sibling| is_deployed_in_place(sibling, files));
    }

    // The top of a repository can have directories of all kinds.
    siblings.is_empty()
        || directory == files.repository(directory)
        || siblings.iter().any(|sibling| index.contains(sibling))
}

/// Checks whether a directory has a module, a unit or a stack. Override files alone are copied to other directories.
pub(super) fn has_code(directory: &Path, files: Files<'_>) -> bool {
    let is_code = |path: &Path| {
        FileCategory::of(path) == FileCategory::Code && Role::of_file(path) != Role::Override
    };
    files.get::<Listing>(directory).entries.iter().any(|entry| is_code(&entry.path))
}
