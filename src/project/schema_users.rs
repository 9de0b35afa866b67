//! Finds the files that a schema may apply to, whether or not they are in the run.

use crate::db::{Files, ParsedFile};
use crate::schema::find::Subject;
use crate::source::file_types::FileType;
use std::path::{Path, PathBuf};

/// Returns the files below `root` that a run would check.
pub(super) fn checked_files_below(root: &Path, files: Files<'_>) -> Vec<PathBuf> {
    let paths = files.entries_below(root).into_iter().map(|(path, _)| path);
    paths.filter(|path| is_checked_by_default(path, files)).collect()
}

/// Checks whether a search would take the file at `path`. A glob can give a schema to a file with any name.
pub(super) fn is_checked_by_default(path: &Path, files: Files<'_>) -> bool {
    let config = files.config(path);
    FileType::recognize(path).is_some() || config.takes(config.for_globs(path))
}

/// Rules out most files without a schema, and doesn't parse them.
pub(super) fn may_have_schema(path: &Path, files: Files<'_>) -> bool {
    let config = &files.config(path);
    let (schemas, file_type) = (files.schemas(), FileType::of(path));
    Subject { schemas, path: files.shown(path), file_type, config }.has_given_schema()
        || files.may_contain(path, "schema")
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
