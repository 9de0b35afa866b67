//! The Git submodules of a repository. One that is not checked out is an empty directory, or is missing.

use super::{AllEntries, Derived, Files, SMALL_FILE};
use crate::source::absolute;
use std::path::{Path, PathBuf};

/// The directories of the submodules of a repository that are not checked out.
#[derive(PartialEq, Eq)]
struct MissingSubmodules(Vec<PathBuf>);

impl Derived for MissingSubmodules {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(root: &Path, files: Files<'_>) -> Self {
        let list =
            files.file(root, ".gitmodules").and_then(|path| files.text_up_to(&path, SMALL_FILE));

        let mut missing = Vec::new();
        for (key, value) in
            list.iter().flat_map(|text| text.lines()).filter_map(|line| line.split_once('='))
        {
            if key.trim() == "path" {
                missing.push(absolute(root, value.trim().trim_matches('"').as_ref()));
            }
        }

        missing.retain(|directory| {
            directory.starts_with(root) && files.get::<AllEntries>(directory).0.is_empty()
        });
        Self(missing)
    }
}

impl Files<'_> {
    /// Checks whether `path`, which starts at the directory `from`, is in a submodule that is not checked out.
    pub(crate) fn is_in_missing_submodule(self, from: &Path, path: &Path) -> bool {
        let missing = self.get::<MissingSubmodules>(&self.repository(from));
        missing.0.iter().any(|directory| absolute(from, path).starts_with(directory))
    }
}
