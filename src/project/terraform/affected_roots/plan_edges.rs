//! The edges to everything that the plan of a root module, a Terragrunt unit or a stack may read.
//!
//! A path has a [gap](is_gap) for each part that is not known, such as the name in `"policies/${var.name}.json"`.

use super::changed_file::FileCategory;
use crate::db::{Derived, Files, SMALL_FILE, parent};
use crate::languages::interface::{EdgeReason, PathCollector, Reads, UnitEdge};
use crate::languages::terraform::edges::ModulePaths;
use crate::languages::{terraform, terragrunt};
use crate::project::graph::modules_behind;
use crate::semantic::types::partial::UNKNOWN_TEXT;
use crate::semantic::types::{NoScope, TemplateFile, is_gap, known_parts};
use crate::source::file_types::Role;
use crate::source::path::{absolute, is_within};
use indexmap::IndexSet;
use std::collections::BTreeSet;
use std::ffi::OsStr;
use std::path::Path;

/// Returns the edges of the root in a directory, with absolute targets. `entries` are the paths in its repository.
pub(super) fn edges_of_plan(
    root: &Path,
    entries: &BTreeSet<String>,
    files: Files<'_>,
) -> Vec<UnitEdge> {
    let mut root_edges = terraform::edges::root_input_edges(root, files);
    root_edges.extend(terragrunt::edges::unit_plan_edges(root, files));

    let modules = modules_behind(root_edges.clone(), files);
    let mut paths: IndexSet<UnitEdge> =
        root_edges.into_iter().filter(|edge| !edge.passes_inputs()).collect();
    for module in &modules {
        add_paths_of_module(module, root, &mut paths, files);
    }

    // Terragrunt runs a module in a copy that has the files of both directories.
    let working_directories: BTreeSet<&Path> = modules
        .iter()
        .filter(|edge| edge.reason == EdgeReason::Runs)
        .map(|edge| &*edge.to)
        .collect();
    let repository = files.repository(root);

    // A template or a data file can name further files.
    loop {
        let edges = resolve_paths(&paths, &working_directories, &repository);

        let count_before = paths.len();
        for file in edges.iter().flat_map(|edge| files_read_through(edge, entries)) {
            paths.extend(files.get::<PathsInFile>(file).edges.iter().cloned());
        }
        if paths.len() == count_before {
            return modules.iter().cloned().chain(edges).collect();
        }
    }
}

/// Adds the paths in the code of a `module` that `root` runs or calls.
fn add_paths_of_module(
    module: &UnitEdge,
    root: &Path,
    paths: &mut IndexSet<UnitEdge>,
    files: Files<'_>,
) {
    // A file at `path.module` can be a file that Terragrunt copies from the unit.
    let may_have_copies = module.reason == EdgeReason::Runs && module.to != root;

    for edge in &files.get::<ModulePaths>(&module.to).0 {
        if may_have_copies && let Ok(relative) = edge.to.strip_prefix(&module.to) {
            paths.insert(UnitEdge { to: root.join(relative), ..*edge });
        }
        paths.insert(edge.clone());
    }
}

/// Returns the absolute paths in the `repository` that `paths` can mean in one of the `working_directories`.
fn resolve_paths(
    paths: &IndexSet<UnitEdge>,
    working_directories: &BTreeSet<&Path>,
    repository: &Path,
) -> IndexSet<UnitEdge> {
    let filled = with_filled_gaps(paths, repository);

    let mut edges = IndexSet::new();
    for path in paths.iter().chain(&filled) {
        for directory in working_directories {
            let edge = anchor_edge(path, directory, repository);
            if is_within(&edge.to, repository) {
                edges.insert(edge);
            }
        }
    }
    edges
}

