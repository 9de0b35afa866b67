//! A module with the files that Terragrunt adds to it.

use crate::db::Files;
use crate::diagnostic::omission::GapReason;
use crate::terraform::deployment::{Deployment, UNKNOWN_NAME, orchestrator};
use crate::terraform::model::{Module, ModuleFile, ModuleGap};
use foldhash::HashSet;
use std::sync::Arc;

/// Returns a module with the files of all units that run it, or `None` if Terragrunt does not affect
/// it. Searches the repository.
pub(crate) fn with_added_files(module: &Module, files: Files<'_>) -> Option<Module> {
    let directory = &module.directory;
    let deployments = orchestrator(files).deployments_of(directory, files);
    let unit_here = orchestrator(files).deployment_in(directory, files);

    // If the directory is a Terragrunt unit that runs a different module, its files are copied there.
    let is_copied = !unit_here.configs.is_empty() && unit_here.modules != [directory.as_path()];
    if !is_copied && deployments.is_empty() {
        return None;
    }

    let UnitAdditions { added, mut gaps } = UnitAdditions::of(module, &deployments, files);

    if is_copied {
        gaps.push(ModuleGap::unknown(GapReason::CopiedByUnit));
    }
    let mut definitions = added.iter().flat_map(|file| &file.definitions);
    if definitions.any(|definition| definition.symbol.address.contains(UNKNOWN_NAME)) {
        gaps.push(ModuleGap::unknown(GapReason::UnknownGeneratedNames));
    }
    if deployments.iter().any(|deployment| deployment.is_partial) {
        gaps.push(ModuleGap::unknown(GapReason::UnknownAddedFiles));
    }

    let mut extended = module.with_files(module.files.iter().cloned().chain(added).collect());
    extended.is_deployed =
        deployments.iter().any(|deployment| deployment.modules.contains(directory));
    for gap in gaps {
        extended.add_gap(gap);
    }
    Some(extended)
}

/// The parts that Terragrunt units add to a module.
struct UnitAdditions {
    /// The configuration files that the units generate, or copy from their own directories.
    added: Vec<ModuleFile>,
    /// The files that would be copied too, but that a build still has to create, such as from `main.tf.j2`.
    gaps: Vec<ModuleGap>,
}

impl UnitAdditions {
    fn of(module: &Module, deployments: &[Arc<Deployment>], files: Files<'_>) -> Self {
        let mut added = Vec::new();
        let mut gaps = Vec::new();
        // Several units can generate the same file, or lack the same one.
        let mut seen_texts = HashSet::default();
        let mut seen_gaps = HashSet::default();

        for deployment in deployments {
            for generated in &deployment.generated {
                if seen_texts.insert(&generated.text) {
                    added.push(ModuleFile::generated(generated, files));
                }
            }

            if deployment.directory != module.directory {
                let copied = files.get::<Module>(&deployment.directory);
                added.extend(copied.files.iter().map(ModuleFile::copied));
                for gap in copied.missing_files() {
                    if seen_gaps.insert(gap.reason.clone()) {
                        gaps.push(gap.clone());
                    }
                }
            }
        }

        added.retain(|file| file.role.is_configuration());
        Self { added, gaps }
    }
}
