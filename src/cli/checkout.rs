//! The directories that the paths in reports for other services are relative to.

use crate::report::{OutputFormat, Root};
use crate::source::absolute;
use std::collections::HashSet;
use std::fs;
use std::path::{Path, PathBuf};

/// Returns the root for reports in `formats` about the files at `paths`.
///
/// It is the root of the repository of each file. Without a repository, it is the checkout directory
/// of the CI service if that is known, and otherwise the current directory.
pub(super) fn root<'p>(
    mut formats: impl Iterator<Item = OutputFormat>,
    paths: impl Iterator<Item = &'p Path>,
) -> Root {
    let needs_root = formats.any(|format| {
        !matches!(format, OutputFormat::Text | OutputFormat::Concise | OutputFormat::Json)
    });
    let Some(here) = needs_root.then(std::env::current_dir).and_then(Result::ok) else {
        return Root::default();
    };

    let checkout = ["GITHUB_WORKSPACE", "CI_PROJECT_DIR"]
        .into_iter()
        .filter_map(std::env::var_os)
        .map(PathBuf::from)
        .find(|directory| directory.is_absolute() && here.starts_with(directory));
    // A repository around the checkout, such as that of a home directory, is not the project's.
    let is_around_checkout = |directory: &Path| {
        checkout
            .as_ref()
            .is_some_and(|checkout| checkout != directory && checkout.starts_with(directory))
    };

    let mut seen = HashSet::new();
    let mut repositories = Vec::new();
    for path in paths.map(|path| absolute(&here, path)).chain([here.clone()]) {
        let above = path.ancestors().take_while(|above| !is_around_checkout(above));
        let mut new = above.take_while(|above| seen.insert(above.to_path_buf()));
        repositories.extend(new.find(|above| is_repository(above)).map(Path::to_owned));
    }

    // A file elsewhere on the machine is not a part of what the service shows.
    let project = checkout.unwrap_or_else(|| here.clone());
    repositories.retain(|root| root.starts_with(&project) || project.starts_with(root));
    Root::new(here, project).with_repositories(repositories)
}

/// Checks whether `directory` is the root of a repository, and not a submodule of another one.
fn is_repository(directory: &Path) -> bool {
    let git = directory.join(".git");
    git.is_dir()
        || (git.is_file() && fs::read_to_string(git).is_ok_and(|link| !link.contains("/modules/")))
}
