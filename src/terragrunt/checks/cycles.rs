//! Cycles of dependencies between units.

use super::Dependencies;
use super::dependencies::Dependency;
use crate::analysis::cycles::{Cycle, TooManyVertices, components, shortest_cycle};
use crate::db::{Derived, Files};
use crate::messages::reference_cycle;
use crate::table_checker::Checker;
use crate::terragrunt::evaluation::{relative, shown};
use crate::terragrunt::readers::runs_in_place;
use crate::terragrunt::{Unit, Units};
use foldhash::HashMap;
use std::path::{Path, PathBuf};

/// Maximum number of units that are searched for the shortest cycle of one unit.
const MAX_VISITED: usize = 32;

/// Reports a cycle that starts at a block of the unit's own configuration.
pub(super) fn check(checker: &mut Checker<'_>, unit: &Unit) {
    let files = checker.files;
    let root = files.repository(&unit.directory);
    let name = |directory: &Path| shown(&relative(&root, directory));
    let edges_from = |directory: &PathBuf| {
        let dependencies = files.get::<Dependencies>(directory);
        // A cycle is reported where its first block is written.
        let can_follow = |next: &&Dependency| *directory != unit.directory || next.header.is_some();
        dependencies
            .all
            .iter()
            .filter(can_follow)
            .map(|next| (next.directory.clone(), next.header))
            .collect()
    };
    let found = match shortest_cycle(&unit.directory, edges_from, MAX_VISITED) {
        Ok(Some(Cycle { vertices, edge: header })) => {
            let names: Vec<String> = vertices.iter().map(|directory| name(directory)).collect();
            header.map(|header| reference_cycle::cycle(header, &names))
        }
        Ok(None) => None,
        Err(TooManyVertices) => {
            let components = files.get::<Components>(&root);
            files.get::<Dependencies>(&unit.directory).all.iter().find_map(|next| {
                let header = next
                    .header
                    .filter(|_| components.are_connected(&unit.directory, &next.directory))?;
                Some(reference_cycle::long_cycle(
                    header,
                    &name(&unit.directory),
                    &name(&next.directory),
                ))
            })
        }
    };
    let path = &checker.unit.paths[0];
    checker.report_in(0, found.filter(|_| runs_in_place(path, files)));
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
