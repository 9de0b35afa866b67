//! What was read from the disk, and the detection of its changes.

use super::{Files, Workspace};
use crate::config::FILE_NAME;
use crate::sync::lock;
use foldhash::HashMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Mutex;
use std::time::SystemTime;

/// Files that affect their whole directory.
const SETTINGS_FILES: [&str; 3] = [FILE_NAME, ".gitignore", ".ignore"];

/// The stamps of files and directories from before they were read. `None` stands for a path that did not exist.
#[derive(Default)]
pub(crate) struct FileStamps(Mutex<HashMap<PathBuf, Option<FileStamp>>>);

/// The properties of a file or directory that show whether it has changed.
#[derive(PartialEq, Eq)]
struct FileStamp {
    modified: SystemTime,
    size: u64,
}

impl FileStamp {
    /// Returns the current stamp of `path`, if it exists.
    fn read(path: &Path) -> Option<Self> {
        let metadata = fs::metadata(path).ok()?;

        // Git changes its directory with every command, so only its existence counts.
        if path.ends_with(".git") {
            return Some(Self { modified: SystemTime::UNIX_EPOCH, size: 0 });
        }
        Some(Self { modified: metadata.modified().ok()?, size: metadata.len() })
    }
}

impl Files<'_> {
    /// Detects changes of the file at `path` from now on.
    pub(crate) fn watch(self, path: &Path) {
        if let Some(FileStamps(stamps)) = &self.workspace.stamps {
            lock(stamps).entry(path.to_owned()).or_insert_with(|| FileStamp::read(path));
        }
    }

    /// Detects changes of the entries of `directory`, and of the [`SETTINGS_FILES`] in it, from now on.
    pub(super) fn watch_directory(self, directory: &Path) {
        if !self.workspace.is_in_editor() {
            return;
        }

        self.watch(directory);
        for path in settings_files_in(directory) {
            self.watch(&path);
        }
    }
}

impl Workspace {
    /// Checks whether this is the workspace of an editor, which records the state of each file that it reads.
    pub(crate) fn is_in_editor(&self) -> bool {
        self.stamps.is_some()
    }

    /// Checks whether the file or directory at `path` was read, or was looked for.
    pub(crate) fn is_watched(&self, path: &Path) -> bool {
        self.stamps.as_ref().is_some_and(|FileStamps(stamps)| lock(stamps).contains_key(path))
    }

    /// Checks whether the entries of `directory` were read. The entries of `.git` change all the time, and
    /// only matter if they are watched themselves.
    pub(crate) fn is_watched_directory(&self, directory: &Path) -> bool {
        self.is_watched(directory) && !directory.ends_with(".git")
    }

    /// Records that the changes of these paths are known, so that [`Self::poll`] does not report them again.
    pub(crate) fn renew_stamps(&self, changed: &[PathBuf]) {
        let Some(FileStamps(stamps)) = &self.stamps else { return };
        let mut stamps = lock(stamps);

        for path in changed {
            if let Some(stamp) = stamps.get_mut(path) {
                *stamp = FileStamp::read(path);
            }
        }
    }

    /// Returns the files and directories that have changed since they were read, or since the last
    /// call.
    pub(crate) fn poll(&self) -> Vec<PathBuf> {
        let Some(FileStamps(stamps)) = &self.stamps else { return Vec::new() };
        let mut stamps = lock(stamps);

        let mut changed: Vec<PathBuf> = stamps
            .iter()
            .filter(|(path, stamp)| FileStamp::read(path) != **stamp)
            .map(|(path, _)| path.clone())
            .collect();

        // A new file with settings has no stamp yet, but it has changed its directory.
        let new_settings_files: Vec<PathBuf> = changed
            .iter()
            .flat_map(|directory| settings_files_in(directory))
            .filter(|path| !stamps.contains_key(path))
            .collect();
        changed.extend(new_settings_files);

        for path in &changed {
            stamps.insert(path.clone(), FileStamp::read(path));
        }
        changed
    }
}

/// Returns the [`SETTINGS_FILES`] that exist in `directory`.
fn settings_files_in(directory: &Path) -> impl Iterator<Item = PathBuf> {
    SETTINGS_FILES.iter().map(|name| directory.join(name)).filter(|path| path.exists())
}
