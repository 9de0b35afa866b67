//! The [`Edge`]s of configurations, units and stacks.

use super::checks::Dependencies;
use super::components::{Component, copied_configurations};
use super::evaluation::{Config, Evaluator, UNKNOWN};
use super::readers::{Reads, config_at};
use super::settings::value_sources;
use super::unit::{SourcePath, config_in, evaluate_source};
use super::{STACK_FILE, Unit, VALUES_FILE};
use crate::analysis::{Edge, Reason};
use crate::db::{Files, ParsedFile, parent};
use crate::path::absolute;
use crate::syntax::document::{Document, Node};
use crate::terraform::edges::{of_generated, sources};
use indexmap::IndexSet;
use std::path::{Path, PathBuf};

/// Maximum number of configurations that are evaluated for one root. Stacks can contain each other.
const MAX_CONFIGS: usize = 4096;

/// Returns the edges that the check of the configuration at `unit` needs.
pub(super) fn of_config(unit: &Path, files: Files<'_>) -> Vec<Edge> {
    let own_directory = parent(unit);
    let reads = files.get::<Reads>(own_directory);
    let own = files.get::<Unit>(own_directory);

    let read = reads.known.iter().map(|read| &read.file).chain(&reads.read_by_generated_units);
    let included =
        Edge::all(Reason::Includes, read.chain(&own.configs).chain(&reads.generated_configs));

    let mut paths = vec![own_directory.join(VALUES_FILE)];
    let sources = value_sources(&own, &Evaluator::new(files));
    paths.extend(sources.iter().flatten().filter_map(|source| source.path()).map(Path::to_owned));

    // A stack depends on the configurations that it copies.
    paths.extend(copied_configurations(unit, files).into_iter().flatten());

    // The outputs of a dependency come from its module, so the files of the dependency count like the
    // unit's own.
    let dependencies = files.get::<Dependencies>(own_directory);
    let directories = dependencies.all.iter().map(|dependency| &*dependency.directory);
    for directory in directories.chain([own_directory]) {
        let used = files.get::<Unit>(directory);
        paths.extend(used.configs.iter().chain(&used.modules).chain(&used.templates).cloned());
    }

    [included, Edge::all(Reason::Uses, paths), Edge::all(Reason::Runs, &own.modules)].concat()
}

/// Returns the edges of the plan of the unit or the stack in a directory.
pub(crate) fn of_plan(directory: &Path, files: Files<'_>) -> Vec<Edge> {
    let mut walk = Walk::default();
    walk.add_unit(directory, directory, files);

    let mut next = 0;
    while let Some(Visit { file, unit, is_run }) = walk.visits.get_index(next).cloned() {
        walk.edges.push(Edge::new(Reason::Reads, &file));
        if let Some(document) =
            files.get::<ParsedFile>(&file).document().filter(|_| next < MAX_CONFIGS)
        {
            let evaluator = Evaluator::new(files);
            walk.add_paths(document, evaluator.config(&file, &unit), is_run);
            if is_run {
                walk.add_sources(document, evaluator.config(&file, &unit));
            }
        }
        next += 1;
    }
    walk.edges
}

/// The search through all configurations of a root.
#[derive(Default)]
struct Walk {
    edges: Vec<Edge>,
    visits: IndexSet<Visit>,
}

/// A configuration, with the directory in which it is evaluated.
#[derive(Clone, PartialEq, Eq, Hash)]
struct Visit {
    file: PathBuf,
    unit: PathBuf,
    /// Whether its `source` applies. It does not in a file that is only read.
    is_run: bool,
}

impl Walk {
    /// Adds the unit or the stack in `directory`, which is run in `unit`. A stack copies it there.
    fn add_unit(&mut self, directory: &Path, unit: &Path, files: Files<'_>) {
        let found = files.get::<Unit>(directory);
        self.edges.extend(Edge::all(Reason::Runs, &found.modules));
        self.edges.extend(of_generated(&found, files));

        for file in config_in(directory, files).into_iter().chain(files.file(directory, STACK_FILE))
        {
            self.visits.insert(Visit { file, unit: unit.to_owned(), is_run: true });
        }
    }

