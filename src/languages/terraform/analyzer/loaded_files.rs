//! Lists the files that Terraform loads for a module, so that a broken one fails the run even if Git ignores it.

use crate::db::{EntryKind, Files, parent};
use crate::languages::terraform::deployment::{FileGenerator, GeneratorAction, orchestrator};
use crate::languages::terraform::environments::declared::DeclaredEnvironments;
use crate::languages::terraform::environments::value_files::{
    automatic_value_files, value_files_below,
};
use crate::languages::terraform::model::{Module, ModuleFile, local_calls, reachable_directories};
use crate::source::file_types::Role;
use std::path::{Path, PathBuf};

/// Returns the variable files and the ignored code that Terraform loads for a module. `terraform test` also loads the
/// automatic variable files in `tests`.
pub(super) fn of_module(module: &Module, files: Files<'_>) -> Vec<PathBuf> {
    if module.configuration_files().next().is_none() {
        return Vec::new();
    }

    let mut paths = automatic_value_files(&module.directory, files);
    if module.files.iter().any(|file| file.role == Role::Test)
        && let Some(tests) = files.directory(&module.directory, "tests")
    {
        paths.extend(automatic_value_files(&tests, files));
    }
    if let Some(declared) = DeclaredEnvironments::of(module, files) {
        paths.extend(declared.sources().filter_map(|source| source.path().map(Path::to_owned)));
    }
    paths.extend(ignored_code(&module.directory, files));
    paths
}

/// Returns the variable files that someone might pass to a module with `-var-file`. An ignored directory is more likely
/// to have scratch files.
pub(super) fn possible_environments(module: &Module, files: Files<'_>) -> Vec<PathBuf> {
    if !module.has_variables() || DeclaredEnvironments::of(module, files).is_some() {
        return Vec::new();
    }

    let own_files = module.files.iter().filter(|file| file.role == Role::Values);
    let mut paths: Vec<_> = own_files.map(|file| file.path.clone()).collect();
    paths.extend(value_files_below(&module.directory, files));
    paths.retain(|path| !files.is_ignored(parent(path), EntryKind::Directory));
    paths
}

/// Returns the ignored code and tests of the module in `directory`. That includes the child modules in ignored
/// directories, which have no check of their own.
pub(crate) fn ignored_code(directory: &Path, files: Files<'_>) -> Vec<PathBuf> {
    let ignored_children = |parent: &Path| {
        let children = local_calls(parent, files);
        children
            .iter()
            .filter(|child| files.is_ignored(child, EntryKind::Directory))
            .cloned()
            .collect()
    };

    let mut paths = Vec::new();
    for directory in reachable_directories(directory, ignored_children) {
        let module = files.get::<Module>(&directory);
        let ignored = module.files.iter().filter(|file| {
            files.is_skipped_as_ignored(&file.path)
                && is_loaded(file, &directory)
                && !is_overwritten(&file.path, &directory, files)
        });
        paths.extend(ignored.map(|file| file.path.clone()));
    }
    paths
}

/// Checks whether `init` and `validate` always load a file. Mocks, queries, and tests below `tests` are only loaded on
/// request.
fn is_loaded(file: &ModuleFile, directory: &Path) -> bool {
    let is_nested_test = file.role == Role::Test && parent(parent(parent(&file.path))) == directory;
    let is_on_request = file.role == Role::Values
        || file.is_query()
        || file.name().contains(".tfmock.")
        || is_nested_test;
    file.is_own() && !file.is_replaced && !is_on_request
}

/// Checks whether Terragrunt may replace or remove a file of the module in `directory` before Terraform runs.
fn is_overwritten(path: &Path, directory: &Path, files: Files<'_>) -> bool {
    let overwrites = |generator: &FileGenerator| {
        !matches!(generator.action, GeneratorAction::Skip | GeneratorAction::Stop)
            && directory.join(&generator.path) == path
    };

    let mut units = orchestrator(files).deployments_of(directory, files);
    units.push(orchestrator(files).deployment_in(directory, files));
    units.iter().any(|unit| unit.generators.iter().any(overwrites))
}
