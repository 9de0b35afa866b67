//! The directories that the paths in reports for other services are relative to.

use crate::report::{Format, Root};
use crate::source::absolute;
use crate::source::spelling::spelled_like;
use std::collections::HashSet;
use std::path::{Path, PathBuf};
use std::{env, fs};

/// The variables in which GitHub Actions and GitLab CI name the directory of the checkout.
const CHECKOUT_VARIABLES: [&str; 2] = ["GITHUB_WORKSPACE", "CI_PROJECT_DIR"];

/// Returns the root for reports in `formats` about the files at `paths`.
///
/// It is the root of the repository of each file. Without a repository, it is the checkout directory
/// of the CI service if that is known, and otherwise the current directory.
pub(super) fn report_root<'p>(
    mut formats: impl Iterator<Item = Format>,
    paths: impl Iterator<Item = &'p Path>,
) -> Root {
    if !formats.any(needs_root) {
        return Root::default();
    }
    let Ok(current) = env::current_dir() else { return Root::default() };

    let checkout = checkout_around(&current);
    let paths = paths.map(|path| absolute(&current, path)).chain([current.clone()]);
    let mut repositories = find_repositories(paths, checkout.as_deref());

    // A file elsewhere on the machine is not a part of what the service shows.
    let project = checkout.unwrap_or_else(|| current.clone());
    repositories.retain(|root| root.starts_with(&project) || project.starts_with(root));
    Root::new(current, project).with_repositories(repositories)
}

const fn needs_root(format: Format) -> bool {
    !matches!(format, Format::Text | Format::Concise | Format::Json)
}

/// Returns the checkout directory of the CI service, if it contains `directory`.
fn checkout_around(directory: &Path) -> Option<PathBuf> {
    CHECKOUT_VARIABLES
        .into_iter()
        .filter_map(env::var_os)
        .map(PathBuf::from)
        .filter(|checkout| checkout.is_absolute())
        .filter_map(|checkout| spelled_like(&checkout, directory))
        .find(|checkout| directory.starts_with(checkout))
}

/// Returns the root of the nearest repository of each of the absolute `paths`, without repeating one.
fn find_repositories(
    paths: impl Iterator<Item = PathBuf>,
    checkout: Option<&Path>,
) -> Vec<PathBuf> {
    // A repository around the checkout, such as that of a home directory, is not the project's.
    let is_above_checkout = |directory: &Path| {
        checkout.is_some_and(|checkout| checkout != directory && checkout.starts_with(directory))
    };

    let mut visited = HashSet::new();
    let mut repositories = Vec::new();
    for path in paths {
        for directory in path.ancestors() {
            if is_above_checkout(directory) || !visited.insert(directory.to_owned()) {
                break;
            }
            if is_repository(directory) {
                repositories.push(directory.to_owned());
                break;
            }
        }
    }
    repositories
}

/// Checks whether `directory` is the root of a repository, and not a submodule of another one.
fn is_repository(directory: &Path) -> bool {
    let git = directory.join(".git");
    if git.is_dir() {
        return true;
    }

    // In a worktree and in a submodule, `.git` is a file. A submodule has `gitdir: ../.git/modules/NAME`.
    git.is_file() && fs::read_to_string(git).is_ok_and(|link| !link.contains("/modules/"))
}
