//! Reports a variable file that Terragrunt deletes from the copy, because it writes `variables` blocks to that name.
//!
//! ```hcl
//! generate "settings" {
//!   path = "terragrunt.auto.tfvars" # Terraform never sees this file
//! }
//! ```

use super::place_of_source;
use crate::db::{EntryKind, Files};
use crate::languages::terraform::deployment::unit_files::{CopiedEntry, UnitFiles};
use crate::languages::terragrunt::TerragruntUnit;
use crate::languages::terragrunt::model::evaluation::ConfigFailure;
use crate::messages::duplicate_definition;
use crate::version::MinorRelease;
use std::path::Path;

const RESERVED_NAMES: [&str; 2] = ["terragrunt.auto.tfvars", "terragrunt.auto.tfvars.json"];

/// The first release that reserves the names without an experiment.
const FIRST_RELEASE: MinorRelease = MinorRelease::new(1, 3);

/// Checks the generated and the copied files of a unit. Its module may be remote.
pub(super) fn check(unit: &TerragruntUnit, files: Files<'_>) -> Vec<ConfigFailure> {
    if unit.copy.is_turned_off || !unit.allowed_releases(files).is_at_least(FIRST_RELEASE) {
        return Vec::new();
    }
    RESERVED_NAMES.iter().filter_map(|name| check_name(name, unit, files)).collect()
}

fn check_name(name: &str, unit: &TerragruntUnit, files: Files<'_>) -> Option<ConfigFailure> {
    let path = Path::new(name);
    let mut writers = unit.generators.iter().filter(|generator| !generator.action.removes());
    if let Some(generator) = writers.rfind(|generator| generator.path == path) {
        let diagnostic = duplicate_definition::reserved_by_terragrunt(generator.header, name);
        return generator.is_certain.then(|| ConfigFailure::new(&generator.origin, diagnostic));
    }

    let (CopiedEntry::FromSource(original) | CopiedEntry::FromUnit(original)) =
        UnitFiles::of(unit, files).entry(path)
    else {
        return None;
    };

    // An ignored file may be left from an earlier run on this machine.
    if files.is_ignored(&original, EntryKind::File) {
        return None;
    }
    let (file, span) = place_of_source(unit, files);
    Some(ConfigFailure::new(&file, duplicate_definition::reserved_by_terragrunt(span, name)))
}
