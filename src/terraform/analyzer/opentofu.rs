//! Evidence that a module with `*.tf` files is run with OpenTofu.

use crate::db::Files;
use crate::diagnostic::Assumptions;
use crate::terraform::providers::LOCK_FILE;
use crate::terraform::{Callers, ModuleFile, ModuleFiles, Role};
use std::path::Path;

/// Checks whether a module that has something which only OpenTofu accepts is meant for OpenTofu.
pub(crate) fn is_for_opentofu(module: &ModuleFiles, files: Files<'_>) -> bool {
    let has_evidence = |directory: &Path| {
        let lock_file = files.file(directory, LOCK_FILE);
        lock_file.is_some_and(|path| files.may_contain(&path, "registry.opentofu.org/"))
            || files.file(directory, ".opentofu-version").is_some()
            || files.get::<ModuleFiles>(directory).files.iter().any(|file| {
                file.index.names.role == Role::OpenTofu
                    || file.parsed.text.contains("compatible_with")
            })
    };
    let assumes_terraform = |file: &ModuleFile| {
        !file.is_generated
            && files
                .engine()
                .file_report(&file.path, files)
                .diagnostics
                .iter()
                .any(|found| found.assumptions.meet(Assumptions::TERRAFORM))
    };
    let root = files.repository(&module.directory);
    module.files.iter().any(assumes_terraform)
        && (module
            .directory
            .ancestors()
            .take_while(|above| above.starts_with(&root))
            .any(has_evidence)
            || files.get::<Callers>(&module.directory).0.iter().any(|caller| has_evidence(caller)))
}
