//! Finds the files whose results depend on a changed configuration, baseline or ignore file.

use crate::config::{self, Config};
use crate::db::{Files, IGNORE_FILES, parent};
use crate::project::discovery::BASELINE_FILE;
use crate::project::file::ChangeEffect;
use crate::source::file_types::{FileType, Semantics};
use foldhash::{HashMap, HashSet};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// The changed files that govern other files.
#[derive(Default)]
pub(super) struct ChangedSettings<'a> {
    /// Configurations, and the files that they extend or take lints from.
    configuration: HashSet<&'a Path>,
    /// The directories of baselines and ignore files, which decide what is reported there and below.
    filtered_directories: HashSet<&'a Path>,
}

impl<'a> ChangedSettings<'a> {
    /// Selects the settings among the `changed` files.
    pub(super) fn among(changed: &'a [PathBuf], files: Files<'_>) -> Self {
        let mut sources_by_repository = HashMap::default();
        let mut is_read_by_configuration = |path: &Path| {
            // Most commits only have code, which needs no search for configurations.
            FileType::of(path).semantics() == Semantics::Unknown
                && sources_by_repository
                    .entry(files.repository(parent(path)))
                    .or_insert_with_key(|root| all_configuration_sources(root, files))
                    .contains(path)
        };

        let mut settings = Self::default();
        for path in changed {
            let is_filter = path.ends_with(BASELINE_FILE)
                || IGNORE_FILES.iter().any(|name| path.ends_with(name));
            if is_filter {
                settings.filtered_directories.insert(parent(path));
            } else if path.ends_with(config::FILE_NAME) || is_read_by_configuration(path) {
                settings.configuration.insert(path);
            }
        }
        settings
    }

    /// Returns the roots of the repositories in which files may be affected.
    pub(super) fn repositories(&self, files: Files<'_>) -> Vec<PathBuf> {
        let configured = self.configuration.iter().map(|path| parent(path));
        let directories = configured.chain(self.filtered_directories.iter().copied());
        let roots: BTreeSet<PathBuf> = directories.map(|path| files.repository(path)).collect();
        roots.into_iter().collect()
    }

    /// Returns how the changed settings can affect the file at `path`, if they govern it.
    pub(super) fn effect_on(&self, path: &Path, files: Files<'_>) -> Option<ChangeEffect> {
        let config = files.config(path);
        let is_reconfigured = sources_of(&config, files)
            .chain(nearer_configurations(path, &config))
            .any(|source| self.configuration.contains(&*source));

        if is_reconfigured {
            Some(ChangeEffect::Reconfigured)
        } else if path.ancestors().any(|directory| self.filtered_directories.contains(directory)) {
            Some(ChangeEffect::Uncovered)
        } else {
            None
        }
    }
}

/// Returns the files that any configuration in the repository at `root` is made from.
fn all_configuration_sources(root: &Path, files: Files<'_>) -> HashSet<PathBuf> {
    let entries = files.entries_below(root);
    let configured_directories = entries
        .iter()
        .filter(|(entry, _)| entry.ends_with(config::FILE_NAME))
        .map(|(entry, _)| parent(entry));

    // The root is tried too, since with `--config` each directory has the given configuration.
    let mut sources = HashSet::default();
    for directory in configured_directories.chain([root]) {
        sources.extend(sources_of(&files.config_in(directory), files));
    }
    sources
}

/// Returns the file of a configuration, and the files that are read for it.
fn sources_of(config: &Config, files: Files<'_>) -> impl Iterator<Item = PathBuf> {
    let own_path = config.path.as_ref().map(|path| files.absolute(path));
    own_path.into_iter().chain(config.inputs.iter().cloned())
}

/// Returns the places where a removed configuration would have applied to `file`. `config` applies now.
fn nearer_configurations(file: &Path, config: &Config) -> impl Iterator<Item = PathBuf> {
    file.ancestors()
        .filter(|directory| !config.directory.starts_with(directory))
        .map(|directory| directory.join(config::FILE_NAME))
}
