//! Checks of ignore files before the `ignore` crate opens them, because it would block on a pipe.

use super::discovery_error::{Problem, ProblemKind};
use super::walk::shown;
use ignore::WalkBuilder;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};
use std::{fs, mem};

/// The ignore files that are read in every directory.
const NAMES: [&str; 2] = [".ignore", ".gitignore"];
/// The ignore file of a repository. It is not checked below the given directories: whoever can
/// create a pipe there can also make git run any program.
const OF_REPOSITORY: &str = ".git/info/exclude";

/// The directories that were skipped because an ignore file in them is not a regular file, with the
/// path of that file.
#[derive(Clone, Default)]
pub(super) struct IgnoreFiles {
    refused: Arc<Mutex<Vec<(PathBuf, PathBuf)>>>,
}

impl IgnoreFiles {
    /// Checks whether `root` can be searched: its ignore files, and those in the directories above
    /// it, are regular files. `absolute` is the absolute path of `root`.
    pub(super) fn allow(&self, root: &Path, absolute: &Path) -> bool {
        let names = [NAMES[0], NAMES[1], OF_REPOSITORY];
        let around = absolute.ancestors().skip(1);
        match [root].into_iter().chain(around).find_map(|directory| special(directory, &names)) {
            Some(path) => self.refuse(root, path),
            None => true,
        }
    }

    /// Makes a search skip directories whose ignore files are not regular files.
    pub(super) fn watch(&self, walk: &mut WalkBuilder) {
        let seen = self.clone();
        walk.filter_entry(move |entry| {
            let is_directory = entry.file_type().is_some_and(|kind| kind.is_dir());
            match is_directory.then(|| special(entry.path(), &NAMES)).flatten() {
                Some(path) => seen.refuse(entry.path(), path),
                None => true,
            }
        });
    }

    fn refuse(&self, directory: &Path, path: PathBuf) -> bool {
        let mut refused = self.refused.lock().unwrap_or_else(PoisonError::into_inner);
        refused.push((directory.to_owned(), path));
        false
    }

    /// Removes and returns the problems that were found.
    pub(super) fn problems(&self) -> Vec<Problem> {
        let refused = mem::take(&mut *self.refused.lock().unwrap_or_else(PoisonError::into_inner));
        let problem = |(directory, file): (PathBuf, PathBuf)| Problem {
            path: shown(&directory),
            kind: ProblemKind::IgnoreFile(shown(&file)),
        };
        refused.into_iter().map(problem).collect()
    }
}

/// Returns the first of the `names` in `directory` that is a pipe, a socket or a device, or a
/// symlink to one.
fn special(directory: &Path, names: &[&str]) -> Option<PathBuf> {
    let is_special = |path: &PathBuf| {
        fs::metadata(path).is_ok_and(|metadata| !metadata.is_file() && !metadata.is_dir())
    };
    names.iter().map(|name| directory.join(name)).find(is_special)
}
