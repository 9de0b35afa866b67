//! The Git submodules of a repository. A submodule that is not checked out is an empty directory, or is missing.

use super::{AllEntries, Derived, Files, SMALL_FILE};
use crate::source::absolute;
use std::path::{Path, PathBuf};

/// The directories of the submodules of a repository that are not checked out.
#[derive(PartialEq, Eq)]
struct MissingSubmodules(Vec<PathBuf>);

impl Derived for MissingSubmodules {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(root: &Path, files: Files<'_>) -> Self {
        let Some(path) = files.file(root, ".gitmodules") else { return Self(Vec::new()) };
        let Some(text) = files.text_up_to(&path, SMALL_FILE) else { return Self(Vec::new()) };

        // [submodule "network"]
        //     path = modules/network
        let mut missing = Vec::new();
        for line in text.lines() {
            let Some((key, value)) = line.split_once('=') else { continue };
            if key.trim() != "path" {
                continue;
            }

            let directory = absolute(root, value.trim().trim_matches('"').as_ref());
            if directory.starts_with(root) && files.get::<AllEntries>(&directory).0.is_empty() {
                missing.push(directory);
            }
        }
        Self(missing)
    }
}

impl Files<'_> {
    /// Checks whether `path`, which is relative to the directory `from`, is in a submodule that is not checked out.
    pub(crate) fn is_in_missing_submodule(self, from: &Path, path: &Path) -> bool {
        let missing = self.get::<MissingSubmodules>(&self.repository(from));
        missing.0.iter().any(|directory| absolute(from, path).starts_with(directory))
    }
}
