//! The roots and environments whose plan a change can alter, for `rf environments --affected`.
//!
//! A missed root is a missed deployment, and a needless one only costs a plan. So a file that no certain edge leads to
//! counts for the roots around it.

use super::changed_file::{ChangedFile, Changes, Kind};
use super::removed_roots::{self, has_code};
use super::roots::{Reached, Roots};
use crate::db::{Files, parent};
use crate::project::discover::belongs_to_tool;
use crate::terraform::editor::nearest_module;
use crate::terraform::environments::listing::{Cause, FileUse, Overview};
use crate::terraform::environments::overview::is_uncalled_library;
use crate::terraform::model::{Module, Role, SymbolKind};
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

#[derive(Default, Serialize)]
pub(crate) struct Affected {
    #[serde(flatten)]
    pub(crate) overview: Overview,
    /// The directories that were probably roots, and have lost all their code.
    pub(crate) removed_roots: Vec<String>,
    /// The changed files that have no edge, and are in no module.
    pub(crate) unplaced: Vec<String>,
    #[serde(skip)]
    pub(crate) without_effect: Vec<String>,
}

impl Affected {
    /// Returns what the files at the absolute `paths` affect in a repository.
    pub(crate) fn by(paths: BTreeSet<PathBuf>, repository: &Path, files: Files<'_>) -> Self {
        let changes = Changes::new(paths, repository, files);
        let below = files.entries_below(repository).into_iter();
        let entries = below.map(|(path, _)| path.to_string_lossy().into_owned()).collect();
        let roots = Roots::find(&entries, &changes, repository, files);
        let removed = removed_roots::find(&changes, &roots, files);

        let mut affected = Self::default();
        let mut causes: BTreeMap<PathBuf, Vec<Cause>> = BTreeMap::new();
        for (position, change) in changes.files.iter().enumerate() {
            let mut placement =
                Placement { change, reached: roots.reaching(position), roots: &roots, files };
            if placement.add_guesses(&removed) == Place::Unknown {
                affected.unplaced.push(files.shown_name(&change.path));
            }

            if placement.reached.is_empty() && !removed.contains(parent(&change.path)) {
                affected.without_effect.push(files.shown_name(&change.path));
            }
            for (root, cause) in placement.reached {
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
}

/// Whether it is known what a changed file belongs to.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Place {
    Known,
    Unknown,
}

/// The search for the roots that one changed file affects.
struct Placement<'a, 'r> {
    change: &'a ChangedFile,
    reached: Reached<'r>,
    roots: &'a Roots<'r>,
    files: Files<'a>,
}

impl<'r> Placement<'_, 'r> {
    /// Adds the roots that may use the file although they have no edge to it.
    fn add_guesses(&mut self, removed_roots: &BTreeSet<&Path>) -> Place {
        let ChangedFile { path, kind, .. } = self.change;
        let is_settled = match kind {
            Kind::Documentation => true,
            Kind::Settings => false,
            _ => self.reached.values().any(|cause| cause.is_certain),
        };
        let has_edge = !self.reached.is_empty();
        if belongs_to_tool(self.files.shown(path)) {
            return Place::Known;
        }

        self.add_roots_that_lack_its_variables();
        if is_settled {
            return Place::Known;
        }

        let around = self.add_roots_of_module_around(removed_roots);
        let place = if has_edge { Place::Known } else { around };
        if *kind == Kind::Settings || (place == Place::Unknown && *kind != Kind::Data) {
            self.add_nearest_roots();
        }
        place
    }

    /// Adds the roots that lack a variable which the file sets, unless the module around the file declares it.
    fn add_roots_that_lack_its_variables(&mut self) {
        let Self { change, roots, files, .. } = *self;
        if change.variables.is_empty() {
            return;
        }

        let owner =
            nearest_module(&change.path, files).map(|directory| files.get::<Module>(&directory));
        for name in change.variables.iter() {
            let is_for_owner = owner
                .as_ref()
                .is_some_and(|owner| owner.named(SymbolKind::Variable, &[name]).is_some());
            if !is_for_owner {
                self.add(roots.lacking(name));
            }
        }
    }

    /// Adds the roots that run the nearest module or unit above the file.
    fn add_roots_of_module_around(&mut self, removed_roots: &BTreeSet<&Path>) -> Place {
        let Self { change, roots, files, .. } = *self;

        let mut place = Place::Unknown;
        for alias in &change.aliases {
            let top = files.repository(parent(alias));
            let is_module = |directory: &&Path| {
                *directory != top
                    && (removed_roots.contains(directory) || has_code(directory, files))
            };
            let Some(nearest) = files.ancestors(parent(alias)).find(is_module) else { continue };

            let running = roots.running(nearest);
            let is_part_of_module = change.kind == Kind::Code && nearest == parent(alias);
            if is_part_of_module || removed_roots.contains(nearest) || !running.is_empty() {
                place = Place::Known;
            }
            self.add(running);
        }
        place
    }

    /// Adds the roots below the nearest directory above the file that has any.
    fn add_nearest_roots(&mut self) {
        let Self { change, roots, files, .. } = *self;

        for directory in files.ancestors(parent(&change.path)) {
            let mut below = roots.below(directory);
            below.retain(|root| !is_uncalled_library(root, files));
            if !below.is_empty() {
                self.add(&below);
                return;
            }
        }
    }

    fn add(&mut self, roots: &[&'r Path]) {
        for root in roots {
            self.reached.entry(root).or_insert_with(|| Cause {
                file: self.files.shown_name(&self.change.path),
                reason: FileUse::MayUse,
                is_certain: false,
                loaded_as: Vec::new(),
                variables: Arc::default(),
            });
        }
    }
}
