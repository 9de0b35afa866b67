//! Finds the real paths of the files that a search reaches through symlinks.
//!
//! If `live` links to `/repo/envs/prod`, the entry `live/main.tf` is no symlink itself. Its real path follows from the
//! target of `live`, which was recorded when the search entered that directory.

use crate::sync;
use ignore::DirEntry;
use std::collections::HashMap;
use std::path::{Path, PathBuf};
use std::sync::RwLock;
use std::sync::atomic::{AtomicBool, Ordering};
use std::{fs, io};

/// A file with a symlink in its path.
pub(super) struct SymlinkedFile {
    /// The nearest symlink, which may be the file itself.
    pub(super) link: PathBuf,
    /// The absolute path of the file, without symlinks.
    pub(super) target: PathBuf,
}

/// The symlinks to directories that the threads of a search have entered.
#[derive(Default)]
pub(super) struct DirectoryLinks {
    /// Whether `targets` is not empty. Avoids locking it if there are no symlinks.
    has_links: AtomicBool,
    targets: RwLock<HashMap<PathBuf, PathBuf>>,
}

impl DirectoryLinks {
    /// Records the target of a `link`. Call it before any entry behind the link is visited.
    pub(super) fn add(&self, link: &Path) -> io::Result<()> {
        let target = fs::canonicalize(link)?;
        let mut targets = sync::write(&self.targets);
        targets.insert(link.to_owned(), target);
        self.has_links.store(true, Ordering::Release);
        Ok(())
    }

    /// Resolves the nearest symlink in the path of `entry`. Returns `None` if there is none.
    pub(super) fn resolve(&self, entry: &DirEntry) -> io::Result<Option<SymlinkedFile>> {
        let path = entry.path();
        if entry.path_is_symlink() {
            let target = fs::canonicalize(path)?;
            return Ok(Some(SymlinkedFile { link: path.to_owned(), target }));
        }
        if !self.has_links.load(Ordering::Acquire) {
            return Ok(None);
        }

        let targets = sync::read(&self.targets);
        let directories_up_to_root = path.ancestors().skip(1).take(entry.depth());
        for link in directories_up_to_root {
            if let Some(directory) = targets.get(link)
                && let Ok(relative) = path.strip_prefix(link)
            {
                let target = directory.join(relative);
                return Ok(Some(SymlinkedFile { link: link.to_owned(), target }));
            }
        }
        Ok(None)
    }
}
