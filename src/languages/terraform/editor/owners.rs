//! Finds the module that a file belongs to, and the module that a call leads to.
//!
//! A variable file or a test is often not in the directory of its module. For example, `envs/prod.tfvars` and
//! `tests/main.tftest.hcl` both belong to the module one level above them.

use crate::db::Files;
use crate::languages::terraform::deployment::orchestrator;
use crate::languages::terraform::environments::declared::find_file_users;
use crate::languages::terraform::model::{
    Module, Role, SymbolKind, has_configuration, module_directory,
};
use std::path::{Path, PathBuf};

/// Returns the directory of the module whose names the file at `path` uses.
///
/// This is the nearest module. If there is none, it is the only module whose declared environments load the file.
pub(crate) fn owning_module(path: &Path, files: Files<'_>) -> Option<PathBuf> {
    if let Some(nearest) = nearest_module(path, files) {
        return Some(nearest);
    }

    let users = find_file_users(path, files);
    if users.len() == 1 { users.first().cloned() } else { None }
}

/// Returns the directory of the nearest module at or above the file at `path`.
pub(crate) fn nearest_module(path: &Path, files: Files<'_>) -> Option<PathBuf> {
    let start = module_directory(path, files);
    if Role::of_file(path).is_configuration() {
        return Some(start.to_owned());
    }

    for directory in files.ancestors(start) {
        // The files in a Terragrunt unit belong to the module that it deploys.
        let deployment = orchestrator(files).deployment_in(directory, files);
        let module = deployment.modules.first().map_or(directory, PathBuf::as_path);
        if has_configuration(module, files) {
            return Some(module.to_owned());
        }
    }
    None
}

/// Returns the directory of the local module that `step` leads to from `directory`. A step is a relative
/// source such as `./db`, or the name of a call.
pub(crate) fn follow_module_step(
    directory: &Path,
    step: &str,
    files: Files<'_>,
) -> Option<PathBuf> {
    if step.starts_with('.') {
        return files.directory(directory, step);
    }

    let module = files.get::<Module>(directory);
    let call = module.find_by_names(SymbolKind::Module, &[step])?;
    let source = call.source()?.local_path()?;
    files.directory(directory, &*source)
}
