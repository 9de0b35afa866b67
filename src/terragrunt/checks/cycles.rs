//! Reports cycles of dependencies between units.

use super::dependencies::Dependency;
use super::{CHECKED_FILE, Dependencies};
use crate::analysis::cycles::{Cycle, TooManyVertices, components, shortest_cycle};
use crate::db::{Derived, Files};
use crate::diagnostic::Diagnostic;
use crate::messages::reference_cycle;
use crate::table_checker::Checker;
use crate::terragrunt::evaluation::{relative_path, with_slashes};
use crate::terragrunt::readers::runs_in_place;
use crate::terragrunt::{Unit, Units};
use foldhash::HashMap;
use std::path::{Path, PathBuf};

/// Maximum number of units that are searched for the shortest cycle of one unit.
const MAX_VISITED: usize = 32;

/// Reports a cycle that starts at a block of the unit's own configuration.
pub(super) fn check(checker: &mut Checker<'_>, unit: &Unit) {
    let files = checker.files;
    if let Some(cycle) = find_cycle(unit, files)
        && runs_in_place(&checker.unit.paths[CHECKED_FILE], files)
    {
        checker.report_in(CHECKED_FILE, [cycle]);
    }
}

/// Returns the diagnostic for the shortest cycle that starts at `unit`. Falls back to [`find_long_cycle`] if
/// the search visits too many units.
fn find_cycle(unit: &Unit, files: Files<'_>) -> Option<Diagnostic> {
    let root = files.repository(&unit.directory);
    let edges_from = |directory: &PathBuf| {
        let dependencies = files.get::<Dependencies>(directory);
        // A cycle is reported at its first `dependency` block, so that block must be in the unit's own file.
        let can_follow = |next: &&Dependency| *directory != unit.directory || next.header.is_some();
        let followed = dependencies.all.iter().filter(can_follow);
        followed.map(|next| (next.directory.clone(), next.header)).collect()
    };

    match shortest_cycle(&unit.directory, edges_from, MAX_VISITED) {
        Ok(Some(Cycle { vertices, edge: header })) => {
            let names: Vec<String> =
                vertices.iter().map(|directory| unit_name(&root, directory)).collect();
            Some(reference_cycle::cycle(header?, &names))
        }
        Ok(None) => None,
        Err(TooManyVertices) => find_long_cycle(unit, &root, files),
    }
}

/// Returns the diagnostic for the first dependency of `unit` that leads back to it. The components are
/// computed once for the repository at `root`, but do not show the other units of the cycle.
fn find_long_cycle(unit: &Unit, root: &Path, files: Files<'_>) -> Option<Diagnostic> {
    let components = files.get::<Components>(root);

    for next in &files.get::<Dependencies>(&unit.directory).all {
        if let Some(header) = next.header
            && components.are_connected(&unit.directory, &next.directory)
        {
            let from = unit_name(root, &unit.directory);
            let to = unit_name(root, &next.directory);
            return Some(reference_cycle::long_cycle(header, &from, &to));
        }
    }
    None
}

/// Returns the name of a unit for messages, which is its path from the root of the repository.
fn unit_name(root: &Path, directory: &Path) -> String {
    with_slashes(&relative_path(root, directory))
}

/// The strongly connected components of the units of a repository: a number for each directory.
#[derive(PartialEq, Eq)]
struct Components {
    numbers: HashMap<PathBuf, usize>,
}

impl Components {
    /// Checks whether each of two units depends on the other.
    fn are_connected(&self, a: &Path, b: &Path) -> bool {
        self.numbers.get(a).is_some_and(|component| self.numbers.get(b) == Some(component))
    }
}

impl Derived for Components {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(root: &Path, files: Files<'_>) -> Self {
        let units = files.get::<Units>(root);
        let targets_of = |unit: &PathBuf| {
            files.get::<Dependencies>(unit).all.iter().map(|next| next.directory.clone()).collect()
        };
        Self {
            numbers: components(units.all.iter().map(|unit| unit.directory.clone()), targets_of),
        }
    }
}
