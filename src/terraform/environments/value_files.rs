//! The `*.tfvars` files that Terraform loads by itself.

use crate::db::{EntryKind, Files, Listing};
use crate::terraform::model::Role;
use std::path::{Path, PathBuf};

/// Checks whether Terraform loads a variable file without `-var-file`, if it is next to the module.
pub(crate) fn is_loaded_automatically(path: &Path) -> bool {
    let (role, stem) = Role::of(path);
    role == Role::Values
        && (stem == "terraform" || stem.rsplit_once('.').is_some_and(|(_, last)| last == "auto"))
}

/// Returns the files such as `.local.auto.tfvars` in `directory`. Terraform loads them, but they are not
/// checked, and so are not files of the [module](crate::terraform::model::Module).
pub(crate) fn hidden_value_files(directory: &Path, files: Files<'_>) -> Vec<PathBuf> {
    files
        .get::<Listing>(directory)
        .hidden
        .iter()
        .filter(|entry| entry.kind != EntryKind::Directory && is_loaded_automatically(&entry.path))
        .map(|entry| entry.path.clone())
        .collect()
}
