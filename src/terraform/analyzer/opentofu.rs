//! Evidence that a module with `*.tf` files is run with OpenTofu.

use crate::db::{Files, ParsedFile, SMALL_FILE};
use crate::diagnostic::Assumptions;
use crate::terraform::deployment::orchestrator;
use crate::terraform::model::{Module, ModuleFile, Role, callers, module_paths, reachable};
use crate::terraform::providers::LOCK_FILE;
use std::path::Path;

/// Files that show the use of OpenTofu, each with the text that it then contains.
const EVIDENCE: [(&str, &str); 7] = [
    (LOCK_FILE, "registry.opentofu.org/"),
    (".opentofu-version", ""),
    (".tofu-version", ""),
    (".tofuswitchrc", ""),
    (".tool-versions", "opentofu"),
    (".mise.toml", "opentofu"),
    ("mise.toml", "opentofu"),
];

/// Checks whether a module uses a feature that only OpenTofu accepts, and is run with OpenTofu.
pub(super) fn is_for_opentofu(module: &Module, files: Files<'_>) -> bool {
    // This comes first because the rest searches the repository.
    module.files.iter().any(|file| uses_opentofu_feature(file, files))
        && is_run_with_opentofu(module, files)
}

/// Checks whether there is evidence that a module is run with OpenTofu. Searches the repository.
pub(crate) fn is_run_with_opentofu(module: &Module, files: Files<'_>) -> bool {
    // The evidence can be in or above the module, a module that calls it, or a Terragrunt unit that runs it.
    let modules = reachable(&module.directory, |directory| callers(directory, files));
    let units = orchestrator(files).deployments_of(&module.directory, files);
    let mut users = modules.chain(units.iter().map(|unit| unit.directory.clone()));

    users.any(|user| files.ancestors(&user).any(|above| has_evidence(above, files)))
}

/// Checks whether a file has a diagnostic that only holds for Terraform.
fn uses_opentofu_feature(file: &ModuleFile, files: Files<'_>) -> bool {
    // Only the settings of a backend and `prevent_destroy` can have such a diagnostic.
    let is_candidate = file.backend.is_some() || files.may_contain(&file.path, "prevent_destroy");
    if !file.is_own() || !is_candidate {
        return false;
    }

    let report = files.engine().file_report(&file.path, files);
    report.diagnostics.iter().any(|found| found.assumptions.meet(Assumptions::TERRAFORM))
}

/// Checks whether a file in `directory` shows the use of OpenTofu.
fn has_evidence(directory: &Path, files: Files<'_>) -> bool {
    for (name, marker) in EVIDENCE {
        if let Some(path) = files.file(directory, name)
            && let Some(text) = files.text_up_to(&path, SMALL_FILE)
            && text.contains(marker)
        {
            return true;
        }
    }

    module_paths(directory, files)
        .iter()
        .any(|path| Role::of_file(path) == Role::OpenTofu || has_language_block(path, files))
}

/// Checks for the `language` block, in which OpenTofu declares the versions that a module is compatible with.
fn has_language_block(path: &Path, files: Files<'_>) -> bool {
    if !files.may_contain(path, "compatible_with") {
        return false;
    }

    let file = files.get::<ParsedFile>(path);
    let Some(document) = file.document() else { return false };

    let mut blocks = document.top_level().blocks("language", 0);
    blocks.any(|block| block.items().find("compatible_with").is_some())
}
