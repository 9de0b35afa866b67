//! The environments of all root modules of a run, for `rf environments`.

use super::declared::{all_tables, all_users_of};
use super::overview::{EnvironmentSummary, environments_in};
use crate::config::LoadedConfig;
use crate::db::{Files, parent};
use crate::source::text::LineIndex;
use crate::terraform::editor::nearest_module;
use crate::terraform::model::{Module, Role};
use serde::Serialize;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

#[derive(Serialize)]
pub(crate) struct Overview {
    pub(crate) roots: Vec<Root>,
    pub(crate) unused_files: Vec<String>,
    /// The places of the tables that match no module, as `PATH:LINE`.
    pub(crate) unmatched_tables: Vec<String>,
}

/// A root module or a Terragrunt unit.
#[derive(Serialize)]
pub(crate) struct Root {
    pub(crate) path: String,
    pub(crate) environments: Vec<EnvironmentSummary>,
}

impl Overview {
    /// Returns the overview for the files at `paths`, which have these configurations.
    pub(crate) fn of(paths: &[&Path], configs: &[Arc<LoadedConfig>], files: Files<'_>) -> Self {
        let values = || paths.iter().filter(|path| Role::of_file(path) == Role::Values);

        // A module that is not listed can use a file too.
        let listed: BTreeSet<PathBuf> = paths.iter().map(|path| parent(path).to_owned()).collect();
        let users = values().flat_map(|path| {
            Arc::unwrap_or_clone(all_users_of(path, files))
                .into_iter()
                .chain(nearest_module(path, files))
        });
        let directories = Vec::from_iter(&listed | &users.collect());
        let found = files.in_parallel(&directories, |directory| environments_in(directory, files));

        let used: BTreeSet<&String> =
            found.iter().flatten().flat_map(|found| &found.files).collect();
        let unused_files = values()
            .map(|path| files.shown(path).display().to_string())
            .filter(|path| !used.contains(path))
            .collect();

        let mut roots = Vec::new();
        for (directory, environments) in directories.iter().zip(found) {
            if listed.contains(directory) && !environments.is_empty() {
                roots.push(Root {
                    path: files.shown_directory(directory).display().to_string(),
                    environments,
                });
            }
        }
        Self { roots, unused_files, unmatched_tables: unmatched_tables(configs, files) }
    }
}

fn unmatched_tables(configs: &[Arc<LoadedConfig>], files: Files<'_>) -> Vec<String> {
    let mut places = Vec::new();
    for (table, directory) in all_tables(configs) {
        let tree = files.tree(directory);
        let mut matched = tree.directories.iter().filter(|(path, _)| table.modules.matches(path));

        if !matched.any(|(path, _)| files.get::<Module>(path).has_primary_file()) {
            let line = LineIndex::new(&table.source.text).position(table.span.start).line;
            places.push(format!("{}:{line}", table.source.path.display()));
        }
    }
    places
}
