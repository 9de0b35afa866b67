//! The [`UnitEdge`]s of a module: to the modules that it calls, to its inputs, and to the files that it reads.
//!
//! An edge says that a change of its target can affect the module. A path can be known in part: it then has a
//! *gap*, a control character, in place of each unknown part.

use super::deployment::{Deployment, orchestrator};
use super::environments::declared::{DeclaredEnvironments, find_file_users};
use super::environments::guess::files_of_module_above;
use super::environments::owner::owning_module;
use super::environments::test_run::helper_sources;
use super::model::copies::has_source_map;
use super::model::{
    LocalCalls, Module, ModuleFile, UNKNOWN_NAME, has_finite_calls, module_paths,
    originals_of_missing_files,
};
use super::purpose::is_deployed_in_place;
use super::reads::{add_code, add_inputs};
use super::typing::ModuleInterface;
use crate::db::{Derived, EntryKind, Files};
use crate::languages::interface::{EdgeReason, Reads, UnitEdge};
use crate::semantic::types::is_gap;
use crate::semantic::types::partial::UNKNOWN_TEXT;
use crate::source::file_types::Role;
use crate::source::path::absolute;
use foldhash::HashSet;
use indexmap::IndexSet;
use std::path::Path;

/// Returns the edges that the check of the Terraform files in a directory needs.
pub(super) fn module_edges(directory: &Path, files: Files<'_>) -> Vec<UnitEdge> {
    let mut edges = call_edges(directory, files);

    if has_source_map(directory, files) {
        let mapped_directories = files.get::<Module>(directory).mapped_directories(files);
        edges.extend(UnitEdge::all(EdgeReason::Uses, mapped_directories));
    }

    // A directory with only tests or variable files belongs to a module elsewhere.
    let paths = module_paths(directory, files);
    let has_configuration = paths.iter().any(|path| Role::of_file(path).is_configuration());
    if !has_configuration {
        let owner = paths.first().and_then(|path| owning_module(path, files));
        edges.extend(UnitEdge::all(EdgeReason::Runs, owner));
    }

    for variable_file in paths.iter().filter(|path| Role::of_file(path) == Role::Values) {
        edges.extend(UnitEdge::all(EdgeReason::Uses, find_file_users(variable_file, files).iter()));
    }

    // A `Calls` edge would make a test's helper a child module.
    for test in paths.iter().filter(|path| Role::of_file(path) == Role::Test) {
        for source in helper_sources(&files.get(test)) {
            edges.extend(source_edges(EdgeReason::Uses, directory, &source, files));
        }
    }

    // The units of a module mostly include the same files.
    let mut unit_edges = IndexSet::new();
    for unit in orchestrator(files).deployments_of(directory, files) {
        let templates = orchestrator(files).templates_of(&unit, files);
        let unit_paths = unit.configs.iter().chain(&templates).chain(unit.stack_files());
        unit_edges.extend(UnitEdge::all(EdgeReason::Uses, unit_paths));
        unit_edges.insert(UnitEdge::new(EdgeReason::Uses, unit.home()));
    }
    edges.extend(unit_edges);
    edges
}

/// Returns the edges to the modules of the repository that a module calls, including modules that no longer exist.
pub(crate) fn call_edges(directory: &Path, files: Files<'_>) -> Vec<UnitEdge> {
    let calls = files.get::<LocalCalls>(directory);

    let mut edges = UnitEdge::all(EdgeReason::Calls, calls.directories.iter());
    if !calls.unresolved_sources.is_empty() {
        edges.extend_from_slice(&files.get::<UnresolvedCallEdges>(directory).0);
    }
    edges
}

/// The edges of the calls in a module whose sources are not plain directories. Their targets have to be searched, and
/// each caller of a shared module asks for them.
struct UnresolvedCallEdges(Vec<UnitEdge>);

impl Derived for UnresolvedCallEdges {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let mut edges = Vec::new();
        for source in &files.get::<LocalCalls>(directory).unresolved_sources {
            edges.extend(source_edges(EdgeReason::Calls, directory, source, files));
        }
        Self(edges)
    }
}

/// Returns the edges to the directories that the source `path` may name, relative to `start`. The path can have
/// gaps for its unknown parts.
pub(crate) fn source_edges(
    reason: EdgeReason,
    start: &Path,
    path: &str,
    files: Files<'_>,
) -> Vec<UnitEdge> {
    if path.contains(is_gap) {
        return edges_to_matching_directories(reason, start, path, files);
    }

    let target = absolute(start, path.as_ref());
    match files.locate(start, &target) {
        // A change can replace a symlink, or edit its target.
        Some((real_path, EntryKind::Directory)) => UnitEdge::all(reason, [real_path, target]),
        Some(_) => Vec::new(),
        // The change may have removed the directory. One in another letter case works on some systems.
        None => {
            UnitEdge::all(reason, files.in_other_case(start, &target).into_iter().chain([target]))
        }
    }
}

