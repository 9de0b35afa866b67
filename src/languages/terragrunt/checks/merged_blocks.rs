//! Looks for a block in the files that are merged with a configuration.
//!
//! A shared `root.hcl` can refer to `dependency.vpc` although the block is in the units that include it.

use crate::db::Files;
use crate::languages::terragrunt::ConfigReaders;
use crate::languages::terragrunt::model::merged_blocks::may_define;
use std::path::Path;

/// Checks whether any unit that uses the configuration at `path` may have a block with this type and label.
pub(super) fn may_exist(path: &Path, block_type: &str, label: &str, files: Files<'_>) -> bool {
    let units = ConfigReaders::around(path, files).units_using(path, files);

    // If no unit is known to include the file, the units that do may have any block.
    units.is_empty() || units.iter().any(|unit| may_define(unit, block_type, label, files))
}
