//! The environments of all root modules of a run, for `rf environments`.

use super::declared::{all_tables, all_users_of};
use super::overview::{EnvironmentSummary, environments_in, is_uncalled_library};
use crate::config::LoadedConfig;
use crate::db::{Files, parent};
use crate::source::text::LineIndex;
use crate::terraform::editor::nearest_module;
use crate::terraform::model::{Module, Role};
use crate::terraform::purpose::has_backend_settings;
use serde::{Serialize, Serializer};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The result of `rf environments`.
#[derive(Default, Serialize)]
pub(crate) struct EnvironmentOverview {
    pub(crate) roots: Vec<ListedRoot>,
    /// The variable files that are in no environment.
    pub(crate) unused_files: Vec<String>,
    /// The places of the tables that match no module, as `PATH:LINE`.
    pub(crate) unmatched_tables: Vec<String>,
    /// The directories that are left out since they are [libraries](is_uncalled_library).
    #[serde(skip)]
    pub(crate) libraries: Vec<String>,
}

/// A root module or a Terragrunt unit.
#[derive(Serialize)]
pub(crate) struct ListedRoot {
    pub(crate) path: String,
    pub(crate) environments: Vec<EnvironmentSummary>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) affected_by: Vec<AffectingFile>,
}

/// A changed file that affects a root.
#[derive(Clone, Serialize)]
pub(crate) struct AffectingFile {
    pub(crate) file: String,
    pub(crate) reason: FileUse,
    #[serde(rename = "certain")]
    pub(crate) is_certain: bool,
    /// Its paths as a variable file, if the root has no other use for it.
    #[serde(skip)]
    pub(crate) loaded_as: Vec<String>,
    /// The variables that it sets, if it is a variable file.
    #[serde(skip)]
    pub(crate) variables: Arc<BTreeSet<String>>,
}

impl AffectingFile {
    /// Checks whether the file affects an `environment`, which is one of the `siblings` in a root.
    fn affects(&self, environment: &EnvironmentSummary, siblings: &[EnvironmentSummary]) -> bool {
        // A file that is not just a variable file affects all environments.
        if self.loaded_as.is_empty() {
            return true;
        }

        // An environment that lacks a required variable may load any file that sets it.
        if environment.missing_variables.iter().any(|name| self.variables.contains(name)) {
            return true;
        }
        self.loaded_as.iter().any(|path| may_load(environment, path, siblings))
    }
}

/// Checks whether an `environment`, which is one of the `siblings` in a root, may load a variable file.
fn may_load(
    environment: &EnvironmentSummary,
    path: &String,
    siblings: &[EnvironmentSummary],
) -> bool {
    if environment.files.contains(path) {
        return true;
    }

    // A file that no environment lists is shared by all of them.
    let mut users = siblings.iter().filter(|sibling| sibling.files.contains(path)).peekable();
    users.peek().is_none() || users.any(|user| user.may_be_layer_of(environment))
}

/// What a root does with a changed file. Its text continues a sentence whose subject is the root.
#[derive(Clone, Copy)]
pub(crate) enum FileUse {
    Runs,
    MayRun,
    Reads,
    MayRead,
    /// No code leads to the file, but it is near the root.
    MayUse,
}

impl fmt::Display for FileUse {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Runs => "runs",
            Self::MayRun => "may run",
            Self::Reads => "reads",
            Self::MayRead => "may read",
            Self::MayUse => "may use",
        })
    }
}

impl Serialize for FileUse {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl EnvironmentOverview {
    /// Returns the overview for the files at `paths`, which have these configurations.
    pub(crate) fn of(paths: &[&Path], configs: &[Arc<LoadedConfig>], files: Files<'_>) -> Self {
        let directories = paths.iter().map(|path| (parent(path).to_owned(), Vec::new())).collect();
        Self {
            unmatched_tables: unmatched_tables(configs, files),
            ..Self::of_roots(&directories, paths, files)
        }
    }

    /// Returns the `listed` directories that are roots, and the unused variable files among `paths`. A root with causes
    /// only has the environments that the causes affect.
    pub(crate) fn of_roots(
        listed: &BTreeMap<PathBuf, Vec<AffectingFile>>,
        paths: &[&Path],
        files: Files<'_>,
    ) -> Self {
        let variable_files: Vec<&Path> = paths
            .iter()
            .copied()
            .filter(|path| {
                Role::of_file(path) == Role::Values && !has_backend_settings(path, files)
            })
            .collect();

        // A module that is not listed can use a file too.
        let mut directories: BTreeSet<PathBuf> = listed.keys().cloned().collect();
        for path in &variable_files {
            directories.extend(all_users_of(path, files).iter().cloned());
            directories.extend(nearest_module(path, files));
        }
        let directories = Vec::from_iter(directories);
        let summaries =
            files.in_parallel(&directories, |directory| environments_in(directory, files));

        let mut overview = Self {
            unused_files: unused_files(&variable_files, &summaries, files),
            ..Self::default()
        };
        for (directory, environments) in directories.iter().zip(&summaries) {
            let Some(causes) = listed.get(directory) else { continue };
            if environments.is_empty() {
                continue;
            }

            let path = files.shown_name(directory);
            if is_uncalled_library(directory, files) {
                overview.libraries.push(path);
            } else {
                overview.roots.push(ListedRoot::new(path, environments, causes));
            }
        }
        overview
    }
}

impl ListedRoot {
    /// Returns a root with the `environments` that the `causes` affect, or with all of them if there is no cause.
    fn new(path: String, environments: &[EnvironmentSummary], causes: &[AffectingFile]) -> Self {
        let is_listed = |environment: &&EnvironmentSummary| {
            causes.is_empty() || causes.iter().any(|cause| cause.affects(environment, environments))
        };

        Self {
            path,
            environments: environments.iter().filter(is_listed).cloned().collect(),
            affected_by: causes.to_vec(),
        }
    }
}

/// Returns the shown paths of the `variable_files` that no environment of any root loads.
fn unused_files(
    variable_files: &[&Path],
    summaries: &[Vec<EnvironmentSummary>],
    files: Files<'_>,
) -> Vec<String> {
    let loaded_files: BTreeSet<&String> =
        summaries.iter().flatten().flat_map(|environment| &environment.files).collect();

    variable_files
        .iter()
        .map(|path| files.shown(path).display().to_string())
        .filter(|path| !loaded_files.contains(path))
        .collect()
}

/// Returns the place of each `[[terraform.environments]]` that matches no module, as `PATH:LINE`.
fn unmatched_tables(configs: &[Arc<LoadedConfig>], files: Files<'_>) -> Vec<String> {
    let mut places = Vec::new();
    for (table, directory) in all_tables(configs) {
        let matches_module = files.tree(directory).directories.iter().any(|(path, _)| {
            table.modules.matches(path) && files.get::<Module>(path).has_primary_file()
        });

        if !matches_module {
            let line = LineIndex::new(&table.source.text).position(table.span.start).line;
            places.push(format!("{}:{line}", table.source.path.display()));
        }
    }
    places
}
