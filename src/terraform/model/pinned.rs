//! The version of Terraform that a version manager selects for a directory.

use crate::db::{Derived, Files, SMALL_FILE};
use crate::version::Version;
use std::path::Path;

/// Returns the version in the nearest `.terraform-version` at or above `directory`.
pub(crate) fn pinned_version(directory: &Path, files: Files<'_>) -> Option<Version> {
    files.get::<Pinned>(directory).0.clone()
}

struct Pinned(Option<Version>);

impl Derived for Pinned {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        Self(match files.file(directory, ".terraform-version") {
            Some(path) => {
                files.text_up_to(&path, SMALL_FILE).and_then(|text| Version::parse(text.trim()))
            }
            None => {
                files.ancestors(directory).nth(1).and_then(|above| pinned_version(above, files))
            }
        })
    }
}
