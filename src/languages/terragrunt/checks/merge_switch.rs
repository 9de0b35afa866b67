//! The fix for the deprecated switch that merges mocks with the state.
//!
//! ```hcl
//! mock_outputs_merge_with_state          = true      # before
//! mock_outputs_merge_strategy_with_state = "shallow" # after
//! ```

use super::TERRAGRUNT;
use crate::db::{Files, ParsedFile};
use crate::diagnostic::edit::{Edit, Fix};
use crate::languages::table_checker::TableItem;
use crate::languages::terragrunt::ConfigReaders;
use crate::languages::terragrunt::model::settings::allowed_releases_at;
use crate::schema::tool_deprecation::AffectedReleases;
use crate::semantic::types::constant_bool;
use std::path::Path;

/// The deprecated boolean attribute of a `dependency` block.
pub(super) const MERGE_SWITCH: &str = "mock_outputs_merge_with_state";

/// The attribute that replaces [`MERGE_SWITCH`].
pub(super) const MERGE_STRATEGY: &str = "mock_outputs_merge_strategy_with_state";

/// Returns the fix that replaces the [`MERGE_SWITCH`] by a strategy.
pub(super) fn fix(switch: TableItem<'_>, files: Files<'_>) -> Option<Fix> {
    let strategy = if constant_bool(switch.node)? { "\"shallow\"" } else { "\"no_merge\"" };

    if !all_releases_have_strategy(switch, files) {
        return None;
    }

    // A strategy takes precedence over the switch. If the block already has a strategy, or gets one
    // from another file, the switch may have no effect.
    if may_merge_with_strategy(switch.path(), files)
        || switch.parent()?.attribute(MERGE_STRATEGY).is_some()
    {
        return None;
    }

    let edits =
        [Edit::replace(switch.key().span, MERGE_STRATEGY), Edit::replace(switch.span(), strategy)];
    Some(Fix::unsafe_edits(format!("write `{MERGE_STRATEGY} = {strategy}`"), edits))
}

/// Checks whether all allowed releases have [`MERGE_STRATEGY`].
fn all_releases_have_strategy(switch: TableItem<'_>, files: Files<'_>) -> bool {
    let Some(body) = switch.parent().and_then(|block| block.body) else { return false };
    let Some(deprecation) = TERRAGRUNT.body(body).tool_deprecation(MERGE_SWITCH) else {
        return false;
    };
    deprecation.affected_among(&allowed_releases_at(switch.path(), files)) == AffectedReleases::All
}

/// Checks whether a unit may deeply merge the file at `path` with another file that sets [`MERGE_STRATEGY`].
fn may_merge_with_strategy(path: &Path, files: Files<'_>) -> bool {
    for unit in ConfigReaders::around(path, files).units_using(path, files) {
        let mut other_files = unit.merged.iter().filter(|file| file.path != path);
        if unit.may_merge_deeply
            && other_files.any(|file| may_set_merge_strategy(&file.path, files))
        {
            return true;
        }
    }
    false
}

/// Checks whether a `dependency` block in the file at `path` may have [`MERGE_STRATEGY`].
fn may_set_merge_strategy(path: &Path, files: Files<'_>) -> bool {
    let file = files.get::<ParsedFile>(path);
    let Some(document) = file.valid_document() else { return true };

    let mut blocks = document.top_level().blocks("dependency", 1);
    blocks.any(|block| block.attribute(MERGE_STRATEGY).is_some())
}
