//! The dialects that a project adds, and the built-in dialects that it does not select, according to its `rootform.lock`.
//!
//! ```json
//! { "dialects": [{ "owner": "google" }], "excluded_owners": ["aws"], "replacements": ["google"] }
//! ```

use crate::db::{EntryKind, Files};
use serde::Deserialize;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

const FILE_NAME: &str = "rootform.lock";

/// The keys of a lock file that `rf` reads. Other keys are ignored, since the format still changes.
#[derive(Clone, Default, Deserialize)]
#[serde(default)]
pub(super) struct RootformLock {
    dialects: serde_json::Value,
    excluded_owners: BTreeSet<String>,
    replacements: BTreeSet<String>,
}

impl RootformLock {
    /// Reads the nearest lock file at or above `directory`. Returns an empty lock if there is no such file, and `None`
    /// if the file cannot be read.
    pub(super) fn nearest(directory: &Path, files: Files<'_>) -> Option<Self> {
        let nearest =
            Self::possible_paths(directory, files).find_map(|path| files.locate(directory, &path));
        match nearest {
            None => Some(Self::default()),
            Some((path, EntryKind::File)) => serde_json::from_str(&files.text(&path)?).ok(),
            Some(_) => None,
        }
    }

    /// Returns the paths at which the lock file for `directory` can be, starting with the nearest.
    pub(super) fn possible_paths(
        directory: &Path,
        files: Files<'_>,
    ) -> impl Iterator<Item = PathBuf> {
        files.ancestors(directory).map(|ancestor| ancestor.join(FILE_NAME))
    }

    /// Checks whether the project selects a dialect whose name `is_known` rejects, or whose entry has no known form.
    pub(super) fn selects_other_than(&self, is_known: &dyn Fn(&str) -> bool) -> bool {
        let added =
            self.dialects.as_array().into_iter().flatten().map(|entry| entry["owner"].as_str());
        let mut names = added.chain(self.replacements.iter().map(|name| Some(name.as_str())));
        names.any(|name| !name.is_some_and(is_known))
    }

    /// Returns the names of the built-in dialects that are excluded or replaced.
    pub(super) fn deselected_dialects(self) -> BTreeSet<String> {
        self.excluded_owners.into_iter().chain(self.replacements).collect()
    }
}
