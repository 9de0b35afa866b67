//! Finds a directory that has nearly all errors of a run. It often contains snippets that aren't meant to run.

use crate::config::{FILE_NAME, literal_glob};
use crate::db::parent;
use crate::diagnostic::Level;
use crate::project::{FileDiagnostics, Project};
use crate::text::PathText;
use foldhash::HashMap;
use std::path::{Path, PathBuf};

/// The fewest errors for which it's worth suggesting an exclusion.
const MIN_ERRORS: usize = 50;

/// A directory with at least four fifths of the errors.
pub(crate) struct ErrorCluster {
    /// The path, as it is shown.
    pub(crate) directory: String,
    pub(crate) error_count: usize,
    /// The configuration that applies to the directory, or the one to create, as it is shown.
    pub(crate) config: String,
    /// The entry for its `exclude`.
    pub(crate) glob: String,
    /// Whether the configuration has an `exclude` already.
    pub(crate) has_exclusions: bool,
}

impl Project {
    /// Returns the deepest such directory among the `reported` diagnostics, unless it has all files of the run.
    pub(crate) fn find_error_cluster(
        &self,
        reported: &[FileDiagnostics<'_>],
    ) -> Option<ErrorCluster> {
        let total: usize = reported.iter().map(count_errors).sum();
        if total < MIN_ERRORS {
            return None;
        }

        let mut counts: HashMap<PathBuf, usize> = HashMap::default();
        for file in reported.iter().filter(|file| count_errors(file) > 0) {
            for directory in parent(&self.workspace.key(file.path)).ancestors() {
                *counts.entry(directory.to_owned()).or_default() += count_errors(file);
            }
        }
        let clusters = counts.into_iter().filter(|(_, count)| count * 5 >= total * 4);
        let (directory, error_count) = clusters.max_by_key(|(path, _)| path.as_os_str().len())?;
        if self.files.requested().all(|file| file.key.starts_with(&directory)) {
            return None;
        }

        let files = self.workspace.files();
        let config = files.config(&directory);
        let base = if config.path.is_some() {
            config.directory.clone()
        } else {
            files.repository(&directory)
        };
        let below = directory.strip_prefix(&base).ok().filter(|below| *below != Path::new(""))?;
        let config_file = config
            .path
            .as_deref()
            .map_or_else(|| base.join(FILE_NAME), |path| self.workspace.key(path));
        Some(ErrorCluster {
            directory: files.shown(&directory).with_slashes(),
            error_count,
            config: files.shown_with_dots(&config_file).with_slashes(),
            glob: format!("./{}", literal_glob(below)),
            has_exclusions: !config.settings.exclude.is_empty(),
        })
    }
}

/// Counts the errors in a file that formatting doesn't fix.
fn count_errors(file: &FileDiagnostics<'_>) -> usize {
    let errors = file.diagnostics.iter().filter(|(level, _)| *level == Level::Deny);
    errors.filter(|(_, diagnostic)| !diagnostic.is_fixed_by_formatting()).count()
}
