//! The mistakes in inputs, paths and cycles that only show once the files of a unit are merged.

use super::cycles::find_cycle;
use super::inputs::{passed_outputs, shared_inputs};
use super::paths::find_missing_dependency;
use crate::db::{Derived, Files};
use crate::languages::terragrunt::TerragruntUnit;
use crate::languages::terragrunt::model::evaluation::{ConfigFailure, UnitEvaluator};
use crate::languages::terragrunt::model::placement::is_run;
use crate::languages::terragrunt::model::unit::UnitDependencies;
use std::path::Path;

/// The mistakes of the unit in a directory.
pub(super) struct MergeMistakes(pub(super) Vec<ConfigFailure>);

impl Derived for MergeMistakes {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let unit = files.get::<TerragruntUnit>(directory);
        let dependencies = files.get::<UnitDependencies>(directory);

        // Only a message needs the secrets in mocks to be marked, which takes a search of the repository.
        let mut failures = passed_outputs::check(&unit, &dependencies, files);
        if !failures.is_empty() {
            let marked = UnitDependencies::read(&unit, &UnitEvaluator::for_messages(files));
            failures = passed_outputs::check(&unit, &marked, files);
        }
        failures.extend(shared_inputs::check(&unit, files));

        // The check of the unit file reports its own paths and cycles.
        let is_included = |file: &Path| !unit.is_configured_by(file);
        for dependency in dependencies.entries.iter().filter(|entry| is_included(&entry.file)) {
            let missing = find_missing_dependency(dependency, &unit, files);
            failures.extend(missing.map(|path| ConfigFailure::new(&dependency.file, path)));
        }
        failures.extend(find_cycle(&unit, &is_included, files));

        // An included or copied file runs with other files around it.
        failures.retain(|_| is_run(&unit, files));
        Self(failures)
    }
}
