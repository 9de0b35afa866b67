//! The environments of the root modules of a run.

use super::Project;
use crate::config::ConfigError;
use crate::config::terraform::EnvironmentTable;
use crate::db::parent;
use crate::source::text::LineIndex;
use crate::terraform::declared::{
    self, Environments, Flags, ValueSource, all_users_of, missing_file_errors,
};
use crate::terraform::editor::nearest_module;
use crate::terraform::model::{Module, Role};
use crate::terraform::typing::overview::{Environment, environments_in};
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The result of `rf environments`.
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
    pub(crate) environments: Vec<Environment>,
}

impl Project {
    /// Replaces the environments of all root modules. Call it before the first check.
    pub(crate) fn set_environment(&mut self, mut environment: declared::Environment) {
        for source in &mut environment.sources {
            if let ValueSource::File(path) = source {
                *path = self.key(path);
            }
        }

        let only = Environments { present: vec![environment.into()], absent: Vec::new() };
        self.workspace.set_option(Flags(only.into()));
    }

    /// Returns the errors in the configurations that only show in the repository.
    pub(super) fn environment_errors(&self) -> Vec<ConfigError> {
        let files = self.workspace.files();
        self.environment_tables()
            .flat_map(|(table, directory)| missing_file_errors(&table, &directory, files))
            .collect()
    }

    /// Returns each table once, with the directory of a configuration that has or inherits it.
    fn environment_tables(&self) -> impl Iterator<Item = (Arc<EnvironmentTable>, PathBuf)> {
        let mut by_place = BTreeMap::new();
        for config in self.workspace.finder.all() {
            for table in &config.more.terraform.environments {
                let place = (table.source.path.clone(), table.span);
                by_place.insert(place, (Arc::clone(table), config.directory.clone()));
            }
        }
        by_place.into_values()
    }

    pub(crate) fn environments(&self) -> Overview {
        let files = self.workspace.files();
        let paths = || self.files.iter().map(|file| &*file.key);
        let values = || paths().filter(|path| Role::of_file(path) == Role::Values);

        // A module that is not listed can use a file too.
        let listed: BTreeSet<PathBuf> = paths().map(|path| parent(path).to_owned()).collect();
        let users = values().flat_map(|path| {
            all_users_of(path, files).into_iter().chain(nearest_module(path, files))
        });
        let directories = Vec::from_iter(&listed | &users.collect());
        let found = self.map(&directories, |directory| environments_in(directory, files));

        let used: BTreeSet<&String> =
            found.iter().flatten().flat_map(|found| &found.files).collect();
        let unused_files = values()
            .map(|path| self.shown_text(path))
            .filter(|path| !used.contains(path))
            .collect();

        let mut roots = Vec::new();
        for (directory, environments) in directories.iter().zip(found) {
            if listed.contains(directory) && !environments.is_empty() {
                roots.push(Root { path: self.shown_text(directory), environments });
            }
        }
        Overview { roots, unused_files, unmatched_tables: self.unmatched_tables() }
    }

    fn unmatched_tables(&self) -> Vec<String> {
        let files = self.workspace.files();

        let mut places = Vec::new();
        for (table, directory) in self.environment_tables() {
            let tree = files.tree(&directory);
            let mut matched =
                tree.directories.iter().filter(|(path, _)| table.modules.matches(path));
            if !matched.any(|(path, _)| files.get::<Module>(path).has_primary_file()) {
                let line = LineIndex::new(&table.source.text).position(table.span.start).line;
                places.push(format!("{}:{line}", table.source.path.display()));
            }
        }
        places
    }

    fn shown_text(&self, path: &Path) -> String {
        let shown = self.workspace.files().shown(path);
        if shown.as_os_str().is_empty() { ".".to_owned() } else { shown.display().to_string() }
    }
}
