//! The [`UnitEdge`]s of a plan: all that Terragrunt may read or run for a unit or a stack.

use crate::db::{Files, ParsedFile, parent};
use crate::languages::interface::{EdgeReason, Reads, UnitEdge};
use crate::languages::terraform::edges::{generated_file_edges, source_edges};
use crate::languages::terragrunt::model::evaluation::{UNKNOWN, UnitConfig, UnitEvaluator};
use crate::languages::terragrunt::model::stacks::{
    MAX_INSTANCES, StackExpansion, instance_at, nearest_root_config,
};
use crate::languages::terragrunt::model::unit::{SourcePath, UnitPlace, evaluate_source};
use crate::languages::terragrunt::{STACK_FILE, TerragruntUnit};
use crate::source::file_types::UNIT_FILE;
use crate::source::path::absolute;
use crate::syntax::document::Node;
use foldhash::HashSet;
use indexmap::IndexSet;
use std::path::{Path, PathBuf};

/// Maximum number of configurations that are evaluated for one plan.
const MAX_CONFIGS: usize = 8 * MAX_INSTANCES;

/// Returns the edges of the plan of the unit or the stack in a directory.
pub(crate) fn unit_plan_edges(directory: &Path, files: Files<'_>) -> Vec<UnitEdge> {
    let mut collector = PlanEdgeCollector {
        edges: Vec::new(),
        configs: IndexSet::new(),
        stacks: HashSet::default(),
        files,
    };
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
    /// The directories of the stacks whose expansions are added. Stacks can contain each other.
    stacks: HashSet<PathBuf>,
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
        self.edges.extend(UnitEdge::all(EdgeReason::Runs, &unit.modules_in_other_case));
        self.edges.extend(generated_file_edges(&unit, self.files));

        for file in unit.configs.first().into_iter().chain(&unit.stack_file) {
            self.configs.insert(PlanConfig {
                file: file.clone(),
                unit_directory: run_directory.to_owned(),
                role: ConfigRole::Run,
            });
        }

        if unit.stack_file.is_some()
            && unit.instance.is_none()
            && self.stacks.insert(directory.to_owned())
        {
            self.add_stack(directory, run_directory);
        }
    }

    /// Adds the paths in the expressions of a configuration, and the sources that it runs.
    fn visit(&mut self, PlanConfig { file, unit_directory, role }: &PlanConfig) {
        let parsed = self.files.get::<ParsedFile>(file);
        let Some(document) = parsed.document() else { return };
        let evaluator = UnitEvaluator::new(self.files);
        let instance = self
            .files
            .ancestors(unit_directory)
            .find_map(|directory| instance_at(directory, self.files));
        let config = evaluator
            .config(file, UnitPlace { directory: unit_directory, instance: instance.as_deref() });

        for item in document.top_level().iter() {
            let mut reads = Reads::new(unit_directory);
            config.add_reads(item, &mut reads);
            for edge in reads.edges() {
                if edge.reason == EdgeReason::Reads {
                    self.add_read_configs(&edge.to.to_string_lossy(), item, config, *role);
                }
                self.add_path(edge, config);
            }
        }

        if *role == ConfigRole::Run {
            for source in document
                .top_level()
                .blocks("terraform", 0)
                .filter_map(|block| block.attribute("source"))
            {
                // If the place of a copy is only guessed, a relative source may also start at the original.
                let is_guessed =
                    instance.is_none() && self.files.directory(unit_directory, "").is_none();
                let starts =
                    [&**unit_directory, if is_guessed { parent(file) } else { unit_directory }];
                self.edges.extend(unit_source_edges(
                    &evaluate_source(source, config),
                    &starts,
                    self.files,
                ));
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
            self.add_upward_search(config.place.directory);
        }

        for start in [config.place.directory, parent(config.file)] {
            for file in
                matching_configs(UnitPlace { directory: start, ..config.place }, path, self.files)
            {
                let target = if item.is("include") {
                    PlanConfig { file, unit_directory: config.place.directory.to_owned(), role }
                } else {
                    // A file that is read is evaluated in its own directory.
                    PlanConfig {
                        unit_directory: config.place.directory_of(&file),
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
            for start in [config.place.directory, parent(config.file)] {
                let path = absolute(start, &edge.to);
                let originals: Vec<PathBuf> =
                    config.place.copies().filter_map(|copy| copy.original_of(&path)).collect();
                self.edges
                    .extend(originals.into_iter().chain([path]).map(|to| UnitEdge { to, ..edge }));
            }
        }
        self.edges.push(edge);
    }

    /// Adds all that the stack in `directory` generates when it runs in `run_directory`.
    fn add_stack(&mut self, directory: &Path, run_directory: &Path) {
        let files = self.files;
        let stack = files.get::<StackExpansion>(directory);
        let in_run = |generated: &Path| run_directory.join(generated.trim_prefix(directory));

        for instance in stack.instances.values() {
            self.edges.push(UnitEdge::new(EdgeReason::Runs, instance.source()));
            self.add_unit(&instance.directory, &in_run(&instance.directory));
        }

        for block in &stack.unexpanded {
            let copy_directory = in_run(&block.directory);
            let mut sources = unit_source_edges(
                &block.sources,
                &[parent(&block.stack_file), run_directory],
                files,
            );
            sources.extend(UnitEdge::all(EdgeReason::Runs, block.config.as_deref().map(parent)));
            for source in sources {
                self.add_unit(&source.to, &copy_directory);
                for name in [UNIT_FILE, STACK_FILE] {
                    self.edges.push(UnitEdge {
                        to: source.to.join(name),
                        reason: EdgeReason::Reads,
                        ..source
                    });
                }
                self.edges.push(source);
            }

            // The code of a remote source is not known. It is assumed to include the nearest `root.hcl`, and to
            // search for other files.
            if block.config.is_none() {
                if let Some(file) = nearest_root_config(run_directory, files) {
                    self.configs.insert(PlanConfig {
                        file,
                        unit_directory: copy_directory,
                        role: ConfigRole::Run,
                    });
                }
                self.add_upward_search(run_directory);
            }
        }
    }

    /// Records that unknown code may read the files above a unit, as `find_in_parent_folders` does.
    fn add_upward_search(&mut self, unit_directory: &Path) {
        let directories = self.files.ancestors(unit_directory);
        self.edges.extend(UnitEdge::all(EdgeReason::Searches, directories));
    }
}

/// Returns the configurations that a path may name. It can have unknown parts, as in `../${stage}/env.hcl`.
fn matching_configs(place: UnitPlace<'_>, path: &str, files: Files<'_>) -> Vec<PathBuf> {
    let start = place.directory;
    let mut configs = Vec::from_iter(place.config_at(path, files));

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

/// Returns the edges to the directories that some `sources` may name from any of the `starts`.
fn unit_source_edges(sources: &[String], starts: &[&Path; 2], files: Files<'_>) -> Vec<UnitEdge> {
    let mut edges = Vec::new();
    for source in sources {
        match SourcePath::parse(source) {
            Some(SourcePath::Remote(path)) => {
                // The remote repository may be a copy of this repository.
                let repository_edges =
                    source_edges(EdgeReason::Runs, &files.repository(starts[0]), path, files);
                edges.extend(repository_edges.into_iter().map(UnitEdge::possible));
            }
            Some(SourcePath::Local(path)) => {
                for start in starts {
                    edges.extend(source_edges(EdgeReason::Runs, start, path, files));
                }
            }
            None => {}
        }
    }
    edges
}
