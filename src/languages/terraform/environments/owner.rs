//! Finds the module that a file belongs to, and the module that a call leads to.
//!
//! A variable file or a test is often not in the directory of its module. For example, `envs/prod.tfvars` and
//! `tests/main.tftest.hcl` both belong to the module one level above them.

use super::declared::find_file_users;
use crate::db::Files;
use crate::languages::terraform::deployment::deployed::nearest_module;
use std::path::{Path, PathBuf};

/// Returns the directory of the module whose names the file at `path` uses.
///
/// This is the nearest module. If there is none, it is the only module whose declared environments load the file.
pub(crate) fn owning_module(path: &Path, files: Files<'_>) -> Option<PathBuf> {
    if let Some(nearest) = nearest_module(path, files) {
        return Some(nearest);
    }

    let users = find_file_users(path, files);
    if users.len() == 1 { users.first().cloned() } else { None }
}
