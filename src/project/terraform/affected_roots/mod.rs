//! The roots and environments whose plan a change can alter, for `rf environments --affected`.
//!
//! A root is a root module, a Terragrunt unit or a stack. An edge leads from a root to a path that its plan reads.
//!
//! A missed root is a missed deployment, and a needless root only costs a plan. So if no certain edge leads to a changed
//! file, the roots around the file count as affected. Such a root is a *guess*. For example, `file("init.sh")` is a
//! certain edge to `init.sh`. A changed `scripts/cleanup.sh` that no code names affects, as a guess, the roots that run
//! the module above `scripts`.

mod changed_file;
mod plan_edges;
mod removed_roots;
mod roots;

use crate::db::{Files, parent};
use crate::languages::terraform::deployment::deployed::nearest_module;
use crate::languages::terraform::model::{Module, SymbolKind};
use crate::languages::terraform::overview::is_uncalled_library;
use crate::languages::terraform::overview::listing::{AffectingFile, EnvironmentOverview, FileUse};
use crate::source::file_types::Role;
use crate::source::tool_directories::DirectoryTrait;
use changed_file::{ChangedFile, ChangedFiles, FileCategory};
use removed_roots::{find_removed_roots, has_code};
use roots::{ReachedRoots, RootIndex};
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The result of `rf environments --affected`.
#[derive(Default, Serialize)]
pub(crate) struct AffectedRoots {
    /// The affected roots with their environments.
    #[serde(flatten)]
    pub(crate) overview: EnvironmentOverview,
    /// The directories that were probably roots, and have lost all their code.
    pub(crate) removed_roots: Vec<String>,
    /// The changed files that have no edge, and are in no module.
    pub(crate) unplaced: Vec<String>,
    /// The changed files that affect no root.
    #[serde(skip)]
    pub(crate) without_effect: Vec<String>,
}

impl AffectedRoots {
    /// Returns what the files at the absolute `paths` affect in a repository.
    pub(crate) fn for_changed_files(
        paths: BTreeSet<PathBuf>,
        repository: &Path,
        files: Files<'_>,
    ) -> Self {
        let changes = ChangedFiles::new(paths, repository, files);
        let paths = files.entries_below(repository).into_iter().map(|(path, _)| path);
        let entries: BTreeSet<String> = paths
            .chain(files.tree(repository).linked_units.clone())
            .map(|path| path.to_string_lossy().into_owned())
            .collect();
        let index = RootIndex::new(&entries, &changes, repository, files);
        let removed_roots = find_removed_roots(&changes, &index, files);

        let mut affected = Self::default();
        let mut causes: BTreeMap<PathBuf, Vec<AffectingFile>> = BTreeMap::new();
        for (position, change) in changes.files.iter().enumerate() {
            let roots = index.roots_with_edge_to(position);
            let mut search =
                RootSearch { change, roots, index: &index, removed_roots: &removed_roots, files };
            let owner = search.add_guesses();

            if owner == FileOwner::Unknown {
                affected.unplaced.push(files.shown_name(&change.path));
            }
            if search.roots.is_empty() && !removed_roots.contains(parent(&change.path)) {
                affected.without_effect.push(files.shown_name(&change.path));
            }
            for (root, cause) in search.roots {
                causes.entry(root.to_owned()).or_default().push(cause);
            }
        }

        let variable_files = find_variable_files(&entries, &causes, files);
        affected.overview =
            EnvironmentOverview::for_affected_roots(&causes, &variable_files, files);
        affected.removed_roots = removed_roots.iter().map(|root| files.shown_name(root)).collect();
        affected
    }
}

/// Returns the variable files among the `entries` of a repository whose nearest module is one of the affected `roots`.
fn find_variable_files<'e>(
    entries: &'e BTreeSet<String>,
    roots: &BTreeMap<PathBuf, Vec<AffectingFile>>,
    files: Files<'_>,
) -> Vec<&'e Path> {
    entries
        .iter()
        .map(Path::new)
        .filter(|path| Role::of_file(path) == Role::Values)
        .filter(|path| nearest_module(path, files).is_some_and(|root| roots.contains_key(&root)))
        .collect()
}

/// The strongest edge that leads from any root to a changed file.
#[derive(Clone, Copy, PartialEq, Eq)]
enum StrongestEdge {
    None,
    /// The edge may lead to the file, as `file("${var.name}.sh")` does.
    Possible,
    Certain,
}

impl StrongestEdge {
    fn among(roots: &ReachedRoots<'_>) -> Self {
        if roots.is_empty() {
            Self::None
        } else if roots.values().any(|cause| cause.is_certain) {
            Self::Certain
        } else {
            Self::Possible
        }
    }
}

