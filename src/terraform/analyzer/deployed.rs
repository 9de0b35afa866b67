//! A module with the files that Terragrunt adds to it.

use crate::db::Files;
use crate::terraform::deployment::{UNKNOWN_NAME, orchestrator};
use crate::terraform::model::{Gap, Module, ModuleFile};
use foldhash::HashSet;
use std::collections::BTreeSet;

/// Returns a module with the files of all units that run it, or `None` if Terragrunt does not affect
/// it. Searches the repository.
pub(crate) fn with_added_files(module: &Module, files: Files<'_>) -> Option<Module> {
    let directory = &module.directory;
    let deployments = orchestrator(files).deployments_of(directory, files);
    let beside = orchestrator(files).deployment_in(directory, files);
    // The files next to a configuration are copied into the module of its source.
    let is_copied = !beside.configs.is_empty() && beside.modules != [directory.as_path()];
    if !is_copied && deployments.is_empty() {
        return None;
    }
    let mut added = Vec::new();
    let mut gaps: Vec<Gap> = Vec::new();
    let mut reasons =
        BTreeSet::from_iter(is_copied.then_some("Terragrunt copies its files into another module"));
    let mut seen_texts = HashSet::default();
    let mut seen_gaps = HashSet::default();
    for deployment in &deployments {
        if deployment.is_partial {
            reasons.insert("a Terragrunt unit may add files that are not known");
        }
        let generated =
            deployment.generated.iter().filter(|generated| seen_texts.insert(&generated.text));
        added.extend(generated.map(|generated| ModuleFile::generated(generated, files)));
        if deployment.directory != *directory {
            let copied = files.get::<Module>(&deployment.directory);
            added.extend(copied.files.iter().map(ModuleFile::copied));
            gaps.extend(
                copied
                    .missing_files()
                    .iter()
                    .filter(|gap| seen_gaps.insert(gap.reason.clone()))
                    .cloned(),
            );
        }
    }
    added.retain(|file| file.role.is_configuration());
    let mut definitions = added.iter().flat_map(|file| &file.definitions);
    if definitions.any(|definition| definition.symbol.address.contains(UNKNOWN_NAME)) {
        reasons.insert("a Terragrunt unit generates names that are not known");
    }
    let mut whole = module.with_files(module.files.iter().cloned().chain(added).collect());
    whole.is_deployed = deployments.iter().any(|deployment| deployment.modules.contains(directory));
    for gap in gaps.into_iter().chain(reasons.into_iter().map(Gap::unknown)) {
        whole.add_gap(gap);
    }
    Some(whole)
}
