//! The files that Terragrunt adds to a module.

use crate::diagnostic::RelatedFile;
use crate::terraform::{ModuleFile, ModuleFiles};
use crate::terragrunt::{UNKNOWN_NAME, Unit, Units};
use crate::unit::Files;
use foldhash::HashSet;
use std::sync::Arc;

/// Returns a module with the files of all units that run it, or `None` if Terragrunt does not affect
/// it. Searches the repository.
pub(super) fn with_generated(module: &ModuleFiles, files: Files<'_>) -> Option<ModuleFiles> {
    let directory = &module.directory;
    let (units, own) = (Units::around(directory, files), files.get::<Unit>(directory));
    // The files next to a configuration are copied into the module of its source.
    let is_copied = !own.configs.is_empty() && own.modules != [directory.as_path()];
    if !is_copied && units.running(directory).next().is_none() {
        return None;
    }
    let mut whole = module.clone();
    whole.is_partial |= is_copied;
    let mut seen = HashSet::default();
    for unit in units.running(directory) {
        whole.is_partial |= unit.is_partial;
        whole.has_terragrunt_unit |= unit.modules.contains(directory);
        for generated in unit.generated.iter().filter(|generated| seen.insert(&generated.text)) {
            let file = ModuleFile::generated(generated, files);
            if file.index.names.role.is_configuration() {
                whole.is_partial |= file
                    .index
                    .names
                    .definitions
                    .iter()
                    .any(|found| found.symbol.address.contains(UNKNOWN_NAME));
                whole.files.push(file);
            }
        }
        if unit.directory != *directory {
            let copied = files.get::<ModuleFiles>(&unit.directory);
            let copied =
                copied.files.iter().filter(|file| file.index.names.role.is_configuration());
            whole
                .files
                .extend(copied.map(|file| ModuleFile { is_generated: true, ..file.clone() }));
        }
    }
    Some(whole)
}

/// Returns a file of a module, for diagnostics in other files that refer to it.
pub(super) fn related(file: &ModuleFile, files: Files<'_>) -> Arc<RelatedFile> {
    if file.is_generated {
        return Arc::new(RelatedFile::new(files.shown(&file.path), &*file.parsed.text));
    }
    files.get(&file.path)
}
