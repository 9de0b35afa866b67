//! The version of Terraform that a version manager selects for a directory.

use crate::db::{Derived, Files, SMALL_FILE};
use crate::version::Version;
use std::path::Path;

/// Returns the version in the nearest `.terraform-version` at or above `directory`.
pub(crate) fn pinned_version(directory: &Path, files: Files<'_>) -> Option<Version> {
    files.get::<PinnedVersion>(directory).0.clone()
}

struct PinnedVersion(Option<Version>);

impl Derived for PinnedVersion {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        if let Some(path) = files.file(directory, ".terraform-version") {
            let text = files.text_up_to(&path, SMALL_FILE);
            return Self(text.and_then(|text| Version::parse(text.trim())));
        }

        let parent = files.ancestors(directory).nth(1);
        Self(parent.and_then(|parent| pinned_version(parent, files)))
    }
}
