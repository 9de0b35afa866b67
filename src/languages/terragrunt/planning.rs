//! Decides whether Terragrunt plans a unit or a stack in its own directory.
//!
//! Some configurations only exist to be included by other units, or to be copied by stacks.

use super::model::placement::is_below_catalog;
use super::model::stacks::ReadValues;
use super::{ConfigReaders, STACK_FILE, StackIndex, TerragruntUnit, VALUES_FILE};
use crate::db::{Files, parent};
use crate::languages::terraform::model::{Declaration, Module};
use std::path::Path;

/// Checks whether the unit or the stack in `directory`, whose configuration is `config`, is planned there.
pub(super) fn is_planned_in(directory: &Path, config: &Path, files: Files<'_>) -> bool {
    // A file that needs `values.region` can only run where a stack has written the values.
    let lacks_values = !ReadValues::of(config, files).required.is_empty()
        && files.file(directory, VALUES_FILE).is_none();
    !lacks_values && !is_only_included(config, files) && !is_in_catalog(config, files)
}

/// Checks whether other units include a configuration, and nothing shows that it is run itself.
fn is_only_included(config: &Path, files: Files<'_>) -> bool {
    let readers = ConfigReaders::around(config, files);
    if !readers.is_included(config) {
        return false;
    }

    let unit = files.get::<TerragruntUnit>(parent(config));
    let Some(source) = unit.modules.first() else {
        // Without a local module, the file counts as a shared parent if all units that include it are
        // below it.
        let includers = readers.units_using(config, files);
        return includers.iter().all(|includer| includer.directory.starts_with(&unit.directory));
    };

    // With a local module, the file is only included if that module has nothing to plan.
    let module = files.get::<Module>(source);
    if module.directory == unit.directory {
        !module.declarations.iter().any(is_resource_or_call)
    } else {
        !module.has_primary_file()
    }
}

fn is_resource_or_call(declaration: &Declaration) -> bool {
    declaration.resource().is_some() || declaration.call().is_some()
}

/// Checks whether a unit or a stack only exists for stacks to copy it.
///
/// It has to be below `units`, `stacks` or `catalog`, since a source in another directory may also run on
/// its own.
fn is_in_catalog(config: &Path, files: Files<'_>) -> bool {
    let directory = parent(config);
    let collection = if config.ends_with(STACK_FILE) { "stacks" } else { "units" };

    let is_in_collection = directory.starts_with(files.repository(directory).join(collection))
        || is_below_catalog(directory, files);
    is_in_collection && StackIndex::around(config, files).copies(directory)
}
