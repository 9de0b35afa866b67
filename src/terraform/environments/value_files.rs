//! The `*.tfvars` files that Terraform loads by itself.

use crate::db::{EntryKind, Files, Listing};
use crate::terraform::model::Role;
use std::path::{Path, PathBuf};

/// Checks whether Terraform loads a file of values without `-var-file`, if it is next to the module.
pub(crate) fn is_loaded_automatically(path: &Path) -> bool {
    let (role, stem) = Role::of(path);
    role == Role::Values
        && (stem == "terraform" || stem.rsplit_once('.').is_some_and(|(_, last)| last == "auto"))
}

/// Returns the files such as `.local.auto.tfvars` in `directory`. Terraform loads them, but they are not
/// checked, and so are not files of the [`Module`].
pub(crate) fn hidden_value_files(directory: &Path, files: Files<'_>) -> Vec<PathBuf> {
    let listing = files.get::<Listing>(directory);
    let hidden = listing.hidden.iter().filter(|entry| entry.kind != EntryKind::Directory);
    hidden.map(|entry| entry.path.clone()).filter(|path| is_loaded_automatically(path)).collect()
}
