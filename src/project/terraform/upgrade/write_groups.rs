//! Decides which of the files that an upgrade has changed are written together.

use crate::db::parent;
use crate::languages::terraform::model::{
    Module, ModuleDirectories, callers, local_calls, reachable_directories,
};
use crate::project::fix::write::UpgradedFile;
use crate::project::{Change, Project};
use foldhash::HashMap;
use std::path::{Path, PathBuf};

/// Puts the changed files of all modules that calls connect into one group. A group is written as a whole, so that no
/// constraint is raised on the disk without the code that it is for.
pub(super) fn group_by_calls(
    changes: &[Change],
    project: &Project,
) -> HashMap<PathBuf, UpgradedFile> {
    let files = project.workspace.files();
    let callers_and_children = |module: &Path| -> ModuleDirectories {
        callers(module, files).iter().chain(local_calls(module, files).iter()).cloned().collect()
    };

    // A group is named after the first of its modules.
    let mut group_by_module: HashMap<PathBuf, PathBuf> = HashMap::default();
    let mut upgraded_files = HashMap::default();
    for change in changes {
        let path = project.workspace.key(&change.path);
        let module = parent(&path);
        if !group_by_module.contains_key(module) {
            for connected in reachable_directories(module, callers_and_children) {
                group_by_module.insert(connected, module.to_owned());
            }
        }

        let demands = &files.get::<Module>(module).requirements.demands;
        let file = UpgradedFile {
            group: group_by_module[module].clone(),
            has_constraint: demands.iter().any(|demand| demand.path == path),
        };
        upgraded_files.insert(change.path.clone(), file);
    }
    upgraded_files
}
