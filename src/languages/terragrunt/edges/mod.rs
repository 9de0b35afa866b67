//! The [`UnitEdge`]s of a configuration: the files and directories that its check depends on.

mod plan;

pub(crate) use plan::unit_plan_edges;

use super::arguments::value_sources;
use super::model::evaluation::{UNKNOWN, UnitEvaluator};
use super::model::reads::UnitReads;
use super::model::stacks::{StackExpansion, StackIndex};
use super::model::unit::{SourcePath, UnitDependencies, UnitPlace, templates_of};
use super::{STACK_FILE, TerragruntUnit, VALUES_FILE};
use crate::db::{Files, parent};
use crate::languages::interface::{EdgeReason, UnitEdge};
use crate::source::absolute;
use crate::source::file_types::UNIT_FILE;
use indexmap::IndexSet;
use std::iter::once;
use std::path::{Path, PathBuf};

/// Returns the edges that the check of the configuration at `path` needs.
pub(super) fn config_edges(path: &Path, files: Files<'_>) -> Vec<UnitEdge> {
    let stacks = StackIndex::around(path, files);
    let instances = stacks.instances_of(path).iter().chain(stacks.generated_by(path));
    let directories = once(parent(path)).chain(instances.map(|instance| &*instance.directory));

    let mut edges: IndexSet<UnitEdge> =
        directories.flat_map(|directory| edges_in(directory, files)).collect();
    if path.ends_with(STACK_FILE) {
        edges.extend(UnitEdge::all(EdgeReason::Uses, missing_configs(&files.get(parent(path)))));
    }
    edges.into_iter().collect()
}

/// Returns the configurations that the local sources of a `stack` should have, but lack. A change may have removed them.
fn missing_configs(stack: &StackExpansion) -> Vec<PathBuf> {
    let mut paths = Vec::new();
    for block in stack.unexpanded.iter().filter(|block| block.config.is_none()) {
        for source in block.sources.iter().filter(|source| !source.contains(UNKNOWN)) {
            if let Some(SourcePath::Local(source)) = SourcePath::parse(source) {
                let directory = absolute(parent(&block.stack_file), source.as_ref());
                paths.extend([UNIT_FILE, STACK_FILE].map(|name| directory.join(name)));
            }
        }
    }
    paths
}

/// Returns the edges of the unit or the stack that runs in a directory.
fn edges_in(directory: &Path, files: Files<'_>) -> Vec<UnitEdge> {
    let reads = files.get::<UnitReads>(directory);
    let unit = files.get::<TerragruntUnit>(directory);

    let included_files = reads
        .resolved
        .iter()
        .map(|read| &read.file)
        .chain(&reads.read_by_generated_units)
        .chain(&unit.configs)
        .chain(&reads.generated_configs);

    let mut edges = UnitEdge::all(EdgeReason::Includes, included_files);
    edges.extend(UnitEdge::all(EdgeReason::Uses, used_paths(&unit, files)));
    edges.extend(UnitEdge::all(EdgeReason::Runs, &unit.modules));
    edges.extend(UnitEdge::all(EdgeReason::Runs, &unit.modules_in_other_case));
    edges
}

/// Returns the files and directories against which a unit or a stack is checked.
fn used_paths(unit: &TerragruntUnit, files: Files<'_>) -> Vec<PathBuf> {
    let mut paths = values_files(unit);

    if let Some(sources) = value_sources(unit, &UnitEvaluator::new(files)) {
        paths.extend(sources.iter().filter_map(|source| source.path()).map(Path::to_owned));
    }

    // A stack and the configurations that it copies depend on each other, and on the files that their values come from.
    paths.extend(unit.stack_file.clone());
    for instance in unit.instance.iter().flat_map(|instance| instance.chain()) {
        let stack_directory =
            instance.parent.as_ref().map_or(parent(&instance.stack_file), |stack| &stack.directory);
        paths.extend(
            files.get::<UnitReads>(stack_directory).resolved.iter().map(|read| read.file.clone()),
        );
    }

    // The outputs of a dependency come from its module, so the check also depends on its files.
    for target in files.get::<UnitDependencies>(&unit.directory).targets() {
        paths.extend(paths_of_unit(&files.get(target), files));
    }
    paths.extend(paths_of_unit(unit, files));
    paths
}

/// Returns the places at which a file can give `values` to a unit or a stack, whether or not a file is there.
fn values_files(unit: &TerragruntUnit) -> Vec<PathBuf> {
    let mut paths = vec![unit.directory.join(VALUES_FILE)];

    // An instance finds the file at its destination or in its source. It may also come with the copy of a stack around
    // the instance, whose own values can be handed on.
    let instances = || UnitPlace::of(unit).copies();
    for instance in instances() {
        let at_destination = instance.directory.join(VALUES_FILE);
        paths.extend(instances().filter_map(|copy| copy.original_of(&at_destination)));
        paths.push(at_destination);
    }
    paths
}

fn paths_of_unit(unit: &TerragruntUnit, files: Files<'_>) -> Vec<PathBuf> {
    let own_paths = unit
        .configs
        .iter()
        .chain(&unit.modules)
        .chain(unit.stack_files())
        .cloned()
        .chain(templates_of(unit, files));
    let mapped_module = unit.locate_module(files).ok().filter(|module| module.is_mapped);
    own_paths.chain(mapped_module.map(|module| module.directory)).collect()
}
