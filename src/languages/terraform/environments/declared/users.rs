//! Finds the *users* of a variable file: the modules whose declared environments load it.

use super::{DeclaredEnvironments, FlagEnvironment, has_declarations};
use crate::db::{Derived, Files, parent};
use crate::languages::terraform::deployment::ValueSource;
use crate::languages::terraform::model::{Module, module_paths};
use crate::source::file_types::Role;
use foldhash::HashMap;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Returns the directories of the modules that load the file at `path`. Searches the repository.
pub(crate) fn find_all_file_users(path: &Path, files: Files<'_>) -> Arc<BTreeSet<PathBuf>> {
    let users = files.get::<FileUsers>(&files.repository(parent(path)));
    users.by_file.get(path).cloned().unwrap_or_default()
}

/// Like [`find_all_file_users`], but only searches if the configuration of the file itself declares environments.
pub(crate) fn find_file_users(path: &Path, files: Files<'_>) -> Arc<BTreeSet<PathBuf>> {
    if has_declarations(parent(path), files) {
        find_all_file_users(path, files)
    } else {
        Arc::default()
    }
}

/// For each variable file in a repository, the directories of the modules that load it.
#[derive(Default, PartialEq, Eq)]
struct FileUsers {
    by_file: HashMap<PathBuf, Arc<BTreeSet<PathBuf>>>,
}

impl Derived for FileUsers {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(root: &Path, files: Files<'_>) -> Self {
        let mut users = Self::default();
        for (directory, _) in &files.tree(root).directories {
            for environments in declared_environments(directory, files) {
                for path in environments.sources().filter_map(ValueSource::path) {
                    let modules = users.by_file.entry(path.to_owned()).or_default();
                    Arc::make_mut(modules).insert(directory.clone());
                }
            }
        }
        users
    }
}

/// Returns the environments that the configuration and the command line give to the module in a directory.
fn declared_environments(directory: &Path, files: Files<'_>) -> Vec<Arc<DeclaredEnvironments>> {
    if !has_declarations(directory, files) {
        return Vec::new();
    }

    let mut code_files = module_paths(directory, files);
    code_files.retain(|path| Role::of_file(path).is_configuration());
    if code_files.is_empty() {
        return Vec::new();
    }

    let mut environments =
        Vec::from_iter(DeclaredEnvironments::from_configuration(directory, files));

    // The command line only applies to the modules of the run.
    if files.option::<FlagEnvironment>().is_some()
        && code_files.iter().any(|path| is_requested(path, files))
    {
        environments.extend(DeclaredEnvironments::of(&files.get::<Module>(directory), files));
    }
    environments
}

/// Checks whether the user has asked for a file to be checked.
fn is_requested(path: &Path, files: Files<'_>) -> bool {
    files.requested().0.binary_search(&path.into()).is_ok()
}
