//! The files that a baseline records as skipped. Formatting needs these too, although it has no other use for a baseline.

use super::Baseline;
use crate::db::{Derived, Files, parent};
use crate::messages::skipped_file;
use crate::project::discovery::BASELINE_FILE;
use crate::text::PathText;
use std::collections::BTreeSet;
use std::path::Path;

/// The paths with a `skipped-file` entry in the baseline of a repository. A missing or invalid baseline has none.
struct RecordedSkips(BTreeSet<String>);

impl Derived for RecordedSkips {
    fn derive(root: &Path, files: Files<'_>) -> Self {
        let text = files.stored_text(&root.join(BASELINE_FILE)).unwrap_or_default();
        let mut entries = Baseline::parse(&text).unwrap_or_default().files;

        entries.retain(|_, keys| keys.iter().any(|key| key.lint == skipped_file::NAME));
        Self(entries.into_keys().collect())
    }
}

/// Checks whether a baseline has a `skipped-file` entry for the file at the absolute `path`.
pub(crate) fn is_recorded_as_skipped(path: &Path, files: Files<'_>) -> bool {
    // A run in an outer repository also records the files of its submodules.
    let repository = files.repository(parent(path));
    let mut roots =
        repository.ancestors().filter(|root| *root == repository || files.is_git_root(root));

    roots.any(|root| {
        let Ok(relative) = path.strip_prefix(root) else { return false };
        files.get::<RecordedSkips>(root).0.contains(&relative.with_slashes())
    })
}
