//! The version of Terraform that a version manager selects for a directory.

use crate::db::Files;
use crate::version::Version;
use std::path::Path;

/// Returns the version in the nearest `.terraform-version` at or above `directory`.
pub(crate) fn pinned_version(directory: &Path, files: Files<'_>) -> Option<Version> {
    let path =
        files.ancestors(directory).find_map(|above| files.file(above, ".terraform-version"))?;
    Version::parse(files.text(&path)?.trim())
}
