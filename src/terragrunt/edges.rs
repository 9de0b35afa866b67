//! The [`UnitEdge`]s of configurations, units and stacks.

use super::arguments::value_sources;
use super::checks::UnitDependencies;
use super::components::{StackComponent, copied_configurations};
use super::evaluation::{UNKNOWN, UnitConfig, UnitEvaluator};
use super::reads::{UnitReads, config_at};
use super::stacks::nearest_root_config;
use super::unit::{SourcePath, config_in, evaluate_source};
use super::{STACK_FILE, TerragruntUnit, VALUES_FILE};
use crate::analysis::{EdgeReason, UnitEdge};
use crate::db::{Files, ParsedFile, parent};
use crate::path::absolute;
use crate::syntax::document::Node;
use crate::terraform::edges::{generated_file_edges, source_edges};
use indexmap::IndexSet;
use std::path::{Path, PathBuf};

/// Maximum number of configurations that are evaluated for one root. Stacks can contain each other.
const MAX_CONFIGS: usize = 4096;

/// Returns the edges that the check of the configuration at `path` needs.
pub(super) fn of_config(path: &Path, files: Files<'_>) -> Vec<UnitEdge> {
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
    paths.extend(copied_configurations(path, files).into_iter().flatten());

    // The outputs of a dependency come from its module, so the files of the dependency count like the
    // unit's own.
    for dependency in &files.get::<UnitDependencies>(&unit.directory).targets {
        paths.extend(paths_of_unit(&files.get(&dependency.directory)).cloned());
    }
    paths.extend(paths_of_unit(unit).cloned());
    paths
}

fn paths_of_unit(unit: &TerragruntUnit) -> impl Iterator<Item = &PathBuf> {
    unit.configs.iter().chain(&unit.modules).chain(&unit.templates)
}

/// Returns the edges of the plan of the unit or the stack in a directory.
pub(crate) fn of_plan(directory: &Path, files: Files<'_>) -> Vec<UnitEdge> {
    let mut collector = PlanEdgeCollector { edges: Vec::new(), configs: IndexSet::new(), files };
    collector.add_unit(directory, directory);

    let mut position = 0;
    while let Some(config) = collector.configs.get_index(position).cloned() {
        collector.edges.push(UnitEdge::new(EdgeReason::Reads, &config.file));
        if position < MAX_CONFIGS {
            collector.visit(&config);
        }
        position += 1;
    }
    collector.edges
}

/// The search through all configurations of a root.
struct PlanEdgeCollector<'a> {
    edges: Vec<UnitEdge>,
    /// The configurations that are found so far. A visit can add more of them.
    configs: IndexSet<PlanConfig>,
    files: Files<'a>,
}

/// A configuration that a plan evaluates.
#[derive(Clone, PartialEq, Eq, Hash)]
struct PlanConfig {
    file: PathBuf,
    /// The directory in which it is evaluated.
    unit: PathBuf,
    role: ConfigRole,
}

/// What a plan does with a configuration.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum ConfigRole {
    /// It is run, so its `source` applies.
    Run,
    /// Only its values are read.
    Read,
}

