//! The files that Terragrunt adds to a module.

use crate::db::Files;
use crate::diagnostic::RelatedFile;
use crate::terraform::{Gap, ModuleFile, ModuleFiles};
use crate::terragrunt::{UNKNOWN_NAME, Unit, Units};
use foldhash::HashSet;
use std::collections::BTreeSet;
use std::sync::Arc;

/// Returns a module with the files of all units that run it, or `None` if Terragrunt does not affect
/// it. Searches the repository.
pub(crate) fn with_generated(module: &ModuleFiles, files: Files<'_>) -> Option<ModuleFiles> {
    let directory = &module.directory;
    let (units, own) = (Units::around(directory, files), files.get::<Unit>(directory));
    // The files next to a configuration are copied into the module of its source.
    let is_copied = !own.configs.is_empty() && own.modules != [directory.as_path()];
    if !is_copied && units.running(directory).next().is_none() {
        return None;
    }
    let mut whole = module.clone();
    let mut reasons = BTreeSet::new();
    if is_copied {
        reasons.insert("Terragrunt copies its files into another module");
    }
    let mut seen = HashSet::default();
    let mut seen_gaps = HashSet::default();
    for unit in units.running(directory) {
        if unit.is_partial {
            reasons.insert("a Terragrunt unit may add files that are not known");
        }
        whole.has_terragrunt_unit |= unit.modules.contains(directory);
        for generated in unit.generated.iter().filter(|generated| seen.insert(&generated.text)) {
            let file = ModuleFile::generated(generated, files);
            if file.index.names.role.is_configuration() {
                let mut definitions = file.index.names.definitions.iter();
                if definitions.any(|found| found.symbol.address.contains(UNKNOWN_NAME)) {
                    reasons.insert("a Terragrunt unit generates names that are not known");
                }
                whole.files.push(file);
            }
        }
        if unit.directory != *directory {
            let copied = files.get::<ModuleFiles>(&unit.directory);
            whole.gaps.extend(
                copied.gaps.iter().filter(|gap| seen_gaps.insert(gap.reason.clone())).cloned(),
            );
            let copied =
                copied.files.iter().filter(|file| file.index.names.role.is_configuration());
            whole
                .files
                .extend(copied.map(|file| ModuleFile { is_generated: true, ..file.clone() }));
        }
    }
    whole.gaps.extend(reasons.into_iter().map(Gap::unknown));
    Some(whole)
}

/// Returns a file of a module, for diagnostics in other files that refer to it.
pub(crate) fn related(file: &ModuleFile, files: Files<'_>) -> Arc<RelatedFile> {
    if file.is_generated {
        return Arc::new(RelatedFile::new(files.shown(&file.path), &*file.parsed.text));
    }
    files.get(&file.path)
}
