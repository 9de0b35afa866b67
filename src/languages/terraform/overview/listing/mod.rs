//! Lists the root modules of a run with their environments, for `rf environments`.

mod changed_files;

pub(crate) use changed_files::{AffectingFile, FileUse};

use super::{EnvironmentSummary, is_uncalled_library, summarize_environments};
use crate::config::Config;
use crate::db::{Files, parent};
use crate::languages::terraform::deployment::deployed::nearest_module;
use crate::languages::terraform::environments::declared::{all_tables, find_all_file_users};
use crate::languages::terraform::model::Module;
use crate::languages::terraform::purpose::has_backend_settings;
use crate::source::file_types::Role;
use crate::source::text::LineIndex;
use crate::text::PathText;
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The result of `rf environments`.
#[derive(Default, Serialize)]
pub(crate) struct EnvironmentOverview {
    pub(crate) roots: Vec<ListedRoot>,
    /// The variable files that are in no environment.
    pub(crate) unused_files: Vec<String>,
    /// The `[[terraform.environments]]` tables of the configuration that match no module, as `PATH:LINE`.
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
    /// The changed files that affect the root, if the user has asked about changes.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) affected_by: Vec<AffectingFile>,
}

/// The environments of a root that are listed.
#[derive(Clone, Copy)]
enum EnvironmentFilter<'a> {
    All,
    /// Only the environments that one of these changed files affects.
    AffectedBy(&'a [AffectingFile]),
}

impl EnvironmentOverview {
    /// Lists all environments of the roots that contain the files at `paths`. `configs` are the configurations of
    /// these files.
    pub(crate) fn of(paths: &[&Path], configs: &[Arc<Config>], files: Files<'_>) -> Self {
        let filters = paths.iter().map(|path| (parent(path), EnvironmentFilter::All)).collect();
        Self {
            unmatched_tables: find_unmatched_tables(configs, files),
            ..Self::list(&filters, paths, files)
        }
    }

    /// Lists only the environments that changed files affect. `affected_by` has these files for each root.
    pub(crate) fn for_affected_roots(
        affected_by: &BTreeMap<PathBuf, Vec<AffectingFile>>,
        paths: &[&Path],
        files: Files<'_>,
    ) -> Self {
        let filters = affected_by
            .iter()
            .map(|(root, changes)| (root.as_path(), EnvironmentFilter::AffectedBy(changes)))
            .collect();
        Self::list(&filters, paths, files)
    }

    /// Lists the roots among the directories in `filters`, and the unused variable files among `paths`.
    fn list(
        filters: &BTreeMap<&Path, EnvironmentFilter<'_>>,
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

        // A variable file is also in use if a root that is not listed loads it.
        let mut directories: BTreeSet<PathBuf> = filters.keys().map(PathBuf::from).collect();
        for path in &variable_files {
            directories.extend(find_all_file_users(path, files).iter().cloned());
            directories.extend(nearest_module(path, files));
        }
        let directories = Vec::from_iter(directories);
        let summaries = files.in_parallel(&directories, |directory| {
            let summaries = summarize_environments(directory, files);
            files.get::<Module>(directory).release(files);
            summaries
        });

        let mut overview = Self {
            unused_files: find_unused_files(&variable_files, &summaries, files),
            ..Self::default()
        };
        for (directory, environments) in directories.iter().zip(&summaries) {
            let Some(&filter) = filters.get(directory.as_path()) else { continue };

            // Only roots have environments.
            if environments.is_empty() {
                continue;
            }

            let path = files.shown_name(directory);
            if is_uncalled_library(directory, files) {
                overview.libraries.push(path);
            } else {
                overview.roots.push(ListedRoot::new(path, environments, filter));
            }
        }
        overview
    }
}

impl ListedRoot {
    fn new(
        path: String,
        environments: &[EnvironmentSummary],
        filter: EnvironmentFilter<'_>,
    ) -> Self {
        let EnvironmentFilter::AffectedBy(changes) = filter else {
            return Self { path, environments: environments.to_vec(), affected_by: Vec::new() };
        };

        let is_affected = |environment: &&EnvironmentSummary| {
            changes.iter().any(|change| change.affects(environment, environments))
        };
        Self {
            path,
            environments: environments.iter().filter(is_affected).cloned().collect(),
            affected_by: changes.to_vec(),
        }
    }
}

/// Returns the shown paths of the `variable_files` that no environment of any root loads.
fn find_unused_files(
    variable_files: &[&Path],
    summaries: &[Vec<EnvironmentSummary>],
    files: Files<'_>,
) -> Vec<String> {
    let loaded_files: BTreeSet<&String> =
        summaries.iter().flatten().flat_map(|environment| &environment.files).collect();

    variable_files
        .iter()
        .map(|path| files.shown(path).with_slashes())
        .filter(|path| !loaded_files.contains(path))
        .collect()
}

/// Returns the place of each `[[terraform.environments]]` table that matches no module, as `PATH:LINE`.
fn find_unmatched_tables(configs: &[Arc<Config>], files: Files<'_>) -> Vec<String> {
    let mut places = Vec::new();
    for (table, directory) in all_tables(configs) {
        let matches_module = files.tree(directory).directories.iter().any(|(path, _)| {
            table.modules.matches(path) && files.get::<Module>(path).has_primary_file()
        });

        if !matches_module {
            let line = LineIndex::new(&table.source.text).position(table.span.start).line;
            places.push(format!("{}:{line}", table.source.path.with_slashes()));
        }
    }
    places
}