    /// Adds the paths in the expressions of a configuration, and visits the configurations among them.
    fn add_paths(&mut self, document: Document<'_>, config: Config<'_>, is_run: bool) {
        for item in document.top_level().iter() {
            for edge in config.paths_in(item) {
                let path = edge.to.to_string_lossy();
                if edge.reason == Reason::Reads && path.ends_with(UNKNOWN) {
                    self.add_search(config);
                }

                for start in [config.unit, parent(config.file)] {
                    let targets = if edge.reason == Reason::Reads {
                        configs_at(start, &path, config.files)
                    } else {
                        Vec::new()
                    };
                    for file in targets {
                        // A file that is read is evaluated in its own directory.
                        let unit =
                            if item.is("include") { config.unit } else { parent(&file) }.to_owned();
                        self.visits.insert(Visit {
                            file,
                            unit,
                            is_run: is_run && item.is("include"),
                        });
                    }
                    if edge.reason != Reason::Names && !path.starts_with(UNKNOWN) {
                        self.edges.push(Edge { to: absolute(start, &edge.to), ..edge });
                    }
                }
                self.edges.push(edge);
            }
        }
    }

    /// Adds the module of a unit, and the units of a stack.
    fn add_sources(&mut self, document: Document<'_>, config: Config<'_>) {
        let Config { files, file, unit, .. } = config;
        self.edges.extend(
            document.top_level().blocks("terraform", 0).flat_map(|block| sources_of(block, config)),
        );

        for component in Component::all(file, document) {
            let destination = component.destination(files);
            let copy = unit.join(destination.strip_prefix(parent(file)).unwrap_or(&destination));
            for source in sources_of(component.block, config) {
                self.add_unit(&source.to, &copy, files);
                self.edges.push(Edge {
                    to: source.to.join(component.file_name()),
                    reason: Reason::Reads,
                    ..source
                });
                self.edges.push(source);
            }

            // By convention, a remote unit includes the nearest `root.hcl`.
            if component.configuration(files).is_none() {
                let root = files.ancestors(unit).find_map(|above| files.file(above, "root.hcl"));
                self.visits.extend(root.map(|file| Visit { file, unit: copy, is_run: true }));
                self.add_search(config);
            }
        }
    }

    /// Records that unknown code may read the files above the unit, as `find_in_parent_folders` does.
    fn add_search(&mut self, config: Config<'_>) {
        self.edges.extend(Edge::all(Reason::Searches, config.files.ancestors(config.unit)));
    }
}

/// Returns the configurations that a path with gaps may name.
fn configs_at(start: &Path, path: &str, files: Files<'_>) -> Vec<PathBuf> {
    let mut found = Vec::from_iter(config_at(start, path, files));
    if path.contains(UNKNOWN) && !path.ends_with(UNKNOWN) {
        let pattern = Edge::new(Reason::Reads, absolute(start, path.as_ref()));
        found.extend(
            files
                .tree(start)
                .files()
                .map(|entry| &entry.path)
                .filter(|file| pattern.fits(file))
                .cloned(),
        );
    }
    found.retain(|file| file.to_string_lossy().contains(".hcl"));
    found
}

/// Returns the edges to the directories that the `source` in a block may name.
fn sources_of(block: Node<'_>, config: Config<'_>) -> Vec<Edge> {
    let Config { files, file, unit, .. } = config;
    let texts =
        block.attribute("source").map(|source| evaluate_source(source, config)).unwrap_or_default();

    let mut edges = Vec::new();
    for SourcePath { is_remote, path } in texts.iter().filter_map(|text| SourcePath::of(text)) {
        if is_remote {
            // It may be a copy of this repository.
            edges.extend(
                sources(Reason::Runs, &files.repository(unit), path, files)
                    .into_iter()
                    .map(Edge::possible),
            );
        } else {
            // In a copy that does not exist yet, a relative source starts at the original.
            let start = if files.directory(unit, "").is_some() { unit } else { parent(file) };
            edges.extend(
                [unit, start]
                    .into_iter()
                    .flat_map(|start| sources(Reason::Runs, start, path, files)),
            );
        }
    }
    edges
}
