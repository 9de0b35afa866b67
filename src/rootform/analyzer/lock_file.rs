//! The built-in dialects that a project does not select, according to its `rootform.lock`.
//!
//! ```json
//! { "excluded_owners": ["aws"], "replacements": ["google"] }
//! ```

use crate::db::{EntryKind, Files};
use serde::Deserialize;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

const FILE_NAME: &str = "rootform.lock";

/// The keys of a lock file that `rf` reads. Other keys are ignored, since the format still changes.
#[derive(Default, Deserialize)]
#[serde(default)]
pub(super) struct RootformLock {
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

    /// Returns the names of the built-in dialects that are excluded or replaced.
    pub(super) fn deselected_dialects(self) -> BTreeSet<String> {
        self.excluded_owners.into_iter().chain(self.replacements).collect()
    }
}
