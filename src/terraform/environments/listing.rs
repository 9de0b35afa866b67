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

#[derive(Default, Serialize)]
pub(crate) struct Overview {
    pub(crate) roots: Vec<Root>,
    pub(crate) unused_files: Vec<String>,
    /// The places of the tables that match no module, as `PATH:LINE`.
    pub(crate) unmatched_tables: Vec<String>,
    /// The directories that are left out since they are [libraries](is_uncalled_library).
    #[serde(skip)]
    pub(crate) libraries: Vec<String>,
}

/// A root module or a Terragrunt unit.
#[derive(Serialize)]
pub(crate) struct Root {
    pub(crate) path: String,
    pub(crate) environments: Vec<EnvironmentSummary>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(crate) affected_by: Vec<Cause>,
}

/// A changed file that affects a root.
#[derive(Clone, Serialize)]
pub(crate) struct Cause {
    pub(crate) file: String,
    pub(crate) reason: FileUse,
    #[serde(rename = "certain")]
    pub(crate) is_certain: bool,
    /// Its paths as a file of values, if the root has no other use for it.
    #[serde(skip)]
    pub(crate) loaded_as: Vec<String>,
    /// The variables that it sets, if it is a variable file.
    #[serde(skip)]
    pub(crate) variables: Arc<BTreeSet<String>>,
}

impl Cause {
    /// Checks whether it affects one of `all` environments of its root.
    fn affects(&self, environment: &EnvironmentSummary, all: &[EnvironmentSummary]) -> bool {
        // An environment that lacks a required variable may load any file that sets it.
        let mut missing = environment.missing_variables.iter();
        if self.loaded_as.is_empty() || missing.any(|name| self.variables.contains(name)) {
            return true;
        }

        self.loaded_as.iter().any(|path| {
            let mut users = all.iter().filter(|user| user.files.contains(path)).peekable();
            let is_shared = users.peek().is_none();
            is_shared
                || environment.files.contains(path)
                || users.any(|user| user.may_be_layer_of(environment))
        })
    }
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

impl Overview {
    /// Returns the overview for the files at `paths`, which have these configurations.
    pub(crate) fn of(paths: &[&Path], configs: &[Arc<LoadedConfig>], files: Files<'_>) -> Self {
        let directories = paths.iter().map(|path| (parent(path).to_owned(), Vec::new())).collect();
        Self {
            unmatched_tables: unmatched_tables(configs, files),
            ..Self::of_roots(&directories, paths, files)
        }
    }

    /// Returns the `listed` directories that are roots, and the unused files of values among `paths`. A root with causes
    /// only has the environments that these affect.
    pub(crate) fn of_roots(
        listed: &BTreeMap<PathBuf, Vec<Cause>>,
        paths: &[&Path],
        files: Files<'_>,
    ) -> Self {
        let values = || {
            paths.iter().filter(|path| {
                Role::of_file(path) == Role::Values && !has_backend_settings(path, files)
            })
        };

        // A module that is not listed can use a file too.
        let users = values().flat_map(|path| {
            Arc::unwrap_or_clone(all_users_of(path, files))
                .into_iter()
                .chain(nearest_module(path, files))
        });
        let directories =
            Vec::from_iter(users.chain(listed.keys().cloned()).collect::<BTreeSet<_>>());
        let found = files.in_parallel(&directories, |directory| environments_in(directory, files));

        let used: BTreeSet<&String> =
            found.iter().flatten().flat_map(|found| &found.files).collect();
        let unused_files = values()
            .map(|path| files.shown(path).display().to_string())
            .filter(|path| !used.contains(path))
            .collect();

        let mut roots = Vec::new();
        let mut libraries = Vec::new();
        for (directory, all) in directories.iter().zip(found) {
            let Some(causes) = listed.get(directory).filter(|_| !all.is_empty()) else { continue };
            if is_uncalled_library(directory, files) {
                libraries.push(files.shown_name(directory));
                continue;
            }

            let is_listed = |found: &&EnvironmentSummary| {
                causes.is_empty() || causes.iter().any(|cause| cause.affects(found, &all))
            };
            roots.push(Root {
                path: files.shown_name(directory),
                environments: all.iter().filter(is_listed).cloned().collect(),
                affected_by: causes.clone(),
            });
        }
        Self { roots, unused_files, unmatched_tables: Vec::new(), libraries }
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
