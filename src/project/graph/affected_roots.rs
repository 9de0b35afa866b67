//! The roots and environments whose plan a change can alter, for `rf environments --affected`.
//!
//! A missed root is a missed deployment, and a needless one only costs a plan. So a file that no certain edge leads to
//! counts for the roots around it.

use super::changed_file::{ChangedFile, Kind};
use super::plan_edges;
use crate::analysis::{Edge, Reason};
use crate::db::{Files, Listing, parent};
use crate::path::is_hidden;
use crate::project::discover::belongs_to_tool;
use crate::terraform::editor::nearest_module;
use crate::terraform::environments::listing::{Cause, Overview};
use crate::terraform::environments::overview::is_planned;
use crate::terraform::model::{Module, Role};
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

#[derive(Default, Serialize)]
pub(crate) struct Affected {
    #[serde(flatten)]
    pub(crate) overview: Overview,
    /// The directories that have lost all their code, and that no root calls.
    pub(crate) removed_roots: Vec<String>,
    /// The changed files that have no edge, and are in no module.
    pub(crate) unplaced: Vec<String>,
    #[serde(skip)]
    pub(crate) without_effect: Vec<String>,
}

/// A root with the edges to its modules and to the changed files.
struct Root<'a> {
    directory: &'a Path,
    edges: Vec<Edge>,
}

/// The roots that one file affects, each with the reason.
type Reached<'a> = BTreeMap<&'a Path, Cause>;

impl Affected {
    /// Returns what the files at the absolute `paths` affect in a repository.
    pub(crate) fn by(paths: BTreeSet<PathBuf>, repository: &Path, files: Files<'_>) -> Self {
        let links = files.symlinks_below(repository);
        let changes: Vec<_> =
            paths.into_iter().map(|path| ChangedFile::new(path, &links)).collect();
        let below = files.entries_below(repository).into_iter();
        let entries = below.map(|(path, _)| path.to_string_lossy().into_owned()).collect();
        let roots = find_roots(&entries, &changes, repository, files);

        let mut affected = Self::default();
        let removed = removed_roots(&changes, &roots, files);
        let mut causes: BTreeMap<PathBuf, Vec<Cause>> = BTreeMap::new();
        for change in &changes {
            let reached = affected.place(change, &roots, &removed, files);
            if reached.is_empty() && !removed.contains(parent(&change.path)) {
                affected.without_effect.push(files.shown_name(&change.path));
            }
            for (root, cause) in reached {
                causes.entry(root.to_owned()).or_default().push(cause);
            }
        }

        let values = entries.iter().map(Path::new).filter(|path| {
            Role::of_file(path) == Role::Values
                && nearest_module(path, files).is_some_and(|module| causes.contains_key(&module))
        });
        affected.overview = Overview::of_roots(&causes, &values.collect::<Vec<_>>(), files);
        affected.removed_roots = removed.iter().map(|root| files.shown_name(root)).collect();
        affected
    }

    /// Returns the roots that a file affects, and records it if its place is only guessed.
    fn place<'r>(
        &mut self,
        change: &ChangedFile,
        roots: &[Root<'r>],
        removed: &BTreeSet<&Path>,
        files: Files<'_>,
    ) -> Reached<'r> {
        let ChangedFile { path, kind, .. } = change;
        let mut reached: Reached<'_> = roots
            .iter()
            .filter_map(|root| Some((root.directory, root.cause(change, files)?)))
            .collect();

        let is_settled = match kind {
            Kind::Documentation => true,
            Kind::Settings => false,
            _ => reached.values().any(|cause| cause.is_certain),
        };
        if is_settled || belongs_to_tool(files.shown(path)) {
            return reached;
        }

        let guess = || Cause {
            file: files.shown_name(path),
            reason: "may use",
            is_certain: false,
            loaded_as: Vec::new(),
        };
        let mut is_placed = !reached.is_empty();
        for alias in &change.aliases {
            let top = files.repository(parent(alias));
            let is_module = |directory: &&Path| {
                *directory != top && (removed.contains(directory) || has_code(directory, files))
            };
            let Some(nearest) = files.ancestors(parent(alias)).find(is_module) else { continue };

            is_placed |=
                removed.contains(nearest) || (*kind == Kind::Code && nearest == parent(alias));
            for root in roots.iter().filter(|root| root.runs(nearest)) {
                reached.entry(root.directory).or_insert_with(guess);
                is_placed = true;
            }
        }

