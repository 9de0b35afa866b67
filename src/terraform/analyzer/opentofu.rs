//! Evidence that a module with `*.tf` files is run with OpenTofu.

use crate::db::Files;
use crate::diagnostic::Assumptions;
use crate::terraform::model::{Module, ModuleFile, Role, callers, module_paths};
use crate::terraform::providers::LOCK_FILE;
use std::path::{Path, PathBuf};

/// Checks whether a module that has something which only OpenTofu accepts is written for OpenTofu.
pub(super) fn is_for_opentofu(module: &Module, files: Files<'_>) -> bool {
    let assumes_terraform = |file: &ModuleFile| {
        let is_candidate = file.is_own() && files.may_contain(&file.path, "prevent_destroy");
        is_candidate
            && files
                .engine()
                .file_report(&file.path, files)
                .diagnostics
                .iter()
                .any(|found| found.assumptions.meet(Assumptions::TERRAFORM))
    };
    if !module.files.iter().any(assumes_terraform) {
        return false;
    }
    files.ancestors(&module.directory).any(|above| has_evidence(above, files))
        || callers(&module.directory, files).iter().any(|caller| has_evidence(caller, files))
}

fn has_evidence(directory: &Path, files: Files<'_>) -> bool {
    let lock_file = files.file(directory, LOCK_FILE);
    let is_for_opentofu = |path: &PathBuf| {
        Role::of_file(path) == Role::OpenTofu || files.may_contain(path, "compatible_with")
    };
    lock_file.is_some_and(|path| files.may_contain(&path, "registry.opentofu.org/"))
        || files.file(directory, ".opentofu-version").is_some()
        || module_paths(directory, files).iter().any(is_for_opentofu)
}