/// Returns the paths that result if other strings of the root fill a gap.
///
/// A gap at the end of a path only matches data files below its directory. But a module that reads
/// `"${path.module}/${var.name}"` may also get `"../shared/a.json"` or `"NOTES.md"` as the name.
fn with_filled_gaps(paths: &IndexSet<UnitEdge>, repository: &Path) -> Vec<UnitEdge> {
    let fillers: Vec<_> = paths
        .iter()
        .filter(|edge| is_filler(edge, repository))
        .map(|edge| edge.to.to_string_lossy())
        .collect();

    let mut filled = Vec::new();
    for edge in paths {
        if edge.reason == EdgeReason::Names && !is_within(&edge.to, repository) {
            continue;
        }

        let path = edge.to.to_string_lossy();
        for (gap, _) in path.match_indices(is_gap) {
            for filler in &fillers {
                // An absolute path only fits at the start.
                if gap > 0 && is_within(Path::new(filler.as_ref()), repository) {
                    continue;
                }

                let target = [&path[..gap], filler, &path[gap + 1..]].concat();
                filled.push(UnitEdge::new(edge.reason, target).possible());
            }
        }
    }
    filled
}

/// Checks whether an edge is a string that is worth putting into the gaps of other paths.
fn is_filler(edge: &UnitEdge, repository: &Path) -> bool {
    if edge.reason != EdgeReason::Names {
        return false;
    }

    let leaves_directory =
        edge.to.iter().any(|name| name == "..") || is_within(&edge.to, repository);

    // A file is only searched for further paths if its name is known.
    let extension = edge.to.extension().and_then(OsStr::to_str);
    let may_have_paths = matches!(extension, Some("json" | "yaml" | "yml"));

    leaves_directory || may_have_paths || FileCategory::of(&edge.to) != FileCategory::Data
}

/// Returns an edge whose target starts in the directory `start`, unless it can be anywhere in the `repository`.
fn anchor_edge(edge: &UnitEdge, start: &Path, repository: &Path) -> UnitEdge {
    let path = edge.to.to_string_lossy();
    if !path.starts_with(is_gap) {
        return UnitEdge { to: absolute(start, &edge.to), ..*edge };
    }

    // In `"${var.base}/policies/a.json"`, the known names are enough to recognize the file anywhere.
    let end = path.rsplit("..").next().unwrap_or_default().trim_start_matches(is_gap);
    let has_known_name = end.split('/').skip(1).any(|name| !name.contains(is_gap));
    let start = if has_known_name { repository } else { start };

    let pattern = [UNKNOWN_TEXT, end.trim_start_matches('/')].concat();
    UnitEdge::new(EdgeReason::Reads, absolute(start, pattern.as_ref()))
}

/// Returns the templates and data files whose text a function may read through an edge.
fn files_read_through<'e>(edge: &UnitEdge, entries: &'e BTreeSet<String>) -> Vec<&'e Path> {
    let target = edge.to.to_string_lossy();
    if !matches!(edge.reason, EdgeReason::Reads | EdgeReason::Lists) || target.ends_with(is_gap) {
        return Vec::new();
    }

    let prefix = known_parts(&target).next().unwrap_or_default();
    entries
        .range(prefix.to_owned()..)
        .take_while(|path| path.starts_with(prefix))
        .map(Path::new)
        .filter(|path| edge.fits(path))
        .collect()
}

/// The paths in a file that a function reads.
#[derive(Default)]
struct PathsInFile {
    edges: Vec<UnitEdge>,
}

impl Derived for PathsInFile {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        let is_data =
            FileCategory::of(path) == FileCategory::Data || Role::of_file(path) == Role::Values;
        if !is_data {
            return Self::default();
        }

        let Some(path) = files.file(parent(path), path) else { return Self::default() };
        let text = files.text_up_to(&path, SMALL_FILE).unwrap_or_default();

        // The format of the file is not known, so any word can be a path.
        let words = text.split(|c: char| c.is_whitespace() || matches!(c, '"' | '\'' | ','));
        let mut reads = Reads::new(parent(&path));
        reads.strings.extend(words.filter(|word| may_escape_gaps(word)).map(str::to_owned));

        // A template can call `file` or `templatefile` itself. Other texts need not be parsed.
        if text.contains("file") {
            files
                .get::<TemplateFile>(&path)
                .visit(&mut PathCollector::new(&mut NoScope, &mut reads));
        }
        Self { edges: reads.edges() }
    }
}

/// Checks whether a word may be a path that no gap covers. A gap already stands for any data below its directory.
fn may_escape_gaps(word: &str) -> bool {
    word.contains("../")
        || (word.contains('.') && FileCategory::of(word.as_ref()) != FileCategory::Data)
}
