//! Checks of ignore files before the `ignore` crate opens them, because it would block on a pipe.

use super::error::{Problem, ProblemKind};
use super::walk::without_leading_dot;
use crate::sync::lock;
use ignore::WalkBuilder;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex};
use std::{fs, mem};

/// The ignore files that are read in every directory.
const NAMES: [&str; 2] = [".ignore", ".gitignore"];
/// The ignore file of a repository. It is not checked below the given directories: whoever can
/// create a pipe there can also make git run any program.
const GIT_EXCLUDE: &str = ".git/info/exclude";

/// The directories that a search has skipped because of their ignore files. Clones share the list.
#[derive(Clone, Default)]
pub(super) struct IgnoreFiles {
    problems: Arc<Mutex<Vec<Problem>>>,
}

impl IgnoreFiles {
    /// Checks whether `root` can be searched: its ignore files, and those in the directories above
    /// it, are regular files. Records a problem if not. `absolute` is the absolute path of `root`.
    pub(super) fn check_root(&self, root: &Path, absolute: &Path) -> bool {
        let names = [NAMES[0], NAMES[1], GIT_EXCLUDE];
        for directory in [root].into_iter().chain(absolute.ancestors().skip(1)) {
            if let Some(file) = find_special_file(directory, &names) {
                self.add_problem(root, &file);
                return false;
            }
        }
        true
    }

    /// Makes a search skip directories whose ignore files are not regular files.
    pub(super) fn check_directories_of(&self, walk: &mut WalkBuilder) {
        let ignore_files = self.clone();
        walk.filter_entry(move |entry| {
            if entry.file_type().is_some_and(|kind| kind.is_dir())
                && let Some(file) = find_special_file(entry.path(), &NAMES)
            {
                ignore_files.add_problem(entry.path(), &file);
                return false;
            }
            true
        });
    }

    fn add_problem(&self, directory: &Path, file: &Path) {
        let problem = Problem {
            path: without_leading_dot(directory),
            kind: ProblemKind::IgnoreFile(without_leading_dot(file)),
        };
        lock(&self.problems).push(problem);
    }

    /// Removes and returns the problems that were found.
    pub(super) fn take_problems(&self) -> Vec<Problem> {
        mem::take(&mut *lock(&self.problems))
    }
}

/// Returns the first of the `names` in `directory` that is a pipe, a socket or a device, or a
/// symlink to one.
fn find_special_file(directory: &Path, names: &[&str]) -> Option<PathBuf> {
    let is_special = |path: &PathBuf| {
        fs::metadata(path).is_ok_and(|metadata| !metadata.is_file() && !metadata.is_dir())
    };
    names.iter().map(|name| directory.join(name)).find(is_special)
}
