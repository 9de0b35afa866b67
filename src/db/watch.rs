//! What was read from the disk, and the detection of its changes.

use super::cache::lock;
use super::{Files, Workspace};
use crate::config::FILE_NAME;
use foldhash::HashMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Mutex;
use std::time::SystemTime;

/// Files that affect their whole directory.
const SETTINGS: [&str; 3] = [FILE_NAME, ".gitignore", ".ignore"];

/// The time of the last change and the size, if there is a file or directory.
type Stamp = Option<(SystemTime, u64)>;

/// The stamps of files and directories from before they were read.
#[derive(Default)]
pub(crate) struct Stamps(Mutex<HashMap<PathBuf, Stamp>>);

fn stamp(path: &Path) -> Stamp {
    let metadata = fs::metadata(path).ok()?;
    // Git changes its directory with every command.
    if path.ends_with(".git") {
        return Some((SystemTime::UNIX_EPOCH, 0));
    }
    Some((metadata.modified().ok()?, metadata.len()))
}

fn settings(directory: &Path) -> impl Iterator<Item = PathBuf> {
    SETTINGS.iter().map(|name| directory.join(name)).filter(|path| path.exists())
}

impl Files<'_> {
    /// Detects changes of the file at `path` from now on.
    pub(crate) fn watch(self, path: &Path) {
        if let Some(Stamps(stamps)) = &self.workspace.stamps {
            lock(stamps).entry(path.to_owned()).or_insert_with(|| stamp(path));
        }
    }

    pub(super) fn watch_directory(self, directory: &Path) {
        if self.workspace.stamps.is_some() {
            self.watch(directory);
            settings(directory).for_each(|path| self.watch(&path));
        }
    }
}

impl Workspace {
    /// Checks whether the file or directory at `path` was read, or was looked for.
    pub(crate) fn is_watched(&self, path: &Path) -> bool {
        self.stamps.as_ref().is_some_and(|Stamps(stamps)| lock(stamps).contains_key(path))
    }

    /// Checks whether the entries of `directory` were read. Those of `.git` change all the time, and only
    /// matter if they are watched themselves.
    pub(crate) fn is_watched_directory(&self, directory: &Path) -> bool {
        self.is_watched(directory) && !directory.ends_with(".git")
    }

    /// Records that the changes of these paths are known, so that [`Self::poll`] does not report them again.
    pub(crate) fn renew_stamps(&self, changed: &[PathBuf]) {
        let Some(Stamps(stamps)) = &self.stamps else { return };
        let mut stamps = lock(stamps);
        for path in changed {
            if let Some(known) = stamps.get_mut(path) {
                *known = stamp(path);
            }
        }
    }

    /// Returns the files and directories that have changed since they were read, or since the last
    /// call.
    pub(crate) fn poll(&self) -> Vec<PathBuf> {
        let Some(Stamps(stamps)) = &self.stamps else { return Vec::new() };
        let mut stamps = lock(stamps);
        let changed = stamps.iter().filter(|(path, old)| stamp(path) != **old);
        let mut changed: Vec<PathBuf> = changed.map(|(path, _)| path.clone()).collect();
        let created = changed.iter().flat_map(|path| settings(path));
        changed.extend(created.filter(|path| !stamps.contains_key(path)).collect::<Vec<_>>());
        stamps.extend(changed.iter().map(|path| (path.clone(), stamp(path))));
        changed
    }
}
