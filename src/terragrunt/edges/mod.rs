//! The [`UnitEdge`]s of a configuration: the files and directories that its check depends on.

mod plan;

pub(crate) use plan::unit_plan_edges;

use super::arguments::value_sources;
use super::checks::UnitDependencies;
use super::components::CopiedConfigs;
use super::evaluation::UnitEvaluator;
use super::reads::UnitReads;
use super::{TerragruntUnit, VALUES_FILE};
use crate::analysis::{EdgeReason, UnitEdge};
use crate::db::{Files, parent};
use std::path::{Path, PathBuf};

/// Returns the edges that the check of the configuration at `path` needs.
pub(super) fn config_edges(path: &Path, files: Files<'_>) -> Vec<UnitEdge> {
    let reads = files.get::<UnitReads>(parent(path));
    let unit = files.get::<TerragruntUnit>(parent(path));

    let included_files = reads
        .resolved
        .iter()
        .map(|read| &read.file)
        .chain(&reads.read_by_generated_units)
        .chain(&unit.configs)
        .chain(&reads.generated_configs);

    let mut edges = UnitEdge::all(EdgeReason::Includes, included_files);
    edges.extend(UnitEdge::all(EdgeReason::Uses, used_paths(path, &unit, files)));
    edges.extend(UnitEdge::all(EdgeReason::Runs, &unit.modules));
    edges
}

/// Returns the files and directories against which the configuration at `path` is checked.
fn used_paths(path: &Path, unit: &TerragruntUnit, files: Files<'_>) -> Vec<PathBuf> {
    let mut paths = vec![unit.directory.join(VALUES_FILE)];

    if let Some(sources) = value_sources(unit, &UnitEvaluator::new(files)) {
        paths.extend(sources.iter().filter_map(|source| source.path()).map(Path::to_owned));
    }

    // A stack depends on the configurations that it copies.
    paths.extend(CopiedConfigs::find(path, files).local_paths);

    // The outputs of a dependency come from its module, so the check also depends on its files.
    for dependency in &files.get::<UnitDependencies>(&unit.directory).targets {
        paths.extend(paths_of_unit(&files.get(&dependency.directory), files));
    }
    paths.extend(paths_of_unit(unit, files));
    paths
}

fn paths_of_unit(unit: &TerragruntUnit, files: Files<'_>) -> Vec<PathBuf> {
    let own_paths = unit.configs.iter().chain(&unit.modules).chain(&unit.templates).cloned();
    let mapped_module = unit.locate_module(files).ok().filter(|module| module.is_mapped);
    own_paths.chain(mapped_module.map(|module| module.directory)).collect()
}
