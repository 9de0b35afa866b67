//! The edges to everything that the plan of a root module, a Terragrunt unit or a stack may read.

use super::changed_file::Kind;
use super::modules_behind;
use crate::analysis::{Edge, PathCollector, Reason};
use crate::db::{Derived, Files, SMALL_FILE, parent};
use crate::path::{absolute, is_within};
use crate::terraform::edges::ModulePaths;
use crate::terraform::model::Role;
use crate::types::partial::UNKNOWN_TEXT;
use crate::types::{NoScope, TemplateFile, is_gap, known_parts};
use crate::{terraform, terragrunt};
use indexmap::IndexSet;
use std::collections::BTreeSet;
use std::ffi::OsStr;
use std::path::Path;

/// Returns the edges of the root in a directory, with absolute targets. `entries` are those of its repository.
pub(super) fn of_root(root: &Path, entries: &BTreeSet<String>, files: Files<'_>) -> Vec<Edge> {
    let mut own = terraform::edges::of_plan(root, files);
    own.extend(terragrunt::edges::of_plan(root, files));

    let modules = modules_behind(own.clone(), files);
    let mut paths: IndexSet<_> = own.into_iter().filter(|edge| !edge.passes_inputs()).collect();
    for module in &modules {
        for edge in &files.get::<ModulePaths>(&module.to).0 {
            // A file at `path.module` can be one that Terragrunt copies from the unit.
            let may_be_copied = module.reason == Reason::Runs && module.to != root;
            let relative = edge.to.strip_prefix(&module.to).ok().filter(|_| may_be_copied);
            paths.extend(relative.map(|rest| Edge { to: root.join(rest), ..*edge }));
            paths.insert(edge.clone());
        }
    }

    // Terragrunt runs a module in a copy that has the files of both directories.
    let run = modules.iter().filter(|edge| edge.reason == Reason::Runs);
    let starts: BTreeSet<&Path> = run.map(|edge| &*edge.to).collect();
    let repository = files.repository(root);

    // A template or a data file can name further files.
    loop {
        let filled = with_filled_gaps(&paths, &repository);
        let mut edges: IndexSet<_> = paths
            .iter()
            .chain(&filled)
            .flat_map(|path| starts.iter().map(|start| anchored(path, start, &repository)))
            .collect();
        edges.retain(|edge| is_within(&edge.to, &repository));

        let count = paths.len();
        for file in edges.iter().flat_map(|edge| read_files(edge, entries)) {
            paths.extend(files.get::<PathsInFile>(file).0.iter().cloned());
        }
        if paths.len() == count {
            return modules.iter().cloned().chain(edges).collect();
        }
    }
}

/// Returns the paths that result if other strings of the root fill a gap. A module that reads
/// `"${path.module}/${var.name}"` may get `"../shared/a.json"` or `"NOTES.md"`, for which the gap alone does not stand.
fn with_filled_gaps(paths: &IndexSet<Edge>, repository: &Path) -> Vec<Edge> {
    let is_filler = |edge: &&Edge| {
        let leaves_directory =
            edge.to.iter().any(|name| name == "..") || is_within(&edge.to, repository);
        // A file is only searched for further paths if its name is known.
        let may_have_paths =
            matches!(edge.to.extension().and_then(OsStr::to_str), Some("json" | "yaml" | "yml"));
        edge.reason == Reason::Names
            && (leaves_directory || may_have_paths || Kind::of(&edge.to) != Kind::Data)
    };
    let fillers: Vec<_> =
        paths.iter().filter(is_filler).map(|edge| edge.to.to_string_lossy()).collect();

    let mut filled = Vec::new();
    for edge in
        paths.iter().filter(|edge| edge.reason != Reason::Names || is_within(&edge.to, repository))
    {
        let path = edge.to.to_string_lossy();
        for (at, _) in path.match_indices(is_gap) {
            let fitting = fillers
                .iter()
                .filter(|filler| at == 0 || !is_within(Path::new(&***filler), repository));
            let texts = fitting.map(|filler| [&path[..at], filler, &path[at + 1..]].concat());
            filled.extend(texts.map(|text| Edge::new(edge.reason, text).possible()));
        }
    }
    filled
}

/// Returns an edge whose target starts in the directory `start`, unless it can be anywhere in the `repository`.
fn anchored(edge: &Edge, start: &Path, repository: &Path) -> Edge {
    let path = edge.to.to_string_lossy();
    if !path.starts_with(is_gap) {
        return Edge { to: absolute(start, &edge.to), ..*edge };
    }

    // In `"${var.base}/policies/a.json"`, the known names are enough to recognize the file anywhere.
    let end = path.rsplit("..").next().unwrap_or_default().trim_start_matches(is_gap);
    let has_known_name = end.split('/').skip(1).any(|name| !name.contains(is_gap));
    let start = if has_known_name { repository } else { start };
    let pattern = [UNKNOWN_TEXT, end.trim_start_matches('/')].concat();
    Edge::new(Reason::Reads, absolute(start, pattern.as_ref()))
}

/// Returns the templates and data files whose text a function may read through an edge.
fn read_files<'e>(edge: &Edge, entries: &'e BTreeSet<String>) -> Vec<&'e Path> {
    let target = edge.to.to_string_lossy();
    if !matches!(edge.reason, Reason::Reads | Reason::Lists) || target.ends_with(is_gap) {
        return Vec::new();
    }

    let start = known_parts(&target).next().unwrap_or_default();
    let candidates = entries.range(start.to_owned()..).take_while(|path| path.starts_with(start));
    candidates.map(Path::new).filter(|path| edge.fits(path)).collect()
}

/// The paths in a file that a function reads.
struct PathsInFile(Vec<Edge>);

impl Derived for PathsInFile {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        let is_data = Kind::of(path) == Kind::Data || Role::of_file(path) == Role::Values;
        let Some(path) = files.file(parent(path), path).filter(|_| is_data) else {
            return Self(Vec::new());
        };
        let text = files.text_up_to(&path, SMALL_FILE).unwrap_or_default();

        let mut edges = Vec::new();
        let mut collector =
            PathCollector { scope: &mut NoScope, directory: parent(&path), edges: &mut edges };
        // A gap already stands for any data below its directory, so only other paths are needed.
        let is_needed = |word: &&str| {
            word.contains("../") || (word.contains('.') && Kind::of(word.as_ref()) != Kind::Data)
        };
        text.split(|c: char| c.is_whitespace() || "\"',".contains(c))
            .filter(is_needed)
            .for_each(|word| collector.add_words(word));
        if text.contains("file") {
            files.get::<TemplateFile>(&path).visit(&mut collector);
        }
        Self(edges)
    }
}
