//! The boundary of a repository, for files that a configuration or a link can name.

use super::Source;
use std::fs;
use std::path::Path;

/// Checks whether a `directory` on the disk is the root of a repository. In a worktree or a submodule, `.git` is a file.
pub(crate) fn is_repository_root(directory: &Path) -> bool {
    directory.join(".git").exists()
}

/// Checks whether `git worktree add` has created a `directory` on the disk. Unlike a submodule's, its `.git` file leads to
/// a directory with a `commondir`.
pub(crate) fn is_linked_worktree(directory: &Path) -> bool {
    const MAX_LINK_SIZE: u64 = 1 << 16;

    Source::read_up_to(directory.join(".git"), MAX_LINK_SIZE).is_ok_and(|link| {
        let git_directory = link.text.strip_prefix("gitdir:").map(str::trim);
        git_directory.is_some_and(|path| directory.join(path).join("commondir").is_file())
    })
}

/// Returns the nearest directory with a `.git` above the absolute `path`. If there is none, returns the `current`
/// directory if it contains the file, or else the directory of the file.
pub(crate) fn repository_of<'p>(path: &'p Path, current: &'p Path) -> &'p Path {
    if let Some(root) = path.ancestors().skip(1).find(|directory| is_repository_root(directory)) {
        return root;
    }
    if path.starts_with(current) { current } else { path.parent().unwrap_or(path) }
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

    let Ok(relative) = path.strip_prefix(root) else { return true };
    relative.iter().any(|name| name.eq_ignore_ascii_case(".git"))
}