impl PlanEdgeCollector<'_> {
    /// Adds the unit or the stack in `directory`, which is run in `run_in`. A stack copies it there.
    fn add_unit(&mut self, directory: &Path, run_in: &Path) {
        let unit = self.files.get::<TerragruntUnit>(directory);
        self.edges.extend(UnitEdge::all(EdgeReason::Runs, &unit.modules));
        self.edges.extend(generated_file_edges(&unit, self.files));

        let unit_file = config_in(directory, self.files);
        let stack_file = self.files.file(directory, STACK_FILE);
        for file in unit_file.into_iter().chain(stack_file) {
            self.configs.insert(PlanConfig {
                file,
                unit: run_in.to_owned(),
                role: ConfigRole::Run,
            });
        }
    }

    /// Adds the paths in the expressions of a configuration, and the sources that it runs.
    fn visit(&mut self, PlanConfig { file, unit, role }: &PlanConfig) {
        let parsed = self.files.get::<ParsedFile>(file);
        let Some(document) = parsed.document() else { return };
        let evaluator = UnitEvaluator::new(self.files);
        let config = evaluator.config(file, unit);

        for item in document.top_level().iter() {
            for edge in config.paths_in(item) {
                if edge.reason == EdgeReason::Reads {
                    self.add_read_configs(&edge.to.to_string_lossy(), item, config, *role);
                }
                self.add_path(edge, config);
            }
        }

        if *role == ConfigRole::Run {
            for block in document.top_level().blocks("terraform", 0) {
                self.edges.extend(unit_source_edges(block, config));
            }
            for component in StackComponent::all(file, document) {
                self.add_component(component, config);
            }
        }
    }

    /// Adds the configurations that a top-level `item` may read at `path`. `role` is that of `config`.
    fn add_read_configs(
        &mut self,
        path: &str,
        item: Node<'_>,
        config: UnitConfig<'_>,
        role: ConfigRole,
    ) {
        if path.ends_with(UNKNOWN) {
            self.add_search(config.unit);
        }

        for start in [config.unit, parent(config.file)] {
            for file in configs_at(start, path, self.files) {
                let target = if item.is("include") {
                    PlanConfig { file, unit: config.unit.to_owned(), role }
                } else {
                    // A file that is read is evaluated in its own directory.
                    PlanConfig { unit: parent(&file).to_owned(), file, role: ConfigRole::Read }
                };
                self.configs.insert(target);
            }
        }
    }

    /// Adds the edge for a path as it is written. A relative path can start at the unit or at the file.
    fn add_path(&mut self, edge: UnitEdge, config: UnitConfig<'_>) {
        if edge.reason != EdgeReason::Names && !edge.to.to_string_lossy().starts_with(UNKNOWN) {
            for start in [config.unit, parent(config.file)] {
                self.edges.push(UnitEdge { to: absolute(start, &edge.to), ..edge });
            }
        }
        self.edges.push(edge);
    }

    /// Adds the unit or the stack that a block of the stack `config` generates.
    fn add_component(&mut self, component: StackComponent<'_>, config: UnitConfig<'_>) {
        let UnitConfig { files, file, unit, .. } = config;

        // The stack itself may be run in a copy.
        let destination = component.destination(files);
        let copy = unit.join(destination.strip_prefix(parent(file)).unwrap_or(&destination));

        for source in unit_source_edges(component.block, config) {
            self.add_unit(&source.to, &copy);

            let copied_file = source.to.join(component.file_name());
            self.edges.push(UnitEdge { to: copied_file, reason: EdgeReason::Reads, ..source });
            self.edges.push(source);
        }

        // The code of a remote source is not known.
        if component.configuration(files).is_none() {
            if let Some(file) = nearest_root_config(unit, files) {
                self.configs.insert(PlanConfig { file, unit: copy, role: ConfigRole::Run });
            }
            self.add_search(unit);
        }
    }

    /// Records that unknown code may read the files above a unit, as `find_in_parent_folders` does.
    fn add_search(&mut self, unit: &Path) {
        self.edges.extend(UnitEdge::all(EdgeReason::Searches, self.files.ancestors(unit)));
    }
}

/// Returns the configurations that a path may name. It can have unknown parts, as in `../${stage}/env.hcl`.
fn configs_at(start: &Path, path: &str, files: Files<'_>) -> Vec<PathBuf> {
    let mut configs = Vec::from_iter(config_at(start, path, files));

    if path.contains(UNKNOWN) && !path.ends_with(UNKNOWN) {
        let pattern = UnitEdge::new(EdgeReason::Reads, absolute(start, path.as_ref()));
        for entry in files.tree(start).files() {
            if pattern.fits(&entry.path) {
                configs.push(entry.path.clone());
            }
        }
    }

    configs.retain(|file| file.to_string_lossy().contains(".hcl"));
    configs
}

/// Returns the edges to the directories that the `source` in a block may name.
fn unit_source_edges(block: Node<'_>, config: UnitConfig<'_>) -> Vec<UnitEdge> {
    let UnitConfig { files, file, unit, .. } = config;
    let Some(attribute) = block.attribute("source") else { return Vec::new() };

    let mut edges = Vec::new();
    for source in evaluate_source(attribute, config) {
        let Some(SourcePath { is_remote, path }) = SourcePath::parse(&source) else { continue };

        if is_remote {
            // It may be a copy of this repository.
            let in_repository =
                source_edges(EdgeReason::Runs, &files.repository(unit), path, files);
            edges.extend(in_repository.into_iter().map(UnitEdge::possible));
        } else {
            // In a copy that does not exist yet, a relative source starts at the original.
            let original = if files.directory(unit, "").is_some() { unit } else { parent(file) };
            for start in [unit, original] {
                edges.extend(source_edges(EdgeReason::Runs, start, path, files));
            }
        }
    }
    edges
}