/// Whether it is known what a changed file belongs to. A file with an unknown owner is [`AffectedRoots::unplaced`].
#[derive(Clone, Copy, PartialEq, Eq)]
enum FileOwner {
    Known,
    Unknown,
}

/// The search for the roots that one changed file affects.
struct RootSearch<'a, 'r> {
    change: &'a ChangedFile,
    /// The roots that were found so far. It starts with the roots that have an edge to the file.
    roots: ReachedRoots<'r>,
    index: &'a RootIndex<'r>,
    /// See [`AffectedRoots::removed_roots`].
    removed_roots: &'a BTreeSet<&'a Path>,
    files: Files<'a>,
}

impl<'r> RootSearch<'_, 'r> {
    /// Adds the roots that may use the file although they have no edge to it. Returns whether an edge or the location of
    /// the file shows what it belongs to.
    fn add_guesses(&mut self) -> FileOwner {
        let ChangedFile { ref path, category, .. } = *self.change;

        // A tool has downloaded or generated the file, as in `.terraform`.
        if DirectoryTrait::Managed.covers(self.files.shown(path)) {
            return FileOwner::Known;
        }

        let edge = StrongestEdge::among(&self.roots);
        self.add_roots_that_lack_its_variables();

        match category {
            // Documentation only counts for the roots that have an edge to it.
            FileCategory::Documentation => FileOwner::Known,
            // Settings apply to all roots below them, whichever roots have an edge.
            FileCategory::Settings => {
                let owner = self.add_roots_of_module_around(edge);
                self.add_nearest_roots();
                owner
            }
            _ if edge == StrongestEdge::Certain => FileOwner::Known,
            FileCategory::Data => self.add_roots_of_module_around(edge),
            // HCL that belongs to nothing may still be passed to a root, as with `-var-file`.
            FileCategory::Code | FileCategory::Hcl => {
                let owner = self.add_roots_of_module_around(edge);
                if owner == FileOwner::Unknown {
                    self.add_nearest_roots();
                }
                owner
            }
        }
    }

    /// Adds the roots that lack a variable which the file sets, unless the module around the file declares it.
    fn add_roots_that_lack_its_variables(&mut self) {
        let Self { change, index, files, .. } = *self;
        if change.variables.is_empty() {
            return;
        }

        let directory = nearest_module(&change.path, files);
        let module = directory.map(|directory| files.get::<Module>(&directory));
        for name in change.variables.iter() {
            if let Some(module) = &module
                && module.find_by_names(SymbolKind::Variable, &[name]).is_some()
            {
                continue;
            }
            self.guess(index.roots_without_value(name));
        }
    }

    /// Adds the roots that run the nearest module or unit above the file. Returns whether that module, or the `edge`
    /// to the file, shows what the file belongs to.
    fn add_roots_of_module_around(&mut self, edge: StrongestEdge) -> FileOwner {
        let Self { change, index, removed_roots, files, .. } = *self;

        let mut owner = match edge {
            StrongestEdge::None => FileOwner::Unknown,
            StrongestEdge::Possible | StrongestEdge::Certain => FileOwner::Known,
        };
        for alias in &change.aliases {
            let repository = files.repository(parent(alias));
            let is_module = |directory: &&Path| {
                *directory != repository
                    && (removed_roots.contains(directory) || has_code(directory, files))
            };
            let Some(module) = files.ancestors(parent(alias)).find(is_module) else { continue };

            let module_roots = index.roots_of_module(module);
            let is_part_of_module =
                change.category == FileCategory::Code && module == parent(alias);
            if is_part_of_module || removed_roots.contains(module) || !module_roots.is_empty() {
                owner = FileOwner::Known;
            }
            self.guess(module_roots);
        }
        owner
    }

    /// Adds the roots below the nearest directory above the file that has any.
    fn add_nearest_roots(&mut self) {
        let Self { change, index, files, .. } = *self;

        for directory in files.ancestors(parent(&change.path)) {
            let mut nearest_roots = index.roots_below(directory);
            nearest_roots.retain(|root| !is_uncalled_library(root, files));
            if !nearest_roots.is_empty() {
                self.guess(&nearest_roots);
                return;
            }
        }
    }

    /// Adds `roots` as guesses. A root that was found before keeps its cause.
    fn guess(&mut self, roots: &[&'r Path]) {
        for root in roots {
            self.roots.entry(root).or_insert_with(|| AffectingFile {
                file: self.files.shown_name(&self.change.path),
                reason: FileUse::MayUse,
                is_certain: false,
                variable_file_paths: Vec::new(),
                variables: Arc::default(),
            });
        }
    }
}
