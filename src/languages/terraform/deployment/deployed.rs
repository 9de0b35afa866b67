//! A module with the files that Terragrunt adds to it.
//!
//! A unit copies its own `*.tf` files into the module that it runs, and writes the files of its `generate` blocks
//! there. If some of these files cannot be known, the module gets a [`ModuleGap`].

use super::unit_files::UnitFiles;
use crate::db::Files;
use crate::diagnostic::omission::GapReason;
use crate::languages::terraform::deployment::{Deployment, orchestrator};
use crate::languages::terraform::model::{
    Module, ModuleFile, ModuleGap, Symbol, SymbolKind, UNKNOWN_NAME, has_configuration,
    local_calls, module_directory,
};
use crate::source::file_types::Role;
use foldhash::HashSet;
use std::path::{Path, PathBuf};
use std::slice;
use std::sync::Arc;

/// Returns a module with the files of all units that run it, or `None` if Terragrunt does not affect
/// it. Searches the repository.
pub(crate) fn with_added_files(module: &Module, files: Files<'_>) -> Option<Module> {
    let directory = &module.directory;
    let deployments = orchestrator(files).deployments_of(directory, files);
    let local_unit = orchestrator(files).deployment_in(directory, files);

    // If the directory is a Terragrunt unit that runs a different module, its files are copied there.
    let is_copied = local_unit.is_unit() && local_unit.modules != [directory.as_path()];
    if !is_copied && deployments.is_empty() {
        return None;
    }

    let UnitAdditions { added_files, mut gaps } = UnitAdditions::of(module, &deployments, files);

    if is_copied {
        gaps.push(ModuleGap::unknown(GapReason::CopiedByUnit));
    }

    // A generated file can have a name that is computed, as in `variable "${local.name}" {}`.
    let mut definitions = added_files.iter().flat_map(|file| &file.definitions);
    if definitions.any(|definition| definition.symbol.address.contains(UNKNOWN_NAME)) {
        gaps.push(ModuleGap::unknown(GapReason::UnknownGeneratedNames));
    }

    gaps.extend(deployments.iter().find_map(|deployment| {
        let cause = deployment.unknown_files.clone()?;
        let unit = files.shown_name(&deployment.directory);
        Some(ModuleGap::unknown(GapReason::UnknownAddedFiles { unit, cause }))
    }));

    let all_files = module.files.iter().cloned().chain(added_files).collect();
    let mut extended = module.with_generated_files(all_files, |gap| {
        deployments.iter().any(|unit| UnitFiles { unit, module: directory, files }.fills(gap))
    });
    extended.is_deployed =
        deployments.iter().any(|deployment| deployment.modules.contains(directory));
    let units: Vec<_> = deployments.iter().map(Arc::as_ref).collect();
    extended.changed_children = changed_children(directory, &units, files);
    for gap in gaps {
        extended.add_missing_file(gap);
    }
    Some(extended)
}

/// Returns the children of a `module` in which one of the `units` adds or replaces code.
pub(crate) fn changed_children(
    module: &Path,
    units: &[&Deployment],
    files: Files<'_>,
) -> Vec<PathBuf> {
    let mut children = local_calls(module, files).to_vec();
    children.retain(|child| {
        units.iter().any(|unit| UnitFiles { unit, module, files }.adds_code_to(child))
    });
    children
}

/// Checks whether one unit of a module adds one of the `symbols`, and another unit does not. The module is checked with
/// the files of all units together, which hides that. Searches the repository.
pub(crate) fn is_any_added_by_only_some(
    symbols: &HashSet<&Symbol>,
    module: &Module,
    files: Files<'_>,
) -> bool {
    let added_symbols = |unit: &Arc<Deployment>| {
        let added_files = UnitAdditions::of(module, slice::from_ref(unit), files).added_files;
        let definitions = added_files.iter().flat_map(|file| &file.definitions);
        definitions.filter_map(|definition| symbols.get(&definition.symbol)).collect::<HashSet<_>>()
    };

    let units = orchestrator(files).deployments_of(&module.directory, files);
    let mut by_unit =
        units.iter().filter(|unit| unit.modules.contains(&module.directory)).map(added_symbols);
    by_unit.next().is_some_and(|first| by_unit.any(|other| other != first))
}

/// Checks whether a unit may set one of the `symbols`, which only the `extended` module has. The scenarios of a module
/// only know its own variables. Searches the repository.
pub(crate) fn has_input_for_any(
    symbols: &HashSet<&Symbol>,
    extended: &Module,
    files: Files<'_>,
) -> bool {
    extended.is_deployed
        && symbols.iter().any(|symbol| {
            symbol.kind == SymbolKind::Variable
                && extended.symbol(&symbol.address).is_some()
                && orchestrator(files)
                    .find_setter(&extended.directory, symbol.name(), files)
                    .is_some()
        })
}

/// The parts that Terragrunt units add to a module.
struct UnitAdditions {
    /// The configuration files that the units generate, or copy from their own directories.
    added_files: Vec<ModuleFile>,
    /// The files that would be copied too, but that a build still has to create, such as from `main.tf.j2`.
    gaps: Vec<ModuleGap>,
}

impl UnitAdditions {
    fn of(module: &Module, deployments: &[Arc<Deployment>], files: Files<'_>) -> Self {
        let mut added_files = Vec::new();
        let mut gaps = Vec::new();
        // Several units can generate the same file, or lack the same file.
        let mut seen_texts = HashSet::default();
        let mut seen_gaps = HashSet::default();

        for deployment in deployments {
            let copy = UnitFiles { unit: deployment, module: &module.directory, files };
            for generated in copy.generated_in_module() {
                if seen_texts.insert(Arc::clone(&generated.text)) {
                    added_files.push(ModuleFile::generated(&generated, files));
                }
            }

            if deployment.home() != module.directory {
                let unit_module = files.get::<Module>(deployment.home());
                added_files.extend(copy.copied_files());
                for gap in unit_module.missing_files.iter().filter(|gap| !copy.fills(gap)) {
                    if seen_gaps.insert(gap.reason.clone()) {
                        gaps.push(gap.clone());
                    }
                }
            }
        }

        added_files.retain(|file| file.role.is_configuration());
        Self { added_files, gaps }
    }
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
