//! Decides which files of a module are *confidential*, which means that all values in them are secret.

use crate::db::{EntryKind, Files};
use crate::languages::terraform::model::{Module, ModuleFile};
use crate::source::file_types::Role;

/// Returns for each file of a module whether it is confidential.
pub(crate) fn find_confidential_files(module: &Module, files: Files<'_>) -> Vec<bool> {
    let is_module_skipped = files.is_ignored_or_excluded(&module.directory);

    let is_confidential = |file: &ModuleFile| {
        // Terragrunt can put the text of any file, also a secret file, into a generated file.
        if file.is_generated() {
            return true;
        }

        // The diagnostics of a skipped module only appear if a user asks for the module, so its code may be shown.
        // This does not hold for its variable files, nor for a single file that Git ignores.
        if is_module_skipped && file.role != Role::Values {
            return files.is_ignored(&file.path, EntryKind::File)
                && !files.is_ignored(&module.directory, EntryKind::Directory);
        }

        files.is_confidential(&file.path)
    };
    module.files.iter().map(is_confidential).collect()
}
