//! Cycles of dependencies between units.

use super::Dependencies;
use crate::db::{Derived, Files};
use crate::messages::reference_cycle;
use crate::span::Span;
use crate::table_checker::Checker;
use crate::terragrunt::readers::runs_in_place;
use crate::terragrunt::texts::{relative, shown};
use crate::terragrunt::{Unit, Units};
use foldhash::{HashMap, HashSet};
use std::collections::VecDeque;
use std::iter::successors;
use std::path::{Path, PathBuf};

/// Maximum number of units that are searched for the shortest cycle of one unit.
const MAX_VISITED: usize = 32;

/// Reports a cycle that starts at a block of the unit's own configuration.
pub(super) fn check(checker: &mut Checker<'_>, unit: &Unit) {
    let files = checker.files;
    let root = files.repository(&unit.directory);
    let name = |directory: &Path| shown(&relative(&root, directory));
    let found = match shortest_cycle(&unit.directory, files) {
        Search::Found { header, units } => {
            let names: Vec<String> = units.iter().map(|directory| name(directory)).collect();
            Some(reference_cycle::cycle(header, &names))
        }
        Search::NoCycle => None,
        Search::TooManyUnits => {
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

enum Search {
    Found {
        /// The header of the first block of the cycle.
        header: Span,
        units: Vec<PathBuf>,
    },
    NoCycle,
    TooManyUnits,
}

fn shortest_cycle(start: &Path, files: Files<'_>) -> Search {
    let mut before: HashMap<PathBuf, PathBuf> = HashMap::default();
    let mut left = VecDeque::from([(start.to_owned(), None)]);
    while let Some((from, first_header)) = left.pop_front() {
        for next in &files.get::<Dependencies>(&from).all {
            let Some(header) = first_header.or(next.header) else { continue };
            if next.directory == start {
                let mut cycle: Vec<_> =
                    successors(Some(&from), |unit| before.get(*unit)).cloned().collect();
                cycle.reverse();
                return Search::Found { header, units: cycle };
            }
            if !before.contains_key(&next.directory) {
                before.insert(next.directory.clone(), from.clone());
                left.push_back((next.directory.clone(), Some(header)));
            }
        }
        if before.len() > MAX_VISITED {
            return Search::TooManyUnits;
        }
    }
    Search::NoCycle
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

    /// Uses Kosaraju's algorithm.
    fn derive(root: &Path, files: Files<'_>) -> Self {
        let mut dependents: HashMap<PathBuf, Vec<PathBuf>> = HashMap::default();
        let mut visited = HashSet::default();
        let mut finished = Vec::new();
        let units = files.get::<Units>(root);
        let mut stack: Vec<_> =
            units.all.iter().map(|unit| (unit.directory.clone(), false)).collect();
        while let Some((unit, is_finished)) = stack.pop() {
            if is_finished {
                finished.push(unit);
            } else if visited.insert(unit.clone()) {
                stack.push((unit.clone(), true));
                for next in &files.get::<Dependencies>(&unit).all {
                    dependents.entry(next.directory.clone()).or_default().push(unit.clone());
                    stack.push((next.directory.clone(), false));
                }
            }
        }
        let mut components = HashMap::default();
        for (number, first) in finished.into_iter().rev().enumerate() {
            let mut left = vec![first];
            while let Some(unit) = left.pop() {
                left.extend(dependents.remove(&unit).into_iter().flatten());
                components.entry(unit).or_insert(number);
            }
        }
        Self { numbers: components }
    }
}
