//! Finds the `*.tfvars` files in and below the directory of a module.

use crate::db::{EntryKind, Files, Listing};
use crate::languages::terraform::purpose::TEST_DIRECTORIES;
use crate::source::file_types::{FileType, Role, is_loaded_automatically};
use crate::source::path::is_named_any;
use std::path::{Path, PathBuf};

/// Maximum number of directories between a module and a variable file for it.
const MAX_DEPTH: usize = 3;

/// Returns the files such as `.local.auto.tfvars` in `directory`. Terraform loads them, but they are not
/// checked, and so are not files of the [module](crate::languages::terraform::model::Module).
pub(crate) fn hidden_value_files(directory: &Path, files: Files<'_>) -> Vec<PathBuf> {
    files
        .get::<Listing>(directory)
        .hidden
        .iter()
        .filter(|entry| entry.kind != EntryKind::Directory && is_loaded_automatically(&entry.path))
        .map(|entry| entry.path.clone())
        .collect()
}

/// Returns the variable files in `directory` that Terraform loads by itself, including the hidden ones.
pub(crate) fn automatic_value_files(directory: &Path, files: Files<'_>) -> Vec<PathBuf> {
    let listing = files.get::<Listing>(directory);
    let entries = listing.entries.iter().chain(&listing.hidden);
    entries
        .filter(|entry| entry.kind != EntryKind::Directory && is_loaded_automatically(&entry.path))
        .map(|entry| entry.path.clone())
        .collect()
}

/// Returns the variable files below `directory` that no other module is closer to.
pub(crate) fn value_files_below(directory: &Path, files: Files<'_>) -> Vec<PathBuf> {
    let mut paths = Vec::new();
    collect_files_below(directory, MAX_DEPTH, &mut paths, files);
    paths
}

/// Collects the variable files up to `depth` levels below `directory`.
fn collect_files_below(directory: &Path, depth: usize, paths: &mut Vec<PathBuf>, files: Files<'_>) {
    for entry in &files.get::<Listing>(directory).entries {
        let is_real_directory = entry.kind == EntryKind::Directory && entry.target.is_none();
        if !is_real_directory {
            continue;
        }
        // The files of tests can be invalid on purpose.
        if is_named_any(&entry.path, &TEST_DIRECTORIES) {
            continue;
        }

        let listing = files.get::<Listing>(&entry.path);
        if listing.is_foreign {
            continue;
        }

        // Variable files next to code such as `main.tf` are meant for that code, and not for the module above.
        let tool_files: Vec<&PathBuf> = listing
            .entries
            .iter()
            .filter(|file| file.file_type.is_some_and(|file_type| file_type != FileType::HCL))
            .map(|file| &file.path)
            .collect();
        if tool_files.iter().any(|path| Role::of_file(path) != Role::Values) {
            continue;
        }

        paths.extend(tool_files.into_iter().cloned());
        if depth > 1 {
            collect_files_below(&entry.path, depth - 1, paths, files);
        }
    }
}
