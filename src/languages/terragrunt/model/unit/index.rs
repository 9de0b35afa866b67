//! The units of a repository, and which of them run a module.

use super::{TerragruntUnit, find_unit_file};
use crate::db::{Derived, Files, parent};
use crate::languages::terragrunt::model::placement::is_only_copied;
use crate::languages::terragrunt::model::stacks::StackIndex;
use foldhash::{HashMap, HashSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The units of the repository at a root.
#[derive(Default)]
pub(crate) struct UnitIndex {
    /// All units and instances, except the units that are only included or copied.
    pub(crate) units: Vec<Arc<TerragruntUnit>>,
    /// The units that only run as instances, as they would be in their own directories.
    pub(crate) only_copied: Vec<Arc<TerragruntUnit>>,
    /// The units that have a local module as a source, by the directory of the module.
    units_by_module: HashMap<PathBuf, Vec<Arc<TerragruntUnit>>>,
    /// The units with [`TerragruntUnit::possible_modules`].
    uncertain_units: Vec<Arc<TerragruntUnit>>,
}

impl Derived for UnitIndex {
    fn derive(root: &Path, files: Files<'_>) -> Self {
        let mut index = Self::default();
        for unit in find_units(root, files) {
            if unit.instance.is_none() && is_only_copied(&unit.configs[0], files) {
                index.only_copied.push(unit);
            } else {
                index.add(unit);
            }
        }
        index
    }
}

impl UnitIndex {
    /// Returns the units of the repository that contains `directory`.
    pub(crate) fn around(directory: &Path, files: Files<'_>) -> Arc<Self> {
        files.get(&files.repository(directory))
    }

    /// Returns the units that run or may run the module in the directory `module`.
    pub(crate) fn units_running<'a>(
        &'a self,
        module: &'a Path,
    ) -> impl Iterator<Item = &'a Arc<TerragruntUnit>> {
        let certain_units = self.units_by_module.get(module).into_iter().flatten();
        let possible_units = self
            .uncertain_units
            .iter()
            .filter(move |unit| unit.may_run(module) && !unit.certainly_runs(module));
        certain_units.chain(possible_units)
    }

    fn add(&mut self, unit: Arc<TerragruntUnit>) {
        for module in &unit.modules {
            self.units_by_module.entry(module.clone()).or_default().push(Arc::clone(&unit));
        }
        if !unit.possible_modules.is_empty() {
            self.uncertain_units.push(Arc::clone(&unit));
        }
        self.units.push(unit);
    }
}

fn find_units(root: &Path, files: Files<'_>) -> Vec<Arc<TerragruntUnit>> {
    let mut units: Vec<Arc<TerragruntUnit>> = Vec::new();
    let tree = files.tree(root);
    for (directory, _) in &tree.directories {
        if find_unit_file(directory, files).is_some() {
            units.push(files.get(directory));
        }
    }
    units.extend(tree.linked_units.iter().map(|path| files.get(parent(path))));
    units.retain(|unit| unit.instance.is_none());
    units.extend(
        files
            .get::<StackIndex>(root)
            .instances
            .iter()
            .map(|instance| files.get(&instance.directory)),
    );

    // A `terragrunt.hcl` that other units include is not run itself.
    let included_files: HashSet<PathBuf> =
        units.iter().flat_map(|unit| unit.configs.iter().skip(1).cloned()).collect();
    units
        .retain(|unit| unit.configs.first().is_some_and(|config| !included_files.contains(config)));
    units
}
