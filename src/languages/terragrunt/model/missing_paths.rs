//! Decides whether a path in a configuration is missing.

use super::stacks::{is_generated, may_create};
use crate::db::{Files, parent};
use crate::source::absolute;
use crate::text::PathText;
use std::path::Path;

/// Checks whether nothing is at `path`, which starts at `directory`, and nothing suggests that the path
/// is created later.
pub(crate) fn is_missing(directory: &Path, path: &str, files: Files<'_>) -> bool {
    let absolute_path = absolute(directory, path.as_ref());
    if is_generated(&absolute_path) {
        return !may_create(&absolute_path, files);
    }
    if files.locate(directory, &absolute_path).is_some() {
        return false;
    }

    let may_exist_later = files.is_ignored_or_excluded(&absolute_path)
        || files.has_sample(directory, &absolute_path)
        || may_create(&absolute_path, files)
        || files.is_in_missing_submodule(directory, &absolute_path);
    !may_exist_later
}

/// Returns a missing `path` from its first name that does not exist: `vendored/vpc` for `../vendored/vpc`.
pub(crate) fn missing_part(directory: &Path, path: &str, files: Files<'_>) -> String {
    let path = absolute(directory, path.as_ref());
    let existing_part = path
        .ancestors()
        .skip(1)
        .find(|part| !is_missing(directory, &part.to_string_lossy(), files));
    existing_part.and_then(|part| path.strip_prefix(part).ok()).unwrap_or(&path).with_slashes()
}

/// Checks whether the file at `path` is in a Git repository. Outside Git, the project root is guessed, so a
/// missing path is at most a warning.
pub(crate) fn has_certain_root(path: &Path, files: Files<'_>) -> bool {
    files.is_git_root(&files.repository(parent(path)))
}
