//! Looks for a block in the files that are merged with a configuration.
//!
//! A shared `root.hcl` can refer to `dependency.vpc` although the block is in the units that include it.

use crate::db::{Files, ParsedFile};
use crate::languages::terragrunt::placement::may_run_in_copy;
use crate::languages::terragrunt::{ConfigReaders, TerragruntUnit};
use std::path::Path;

/// Checks whether any unit that uses the configuration at `path` may have a block with this type and label.
pub(super) fn may_exist(path: &Path, block_type: &str, label: &str, files: Files<'_>) -> bool {
    let units = ConfigReaders::around(path, files).units_using(path, files);

    // If no unit is known to include the file, the units that do may have any block.
    units.is_empty() || units.iter().any(|unit| may_define(unit, block_type, label, files))
}

/// Checks whether a unit may have a block with this type and label.
pub(crate) fn may_define(
    unit: &TerragruntUnit,
    block_type: &str,
    label: &str,
    files: Files<'_>,
) -> bool {
    unit.has_unknown_include
        || unit.merged.iter().any(|file| may_have_block(&files.get(&file.path), block_type, label))
        || (unit.instance.is_none()
            && unit.configs.first().is_some_and(|config| may_run_in_copy(config, files)))
}

/// Checks whether a file may have a block with this type and label. A file in JSON or with syntax errors
/// may have any block.
fn may_have_block(file: &ParsedFile, block_type: &str, label: &str) -> bool {
    let Some(document) = file.valid_document() else { return true };
    if document.is_json() {
        return true;
    }

    document
        .top_level()
        .blocks(block_type, 1)
        .any(|block| block.label().is_none_or(|block_label| block_label.text == label))
}
