//! Reports cycles of dependencies between units.
//!
//! ```hcl
//! dependency "db" { config_path = "../db" }   # in `app/terragrunt.hcl`
//! dependency "app" { config_path = "../app" } # in `db/terragrunt.hcl`
//! ```

use super::{CHECKED_FILE, UnitDependencies};
use crate::db::{Derived, Files};
use crate::diagnostic::Diagnostic;
use crate::languages::interface::cycles::{
    GraphCycle, TooManyVertices, components, shortest_cycle,
};
use crate::languages::table_checker::TableChecker;
use crate::languages::terragrunt::placement::is_run;
use crate::languages::terragrunt::{TerragruntUnit, UnitIndex};
use crate::messages::reference_cycle;
use crate::source::path::relative_path;
use crate::text::PathText;
use foldhash::HashMap;
use std::path::{Path, PathBuf};

/// Maximum number of units that are searched for the shortest cycle of one unit.
const MAX_VISITED: usize = 32;

/// Reports a cycle that starts at a block of the unit file.
pub(super) fn check(checker: &mut TableChecker<'_>, unit: &TerragruntUnit) {
    let files = checker.files;
    let Some(diagnostic) = find_cycle(unit, files) else { return };

    // In another directory, the paths lead to different units.
    if is_run(unit, files) {
        checker.report_in(CHECKED_FILE, [diagnostic]);
    }
}

/// Returns the diagnostic for the shortest cycle that starts at `unit`. Falls back to [`find_long_cycle`] if
/// the search visits too many units.
fn find_cycle(unit: &TerragruntUnit, files: Files<'_>) -> Option<Diagnostic> {
    let root = files.repository(&unit.directory);
    let edges_from = |directory: &PathBuf| {
        let mut edges = Vec::new();
        for dependency in &files.get::<UnitDependencies>(directory).targets {
            // A cycle is reported at its first block, so that block must be in the unit file.
            if *directory != unit.directory || dependency.header_in_unit_file.is_some() {
                edges.push((dependency.directory.clone(), dependency.header_in_unit_file));
            }
        }
        edges
    };

    match shortest_cycle(&unit.directory, edges_from, MAX_VISITED) {
        Ok(Some(GraphCycle { vertices, edge: header })) => {
            let names: Vec<String> =
                vertices.iter().map(|directory| unit_name(&root, directory)).collect();
            Some(reference_cycle::cycle(header?, &names))
        }
        Ok(None) => None,
        Err(TooManyVertices) => find_long_cycle(unit, &root, files),
    }
}

/// Returns the diagnostic for the first dependency of `unit` that leads back to `unit`.
///
/// This uses the components, which are computed once for the repository at `root`. They do not show the
/// other units of the cycle.
fn find_long_cycle(unit: &TerragruntUnit, root: &Path, files: Files<'_>) -> Option<Diagnostic> {
    let components = files.get::<DependencyComponents>(root);

    for dependency in &files.get::<UnitDependencies>(&unit.directory).targets {
        if let Some(header) = dependency.header_in_unit_file
            && components.are_connected(&unit.directory, &dependency.directory)
        {
            let from = unit_name(root, &unit.directory);
            let to = unit_name(root, &dependency.directory);
            return Some(reference_cycle::long_cycle(header, &from, &to));
        }
    }
    None
}

/// Returns the name of a unit for messages, which is its path from the root of the repository.
fn unit_name(root: &Path, directory: &Path) -> String {
    relative_path(root, directory).with_slashes()
}

/// The strongly connected components of a repository: the groups of units that all depend on each other.
#[derive(PartialEq, Eq)]
struct DependencyComponents {
    /// The component of each unit.
    ids_by_directory: HashMap<PathBuf, usize>,
}

impl DependencyComponents {
    /// Checks whether each of two units depends on the other.
    fn are_connected(&self, a: &Path, b: &Path) -> bool {
        let Some(id) = self.ids_by_directory.get(a) else { return false };
        self.ids_by_directory.get(b) == Some(id)
    }
}

impl Derived for DependencyComponents {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(root: &Path, files: Files<'_>) -> Self {
        let index = files.get::<UnitIndex>(root);
        let directories = index.units.iter().map(|unit| unit.directory.clone());
        let targets_of = |directory: &PathBuf| {
            let dependencies = files.get::<UnitDependencies>(directory);
            dependencies.targets.iter().map(|target| target.directory.clone()).collect()
        };
        Self { ids_by_directory: components(directories, targets_of) }
    }
}
