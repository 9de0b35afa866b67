//! Adjusts the diagnostics of the schema to what Terragrunt really accepts.
//!
//! A diagnostic is dropped if Terragrunt overlooks the mistake, or if another file can complete the code.

use super::{include_label, merge_switch, retries};
use crate::db::Files;
use crate::diagnostic::Diagnostic;
use crate::languages::table_checker::TableItem;
use crate::languages::terragrunt::ConfigReaders;
use crate::messages::{deprecated_attribute, invalid_label, missing_attribute, out_of_bounds};

/// Returns a diagnostic in `item` with the fix that applies in Terragrunt, or `None` to drop
/// the diagnostic.
pub(super) fn adjust_diagnostic(
    item: TableItem<'_>,
    diagnostic: Diagnostic,
    files: Files<'_>,
) -> Option<Diagnostic> {
    let is_top_level = item.parent().is_none();

    match diagnostic.lint {
        // That is only deprecated, which `top_level` reports.
        invalid_label::NAME if is_top_level && include_label::is_missing(item) => None,
        deprecated_attribute::NAME if item.name() == merge_switch::MERGE_SWITCH => {
            Some(diagnostic.fix_if_any(merge_switch::fix(item, files)))
        }
        missing_attribute::NAME
            if is_top_level && may_get_path_from_merge(item, &diagnostic, files) =>
        {
            None
        }
        out_of_bounds::NAME if retries::is_never_used(item, files) => None,
        _ => Some(diagnostic),
    }
}

/// Checks whether a diagnostic is about a missing `config_path` that a deep merge may add. The path can be
/// in a `dependency` block with the same label in another file of the unit.
fn may_get_path_from_merge(
    block: TableItem<'_>,
    diagnostic: &Diagnostic,
    files: Files<'_>,
) -> bool {
    let path = block.path();
    let lacks_path = block.name() == "dependency"
        && block.span() == diagnostic.span
        && block.attribute("config_path").is_none();
    if !lacks_path {
        return false;
    }

    let units = ConfigReaders::around(path, files).units_using(path, files);
    units.iter().any(|unit| unit.may_merge_deeply)
}
