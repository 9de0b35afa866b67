//! Finds the modules that keep their constraints until a person has finished the migration.
//!
//! A changed default or `id` is valid in both versions, so only the old version tells a later run that it's still to be
//! fixed. A module with such code is *held*, along with every root that reaches it and all modules of those roots.
//!
//! Unlike the modules of a [waiting](super::readiness) root, a held module gets all other migrations.

use super::obstacles::excluding_constraints;
use super::readiness::upgrade_diagnostics;
use crate::db::{Files, parent};
use crate::diagnostic::facts::SilentChange;
use crate::languages::terraform::model::Module;
use crate::languages::terraform::upgrade::{roots_before, upgrades};
use crate::project::Project;
use crate::project::file::{FilePurpose, ProjectFile};
use crate::text::PathText;
use foldhash::{HashMap, HashSet};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// Returns the held modules, each with the path of a file that holds it. The code must have been migrated.
pub(super) fn find_held_modules(
    modules: &BTreeSet<PathBuf>,
    project: &Project,
) -> HashMap<PathBuf, String> {
    let files = project.workspace.files();

    // The roots of a file that is not in the run are waiting already, unless the change is in a module that it calls.
    let may_hold =
        |file: &&ProjectFile| file.purpose != FilePurpose::Dependency || !file.obstacles.is_empty();

    let mut unfinished = Vec::new();
    for file in project.files.iter().filter(may_hold) {
        let mut changes = upgrade_diagnostics(file, project).map(|found| found.silent_change());
        if changes.any(|change| change == Some(SilentChange::NeedsOldVersion)) {
            unfinished.push((parent(&file.key), file.entry.path.with_slashes()));
        }
    }
    if unfinished.is_empty() {
        return HashMap::default();
    }

    let mut search = HeldModuleSearch::new(modules, files);
    for (directory, path) in unfinished {
        search.hold(directory, &path);
    }
    search.held_modules
}

struct HeldModuleSearch<'f> {
    files: Files<'f>,
    /// The modules of the roots that aren't held yet.
    modules_by_root: HashMap<PathBuf, Vec<PathBuf>>,
    /// The modules whose roots are held.
    visited: HashSet<PathBuf>,
    held_modules: HashMap<PathBuf, String>,
}

impl<'f> HeldModuleSearch<'f> {
    fn new(modules: &BTreeSet<PathBuf>, files: Files<'f>) -> Self {
        let mut modules_by_root: HashMap<_, Vec<_>> = HashMap::default();
        for module in modules {
            for root in roots_of(module, files) {
                modules_by_root.entry(root).or_default().push(module.clone());
            }
        }
        Self {
            files,
            modules_by_root,
            visited: HashSet::default(),
            held_modules: HashMap::default(),
        }
    }

    /// Holds the module in `directory` and everything that runs with it, because of the file at `path`.
    fn hold(&mut self, directory: &Path, path: &str) {
        let mut pending = vec![directory.to_owned()];
        while let Some(module) = pending.pop() {
            if !self.visited.insert(module.clone()) {
                continue;
            }

            let mut affected = vec![module.clone()];
            for root in roots_of(&module, self.files) {
                affected.extend(self.modules_by_root.remove(&root).unwrap_or_default());
                affected.push(root);
            }
            for other in affected {
                pending.extend(modules_bound_by(&other, self.files));
                self.held_modules.entry(other).or_insert_with(|| path.to_owned());
            }
        }
    }
}

fn roots_of(module: &Path, files: Files<'_>) -> BTreeSet<PathBuf> {
    let roots =
        upgrades(files).iter().flat_map(|upgrade| roots_before(module, &upgrade.address, files));
    roots.map(|root| root.directory).collect()
}

/// Returns the modules whose roots can't get the new version while the module in `directory` keeps its constraints.
fn modules_bound_by(directory: &Path, files: Files<'_>) -> Vec<PathBuf> {
    let module = files.get::<Module>(directory);

    let mut bound = modules_sharing_constraints(directory, files);
    if excluding_constraints(&module, files).next().is_some() {
        bound.push(directory.to_owned());
    }
    bound
}

/// Returns the other directories that have a file with the module's constraints, like a linked `versions.tf`.
pub(super) fn modules_sharing_constraints(directory: &Path, files: Files<'_>) -> Vec<PathBuf> {
    let module = files.get::<Module>(directory);
    let aliases = module.requirements.demands.iter().flat_map(|demand| files.aliases(&demand.path));
    aliases.map(|alias| parent(&alias).to_owned()).filter(|other| other != directory).collect()
}
