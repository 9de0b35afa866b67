//! Decides which of the files that an upgrade has changed are written together.

use super::holds::modules_sharing_constraints;
use crate::db::{Files, parent};
use crate::languages::terraform::deployment::orchestrator;
use crate::languages::terraform::model::{
    ModuleDirectories, callers, local_calls, reachable_directories,
};
use crate::project::fix::write::UpgradedFile;
use crate::project::{Change, Project};
use foldhash::HashMap;
use std::path::{Path, PathBuf};

/// Puts the changed files of all modules that run together into one group. A group is written as a whole, so that no
/// constraint is raised on the disk without the code that it is for. `migrated_texts` still have the old constraints.
pub(super) fn group_by_calls(
    changes: &[Change],
    mut migrated_texts: HashMap<PathBuf, String>,
    project: &Project,
) -> HashMap<PathBuf, UpgradedFile> {
    let files = project.workspace.files();

    // A group is named after the first of its modules.
    let mut group_by_module: HashMap<PathBuf, PathBuf> = HashMap::default();
    let mut upgraded_files = HashMap::default();
    for change in changes {
        let path = project.workspace.key(&change.path);
        let module = parent(&path);
        if !group_by_module.contains_key(module) {
            for connected in reachable_directories(module, |it| neighbors(it, files)) {
                group_by_module.insert(connected, module.to_owned());
            }
        }

        let file = UpgradedFile {
            group: group_by_module[module].clone(),
            migrated_text: migrated_texts.remove(&change.path),
        };
        upgraded_files.insert(change.path.clone(), file);
    }
    upgraded_files
}

/// Returns the directories that a call, a Terragrunt unit, or a linked file with constraints connects with a `module`.
fn neighbors(module: &Path, files: Files<'_>) -> ModuleDirectories {
    let mut neighbors = modules_sharing_constraints(module, files);
    neighbors
        .extend(callers(module, files).iter().chain(local_calls(module, files).iter()).cloned());

    let terragrunt = orchestrator(files);
    neighbors.extend(terragrunt.deployment_in(module, files).modules.iter().cloned());
    neighbors
        .extend(terragrunt.deployments_of(module, files).iter().map(|unit| unit.directory.clone()));
    neighbors.into_iter().collect()
}
