//! The boundary of a repository, for files that a configuration or a link can name.

use std::fs;
use std::path::Path;

/// Returns the nearest directory with a `.git` above the absolute `path`. Without one, it is the `current`
/// directory if that contains the file, or else the directory of the file.
pub(crate) fn repository_of<'p>(path: &'p Path, current: &'p Path) -> &'p Path {
    let root = path.ancestors().skip(1).find(|above| above.join(".git").exists());
    match root {
        Some(root) => root,
        None if path.starts_with(current) => current,
        None => path.parent().unwrap_or(path),
    }
}

/// Checks whether the file at the absolute `path` is outside of the repository at `root`, or in a `.git`.
/// Symlinks are followed.
///
/// A pull request can name such a file, but must not learn what it contains. So it is never quoted.
pub(crate) fn is_outside(path: &Path, root: &Path) -> bool {
    let (path, root) = match (fs::canonicalize(path), fs::canonicalize(root)) {
        (Ok(path), Ok(root)) => (path, root),
        // The file only exists in memory.
        _ => (path.to_owned(), root.to_owned()),
    };
    match path.strip_prefix(root) {
        Ok(below) => below.iter().any(|name| name.eq_ignore_ascii_case(".git")),
        Err(_) => true,
    }
}
