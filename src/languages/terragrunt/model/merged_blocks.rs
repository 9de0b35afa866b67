//! Finds out whether a unit or a file that it includes may have a block.

use super::placement::may_run_in_copy;
use super::unit::TerragruntUnit;
use crate::db::{Files, ParsedFile};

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
