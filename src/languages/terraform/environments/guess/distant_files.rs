//! Finds the variable files that fit a module, but are not in or below its directory, where the guess looks.

use super::EnvironmentGuess;
use crate::db::Files;
use crate::languages::terraform::deployment::deployed::nearest_module;
use crate::languages::terraform::environments::candidates::CandidateFile;
use crate::languages::terraform::environments::declared::find_all_file_users;
use crate::languages::terraform::model::{Module, has_configuration};
use crate::source::file_types::Role;
use std::path::PathBuf;

/// Returns the variable files in the repository that fit a module, but are in no environment of any module.
pub(crate) fn find_stray_files(module: &Module, files: Files<'_>) -> Vec<PathBuf> {
    let tree = files.tree(&module.directory);
    tree.files()
        .map(|entry| &entry.path)
        .filter(|path| is_stray(path, module, files))
        .cloned()
        .collect()
}

fn is_stray(path: &PathBuf, module: &Module, files: Files<'_>) -> bool {
    if Role::of_file(path) != Role::Values {
        return false;
    }

    let candidate = CandidateFile::new(path.clone(), &files.get(path), module);
    if !candidate.is_some_and(|file| file.has_real_inputs()) {
        return false;
    }

    // A declared environment of any module can load the file.
    if !find_all_file_users(path, files).is_empty() {
        return false;
    }

    // A guessed environment only loads the files in and below its module.
    match nearest_module(path, files) {
        Some(owner) => !EnvironmentGuess::of(&files.get(&owner), files).loads(path),
        None => true,
    }
}

/// Returns the files of the module above that fit `module` better, as `env/dev-cluster.tfvars` may fit `cluster`.
pub(crate) fn files_of_module_above(module: &Module, files: Files<'_>) -> Vec<PathBuf> {
    let Some(above) = files.ancestors(&module.directory).nth(1) else { return Vec::new() };
    if !has_configuration(above, files) {
        return Vec::new();
    }

    let guess_above = EnvironmentGuess::of(&files.get(above), files);
    let mut paths = Vec::new();
    for environment in guess_above.selected {
        let path = environment.path;

        // A file fits better if it sets more variables of `module` than of the module above.
        if let Some(candidate) = CandidateFile::new(path.clone(), &files.get(&path), module)
            && candidate.fits
            && candidate.variables.len() > environment.variables.len()
        {
            paths.push(path);
        }
    }
    paths
}
