//! Reports cycles of dependencies between units.
//!
//! ```hcl
//! dependency "db" { config_path = "../db" }   # in `app/terragrunt.hcl`
//! dependency "app" { config_path = "../app" } # in `db/terragrunt.hcl`
//! ```

use super::CHECKED_FILE;
use crate::db::{Derived, Files};
use crate::languages::interface::cycles::{
    GraphCycle, TooManyVertices, components, shortest_cycle,
};
use crate::languages::table_checker::TableChecker;
use crate::languages::terragrunt::model::evaluation::ConfigFailure;
use crate::languages::terragrunt::model::placement::is_run;
use crate::languages::terragrunt::model::unit::{UnitDependencies, UnitDependency};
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
    let Some(cycle) = find_cycle(unit, &|file| unit.is_configured_by(file), files) else { return };

    // In another directory, the paths lead to different units.
    if is_run(unit, files) {
        checker.report_in(CHECKED_FILE, [cycle.diagnostic]);
    }
}

/// Returns the shortest cycle that leaves `unit` through a block in a file for which `is_start` holds. Falls back to
/// [`find_long_cycle`] if the search visits too many units.
pub(super) fn find_cycle(
    unit: &TerragruntUnit,
    is_start: &dyn Fn(&Path) -> bool,
    files: Files<'_>,
) -> Option<ConfigFailure> {
    let dependencies = files.get::<UnitDependencies>(&unit.directory);
    let starts: Vec<_> =
        dependencies.entries.iter().filter(|entry| is_start(&entry.file)).collect();

    // A cycle is reported at its first block, so only the edges that leave the unit need their blocks.
    let edges_from = |directory: &PathBuf| {
        if *directory == unit.directory {
            return starts
                .iter()
                .filter_map(|start| Some((start.target.clone()?, Some(*start))))
                .collect();
        }
        let dependencies = files.get::<UnitDependencies>(directory);
        dependencies.targets().map(|target| (target.clone(), None)).collect()
    };

    match shortest_cycle(&unit.directory, edges_from, MAX_VISITED) {
        Ok(cycle) => {
            let GraphCycle { vertices: units, edge } = cycle?;
            let UnitDependency { file, header, .. } = edge?;
            let root = files.repository(&unit.directory);
            let names: Vec<String> =
                units.iter().map(|directory| unit_name(&root, directory)).collect();
            Some(ConfigFailure::new(file, reference_cycle::cycle(*header, &names)).involving(units))
        }
        Err(TooManyVertices) => find_long_cycle(unit, &starts, files),
    }
}

/// Returns the cycle for the first of the `starts` that leads back to `unit`.
///
/// This uses the components, which are computed once for the repository. They do not show the other units of the cycle.
fn find_long_cycle(
    unit: &TerragruntUnit,
    starts: &[&UnitDependency],
    files: Files<'_>,
) -> Option<ConfigFailure> {
    let root = files.repository(&unit.directory);
    let components = files.get::<DependencyComponents>(&root);

    for UnitDependency { target, file, header, .. } in starts {
        if let Some(target) = target
            && components.are_connected(&unit.directory, target)
        {
            let from = unit_name(&root, &unit.directory);
            let diagnostic = reference_cycle::long_cycle(*header, &from, &unit_name(&root, target));
            return Some(ConfigFailure::new(file, diagnostic).involving(vec![target.clone()]));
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
            files.get::<UnitDependencies>(directory).targets().cloned().collect()
        };
        Self { ids_by_directory: components(directories, targets_of) }
    }
}