        if *kind == Kind::Settings || (!is_placed && *kind != Kind::Data) {
            let below =
                |directory| roots.iter().filter(move |root| root.directory.starts_with(directory));
            let nearest =
                files.ancestors(parent(path)).find(|directory| below(*directory).next().is_some());
            reached
                .extend(nearest.into_iter().flat_map(below).map(|root| (root.directory, guess())));
        }
        self.unplaced.extend((!is_placed).then(|| files.shown_name(path)));
        reached
    }
}

impl Root<'_> {
    fn runs(&self, module: &Path) -> bool {
        self.edges.iter().any(|edge| edge.passes_inputs() && edge.to == module)
    }

    /// Describes the best of its edges to a file.
    fn cause(&self, change: &ChangedFile, files: Files<'_>) -> Option<Cause> {
        let edges = || self.edges.iter().filter(|edge| change.is_reached_by(edge));
        let best = edges().min_by_key(|edge| !edge.is_certain)?;
        let reason = match (best.reason, best.is_certain) {
            (Reason::Runs | Reason::Calls, true) => "runs",
            (Reason::Runs | Reason::Calls, false) => "may run",
            (_, true) => "reads",
            (_, false) => "may read",
        };

        let is_only_loaded = edges().all(|edge| edge.reason == Reason::Loads);
        let loaded_as =
            edges().filter(|_| is_only_loaded).map(|edge| files.shown_name(&edge.to)).collect();
        let file = files.shown_name(&change.path);
        Some(Cause { file, reason, is_certain: best.is_certain, loaded_as })
    }
}

/// Returns the roots among the `entries` of a repository, also those in hidden directories that Git does not ignore.
fn find_roots<'e>(
    entries: &'e BTreeSet<String>,
    changes: &[ChangedFile],
    repository: &Path,
    files: Files<'_>,
) -> Vec<Root<'e>> {
    let code = entries.iter().map(Path::new).filter(|path| Kind::of(path) == Kind::Code);
    let directories = Vec::from_iter(code.map(parent).collect::<BTreeSet<_>>());

    let found = files.in_parallel(&directories, |&directory| {
        let below = directory.strip_prefix(repository).ok()?;
        let is_cache =
            belongs_to_tool(below) || (below.iter().any(is_hidden) && files.is_skipped(directory));
        let mut edges = (!is_cache && is_planned(directory, files))
            .then(|| plan_edges::of_root(directory, entries, files))?;
        edges.retain(|edge| {
            edge.passes_inputs() || changes.iter().any(|change| change.is_reached_by(edge))
        });
        edges.shrink_to_fit();
        files.get::<Module>(directory).release(files);
        Some(Root { directory, edges })
    });
    found.into_iter().flatten().collect()
}

/// Returns the directories in which the change removes the last code. Their old text is not known, so one that is below
/// `modules`, or that a root still needs, is taken for a library.
fn removed_roots<'c>(
    changes: &'c [ChangedFile],
    roots: &[Root<'_>],
    files: Files<'_>,
) -> BTreeSet<&'c Path> {
    let was_root = |change: &&ChangedFile| {
        let directory = parent(&change.path);
        change.kind == Kind::Code
            && !change.path.exists()
            && !has_code(directory, files)
            && !files.ancestors(directory).any(|above| above.ends_with("modules"))
            && !roots.iter().any(|root| root.runs(directory))
    };
    changes.iter().filter(was_root).map(|change| parent(&change.path)).collect()
}

/// Checks whether a directory has a module, a unit or a stack. Override files alone are copied to others.
fn has_code(directory: &Path, files: Files<'_>) -> bool {
    let is_code =
        |path: &Path| Kind::of(path) == Kind::Code && Role::of_file(path) != Role::Override;
    files.get::<Listing>(directory).entries.iter().any(|entry| is_code(&entry.path))
}