/// Returns the edges to the directories that fit a source with gaps, such as `../modules/${local.name}`.
fn edges_to_matching_directories(
    reason: EdgeReason,
    start: &Path,
    path: &str,
    files: Files<'_>,
) -> Vec<UnitEdge> {
    // A path that starts with a gap, such as `${local.root}/../modules`, can start in any directory.
    let pattern = if path.starts_with(is_gap) {
        path.replace("/..", "").replace("//", "/").into()
    } else {
        absolute(start, path.as_ref())
    };
    let pattern_edge = UnitEdge::new(reason, pattern);

    // A source that is completely unknown fits every directory, but it probably does not name a root module.
    let has_known_part = path.contains(char::is_alphanumeric);

    let mut edges = Vec::new();
    for (directory, _) in &files.tree(start).directories {
        if pattern_edge.fits(directory)
            && (has_known_part || !is_deployed_in_place(directory, files))
        {
            edges.push(UnitEdge::new(reason, directory).possible());
        }
    }
    edges
}

/// Returns the edges to the child modules that get an output of one of the `sources` as an argument. `edges` are the
/// edges of the module in `directory`.
///
/// In this example, `./app` receives an output of the module that `module.db` calls:
///
/// ```hcl
/// module "app" {
///   source = "./app"
///   host   = module.db.host
/// }
/// ```
pub(crate) fn receivers_of_outputs(
    directory: &Path,
    edges: &[UnitEdge],
    sources: &HashSet<&Path>,
    files: Files<'_>,
) -> Vec<UnitEdge> {
    let calls_source =
        |edge: &UnitEdge| edge.reason == EdgeReason::Calls && sources.contains(&*edge.to);
    if !edges.iter().any(calls_source) {
        return Vec::new();
    }

    // The interface of a module cannot be computed if modules may call each other in a cycle.
    if !has_finite_calls(directory, files) {
        return Vec::new();
    }
    UnitEdge::all(
        EdgeReason::Calls,
        ModuleInterface::of(directory, files).receivers_of_outputs(sources),
    )
}

/// Returns the edges from a root to its own files and its inputs, and the paths that the inputs name.
pub(crate) fn root_input_edges(directory: &Path, files: Files<'_>) -> Vec<UnitEdge> {
    let module = files.get::<Module>(directory);
    let mut reads = Reads::new(directory);
    let mut loaded_files = add_inputs(&module, &mut reads, files);

    let mut edges = vec![UnitEdge::new(EdgeReason::Runs, directory)];
    edges.extend(reads.edges());
    if DeclaredEnvironments::of(&module, files).is_none() {
        let in_parent_module =
            UnitEdge::all(EdgeReason::Reads, files_of_module_above(&module, files));
        edges.extend(in_parent_module.into_iter().map(UnitEdge::possible));
    }

    // A configuration that `rf-lint.toml` extends can declare the environments.
    loaded_files.extend(files.config_in(directory).inputs.iter().cloned());
    edges.extend(UnitEdge::all(EdgeReason::Loads, loaded_files));
    edges
}

/// Returns the calls and the paths in the files that a Terragrunt unit generates, or copies into its module.
pub(crate) fn generated_file_edges(unit: &Deployment, files: Files<'_>) -> Vec<UnitEdge> {
    let directory = unit.modules.first().unwrap_or(&unit.directory);
    let generated_files =
        unit.generated(files).into_iter().map(|file| ModuleFile::generated(&file, files));
    let copied_files = files.get::<Module>(unit.home()).files.clone();
    let module =
        Module::new(directory.clone(), generated_files.chain(copied_files).collect(), Vec::new());

    let mut edges = path_edges(&module, files);
    for source in module.call_blocks().filter_map(|block| block.call.source.as_ref()) {
        let path = source.text.replace(UNKNOWN_NAME, UNKNOWN_TEXT);
        edges.extend(source_edges(EdgeReason::Calls, directory, &path, files));
    }
    edges
}

/// The paths in the expressions of a module, and the files that a script copies into it.
pub(crate) struct ModulePaths(pub(crate) Vec<UnitEdge>);

impl Derived for ModulePaths {
    fn is_temporary(&self) -> bool {
        true
    }

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let mut edges = path_edges(&files.get(directory), files);
        edges
            .extend(UnitEdge::all(EdgeReason::Reads, originals_of_missing_files(directory, files)));
        Self(edges)
    }
}

/// Returns the edges to the paths that the expressions of a module name, as in `file("init.sh")`.
fn path_edges(module: &Module, files: Files<'_>) -> Vec<UnitEdge> {
    let mut reads = Reads::new(&module.directory);
    add_code(module, &mut reads, files);
    reads.edges()
}
