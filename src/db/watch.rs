//! Detection of changes on the disk, for editors that do not report them.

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
