//! Finds the files whose results depend on a changed configuration, baseline or ignore file.

use crate::config::{self, LoadedConfig};
use crate::db::{Files, IGNORE_FILES, parent};
use crate::project::diagnostics::baseline::stored;
use crate::project::file::ChangeEffect;
use crate::source::file_types::{FileType, Semantics};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// The changed files that govern other files.
#[derive(Default)]
pub(super) struct ChangedSettings<'a> {
    /// Configurations, and the files that they extend or take lints from.
    configuration: Vec<&'a Path>,
    /// Baselines and ignore files, which decide what is reported in their directory and below it.
    filters: Vec<&'a Path>,
}

impl<'a> ChangedSettings<'a> {
    /// Selects the settings among the `changed` files.
    pub(super) fn among(changed: &'a [PathBuf], files: Files<'_>) -> Self {
        let mut settings = Self::default();
        for path in changed {
            let is_filter = path.ends_with(stored::FILE_NAME)
                || IGNORE_FILES.iter().any(|name| path.ends_with(name));
            if is_filter {
                settings.filters.push(path);
            } else if path.ends_with(config::FILE_NAME) || is_read_by_configuration(path, files) {
                settings.configuration.push(path);
            }
        }
        settings
    }

    /// Returns the roots of the repositories in which files may be affected.
    pub(super) fn repositories(&self, files: Files<'_>) -> Vec<PathBuf> {
        let paths = self.configuration.iter().chain(&self.filters);
        let roots: BTreeSet<PathBuf> = paths.map(|path| files.repository(parent(path))).collect();
        roots.into_iter().collect()
    }

    /// Returns how the changed settings can affect the file at `path`, if they govern it.
    pub(super) fn effect_on(&self, path: &Path, files: Files<'_>) -> Option<ChangeEffect> {
        let config = files.config(path);
        let is_reconfigured = |changed: &&Path| {
            is_made_from(&config, changed, files) || has_lost_configuration(path, &config, changed)
        };

        if self.configuration.iter().any(is_reconfigured) {
            Some(ChangeEffect::Reconfigured)
        } else if self.filters.iter().any(|filter| path.starts_with(parent(filter))) {
            Some(ChangeEffect::Uncovered)
        } else {
            None
        }
    }
}

/// Checks whether any configuration in the repository reads the file at `path`.
fn is_read_by_configuration(path: &Path, files: Files<'_>) -> bool {
    // Most commits only have code, which needs no search for configurations.
    if FileType::of(path).semantics() != Semantics::Unknown {
        return false;
    }

    let repository = files.repository(parent(path));
    let entries = files.entries_below(&repository);
    let configured_directories = entries
        .iter()
        .filter(|(entry, _)| entry.ends_with(config::FILE_NAME))
        .map(|(entry, _)| parent(entry));

    // The root is tried too, since with `--config` each directory has the given configuration.
    configured_directories
        .chain([&*repository])
        .any(|directory| is_made_from(&files.config_in(directory), path, files))
}

/// Checks whether the file at `path` is the configuration `config`, or is read for it.
fn is_made_from(config: &LoadedConfig, path: &Path, files: Files<'_>) -> bool {
    config.path.as_ref().is_some_and(|config_path| files.absolute(config_path) == path)
        || config.inputs.iter().any(|input| input == path)
}

/// Checks whether `changed` is a configuration that applied to `file` before it was removed. `config` applies now.
fn has_lost_configuration(file: &Path, config: &LoadedConfig, changed: &Path) -> bool {
    let directory = parent(changed);
    changed.ends_with(config::FILE_NAME)
        && file.starts_with(directory)
        && !config.directory.starts_with(directory)
}
