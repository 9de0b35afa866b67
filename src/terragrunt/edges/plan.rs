//! The [`UnitEdge`]s of a plan: all that Terragrunt may read or run for a unit or a stack.

use crate::analysis::{EdgeReason, UnitEdge};
use crate::db::{Files, ParsedFile, parent};
use crate::path::absolute;
use crate::syntax::document::Node;
use crate::terraform::edges::{generated_file_edges, source_edges};
use crate::terragrunt::components::StackComponent;
use crate::terragrunt::evaluation::{UNKNOWN, UnitConfig, UnitEvaluator};
use crate::terragrunt::reads::resolve_config_path;
use crate::terragrunt::stacks::nearest_root_config;
use crate::terragrunt::unit::{SourcePath, evaluate_source, find_unit_file};
use crate::terragrunt::{STACK_FILE, TerragruntUnit};
use indexmap::IndexSet;
use std::path::{Path, PathBuf};

/// Maximum number of configurations that are evaluated for one plan. Stacks can contain each other.
const MAX_CONFIGS: usize = 4096;

/// Returns the edges of the plan of the unit or the stack in a directory.
pub(crate) fn unit_plan_edges(directory: &Path, files: Files<'_>) -> Vec<UnitEdge> {
    let mut collector = PlanEdgeCollector { edges: Vec::new(), configs: IndexSet::new(), files };
    collector.add_unit(directory, directory);

    // The set grows during the loop, so it cannot be iterated.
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

/// Collects the edges of all configurations that one plan evaluates.
struct PlanEdgeCollector<'a> {
    edges: Vec<UnitEdge>,
    /// The configurations that are found so far. A visit can add more configurations.
    configs: IndexSet<PlanConfig>,
    files: Files<'a>,
}

/// A configuration that a plan evaluates.
#[derive(Clone, PartialEq, Eq, Hash)]
struct PlanConfig {
    file: PathBuf,
    /// The directory in which it is evaluated.
    unit_directory: PathBuf,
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
    /// Adds the unit or the stack in `directory`. It runs in `run_directory`, which is a different
    /// directory if a stack copies it.
    fn add_unit(&mut self, directory: &Path, run_directory: &Path) {
        let unit = self.files.get::<TerragruntUnit>(directory);
        self.edges.extend(UnitEdge::all(EdgeReason::Runs, &unit.modules));
        self.edges.extend(generated_file_edges(&unit, self.files));

        let unit_file = find_unit_file(directory, self.files);
        let stack_file = self.files.file(directory, STACK_FILE);
        for file in unit_file.into_iter().chain(stack_file) {
            self.configs.insert(PlanConfig {
                file,
                unit_directory: run_directory.to_owned(),
                role: ConfigRole::Run,
            });
        }
    }

    /// Adds the paths in the expressions of a configuration, and the sources that it runs.
    fn visit(&mut self, PlanConfig { file, unit_directory, role }: &PlanConfig) {
        let parsed = self.files.get::<ParsedFile>(file);
        let Some(document) = parsed.document() else { return };
        let evaluator = UnitEvaluator::new(self.files);
        let config = evaluator.config(file, unit_directory);

        for item in document.top_level().iter() {
            for edge in config.path_edges(item) {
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

    /// Adds the configurations that a top-level `item` may read at `path`.
    ///
    /// `role` is the role of `config`, which an included file inherits.
    fn add_read_configs(
        &mut self,
        path: &str,
        item: Node<'_>,
        config: UnitConfig<'_>,
        role: ConfigRole,
    ) {
        // If the name of the file is unknown, it may be the result of a search.
        if path.ends_with(UNKNOWN) {
            self.add_upward_search(config.unit_directory);
        }

        for start in [config.unit_directory, parent(config.file)] {
            for file in matching_configs(start, path, self.files) {
                let target = if item.is("include") {
                    PlanConfig { file, unit_directory: config.unit_directory.to_owned(), role }
                } else {
                    // A file that is read is evaluated in its own directory.
                    PlanConfig {
                        unit_directory: parent(&file).to_owned(),
                        file,
                        role: ConfigRole::Read,
                    }
                };
                self.configs.insert(target);
            }
        }
    }

    /// Adds the edge for a path as it is written. A relative path can start at the unit or at the file.
    fn add_path(&mut self, edge: UnitEdge, config: UnitConfig<'_>) {
        if edge.reason != EdgeReason::Names && !edge.to.to_string_lossy().starts_with(UNKNOWN) {
            for start in [config.unit_directory, parent(config.file)] {
                self.edges.push(UnitEdge { to: absolute(start, &edge.to), ..edge });
            }
        }
        self.edges.push(edge);
    }

    /// Adds the unit or the stack that a block of the stack `config` generates.
    fn add_component(&mut self, component: StackComponent<'_>, config: UnitConfig<'_>) {
        let UnitConfig { files, file, unit_directory, .. } = config;

        // The stack itself may be run in a copy.
        let destination = component.destination(files);
        let copy_directory =
            unit_directory.join(destination.strip_prefix(parent(file)).unwrap_or(&destination));

        for source in unit_source_edges(component.block, config) {
            self.add_unit(&source.to, &copy_directory);

            let copied_file = source.to.join(component.file_name());
            self.edges.push(UnitEdge { to: copied_file, reason: EdgeReason::Reads, ..source });
            self.edges.push(source);
        }

        // The code of a remote source is not known. It is assumed to include the nearest `root.hcl`, and to
        // search for other files.
        if component.configuration(files).is_none() {
            if let Some(file) = nearest_root_config(unit_directory, files) {
                self.configs.insert(PlanConfig {
                    file,
                    unit_directory: copy_directory,
                    role: ConfigRole::Run,
                });
            }
            self.add_upward_search(unit_directory);
        }
    }

    /// Records that unknown code may read the files above a unit, as `find_in_parent_folders` does.
    fn add_upward_search(&mut self, unit_directory: &Path) {
        let directories = self.files.ancestors(unit_directory);
        self.edges.extend(UnitEdge::all(EdgeReason::Searches, directories));
    }
}

/// Returns the configurations that a path may name. It can have unknown parts, as in `../${stage}/env.hcl`.
fn matching_configs(start: &Path, path: &str, files: Files<'_>) -> Vec<PathBuf> {
    let mut configs = Vec::from_iter(resolve_config_path(start, path, files));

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
    let UnitConfig { files, file, unit_directory, .. } = config;
    let Some(attribute) = block.attribute("source") else { return Vec::new() };

    let mut edges = Vec::new();
    for source in evaluate_source(attribute, config) {
        match SourcePath::parse(&source) {
            Some(SourcePath::Remote(path)) => {
                // The remote repository may be a copy of this repository.
                let repository_edges =
                    source_edges(EdgeReason::Runs, &files.repository(unit_directory), path, files);
                edges.extend(repository_edges.into_iter().map(UnitEdge::possible));
            }
            Some(SourcePath::Local(path)) => {
                // In a copy that does not exist yet, a relative source starts at the original.
                let unit_exists = files.directory(unit_directory, "").is_some();
                let original_directory = if unit_exists { unit_directory } else { parent(file) };
                for start in [unit_directory, original_directory] {
                    edges.extend(source_edges(EdgeReason::Runs, start, path, files));
                }
            }
            None => {}
        }
    }
    edges
}
