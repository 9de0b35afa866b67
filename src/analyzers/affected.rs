//! The files that a change of others can break.

use crate::unit::{Files, parent};
use foldhash::{HashMap, HashSet};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::ptr;

/// Returns the files of the units of the `changed` files, and of all units that depend on them.
pub(crate) fn affected(changed: &[&Path], files: Files<'_>) -> BTreeSet<PathBuf> {
    let roots: BTreeSet<_> = changed.iter().map(|path| files.repository(parent(path))).collect();
    let trees: Vec<_> = roots.iter().map(|root| files.tree(root)).collect();
    let all = trees.iter().flat_map(|tree| tree.files()).map(|entry| &*entry.path);
    let (mut units, mut seen) = (Vec::new(), HashSet::default());
    let mut dependents: HashMap<PathBuf, Vec<usize>> = HashMap::default();
    for path in all.chain(changed.iter().copied()) {
        let Some(analyzer) = super::of(path, files) else { continue };
        let Some(unit) = analyzer.unit_of(path, files) else { continue };
        if seen.insert((ptr::from_ref(analyzer), unit.clone())) {
            let members = analyzer.members(&unit, files);
            for needed in
                members.iter().chain([&unit]).cloned().chain(analyzer.dependencies(&unit, files))
            {
                dependents.entry(needed).or_default().push(units.len());
            }
            units.push(Some((unit, members)));
        }
    }
    let mut left: Vec<PathBuf> = changed.iter().flat_map(|path| files.aliases(path)).collect();
    left.extend(changed.iter().filter_map(|path| super::of(path, files)?.unit_of(path, files)));
    let mut affected = BTreeSet::new();
    while let Some(path) = left.pop() {
        let reached = dependents.remove(&path).into_iter().flatten();
        for (unit, members) in reached.filter_map(|at| units[at].take()) {
            left.push(unit);
            affected.extend(members);
        }
    }
    affected
}
