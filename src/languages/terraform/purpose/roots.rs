//! Whether a module is a root: one that Terraform runs directly, and not through a call.
//!
//! No file says so, and a module can be both a root and a child. Each question here weighs the evidence by the cost
//! of a wrong answer. `environments::overview` also knows the variable files, and lists the roots that can be planned.

use crate::db::Files;
use crate::languages::terraform::deployment::orchestrator;
use crate::languages::terraform::model::{Module, callers, has_callers};
use crate::source::file_types::{LOCK_FILE, Role};
use std::path::Path;

/// Checks for a module with a backend, or one that Terragrunt is known to run. An error may rely on this.
pub(crate) fn is_certain_root(module: &Module) -> bool {
    module.has_backend() || module.is_deployed
}

/// Checks for a certain root, or a module that nothing in the repository calls. This is the usual question.
pub(crate) fn is_root(module: &Module, files: Files<'_>) -> bool {
    is_certain_root(module) || !has_callers(&module.directory, files)
}

/// Like [`is_root`], for runs without Terragrunt. Only those read the lock file in the directory of the module.
pub(crate) fn is_root_without_terragrunt(module: &Module, files: Files<'_>) -> bool {
    module.has_backend() || !has_callers(&module.directory, files)
}

/// Checks whether somebody has run `init` in a module that configures a provider. It is then a root, even if other
/// modules call it too.
pub(crate) fn is_initialized_root(module: &Module, files: Files<'_>) -> bool {
    module.has_provider_block() && files.file(&module.directory, LOCK_FILE).is_some()
}

/// Checks whether a module may be run directly, so that flags such as `--var-file` apply to it.
pub(crate) fn may_be_root(module: &Module, files: Files<'_>) -> bool {
    if module.has_backend() || module.files.iter().any(|file| file.role == Role::Values) {
        return true;
    }

    // Callers below the module are its examples and tests.
    let directory = &module.directory;
    callers(directory, files).iter().all(|caller| caller.starts_with(directory))
}

/// Checks whether a module has a stored state, through its backend or through a unit that may run it.
pub(crate) fn has_state(module: &Module, files: Files<'_>) -> bool {
    module.has_backend() || may_be_run_by_unit(&module.directory, files)
}

/// Checks whether a state belongs to this very directory: it has a backend, a unit or a stack.
pub(crate) fn is_deployed_in_place(directory: &Path, files: Files<'_>) -> bool {
    files.get::<Module>(directory).has_backend()
        || orchestrator(files).is_planned_in_place(directory, files)
}

/// Checks whether a caller or a Terragrunt unit is known to run a module.
pub(crate) fn is_run_by_others(module: &Module, files: Files<'_>) -> bool {
    module.is_deployed || has_callers(&module.directory, files)
}

/// Checks whether the source of any Terragrunt unit may be the module in `directory`.
pub(crate) fn may_be_run_by_unit(directory: &Path, files: Files<'_>) -> bool {
    !orchestrator(files).deployments_of(directory, files).is_empty()
}
