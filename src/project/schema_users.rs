//! Finds the files that a schema may apply to, whether or not they are in the run.

use crate::db::{Files, ParsedFile};
use crate::schema::find::Subject;
use crate::source::file_types::FileType;
use std::path::{Path, PathBuf};

/// Returns the files below `root` that a run would check. A glob can give a schema to a file with any name.
pub(super) fn checked_files_below(root: &Path, files: Files<'_>) -> Vec<PathBuf> {
    let is_checked = |path: &PathBuf| {
        let config = files.config(path);
        FileType::recognize(path).is_some() || config.takes(config.for_globs(path))
    };
    files.entries_below(root).into_iter().map(|(path, _)| path).filter(is_checked).collect()
}

/// Lets `ask` find the schemas of the `file` at the absolute `path`.
pub(super) fn with_subject<T>(
    path: &Path,
    file: &ParsedFile,
    files: Files<'_>,
    ask: impl FnOnce(Subject<'_>) -> T,
) -> T {
    let config = &files.config(path);
    ask(Subject {
        schemas: files.schemas(),
        path: files.shown(path),
        file_type: file.file_type,
        config,
    })
}
