//! What Terragrunt overlooks of the mistakes that its tables find, and what depends on its version.

use super::fixes;
use crate::db::{Files, ParsedFile};
use crate::diagnostic::{Diagnostic, Severity};
use crate::messages::{
    deprecated_attribute, invalid_label, missing_attribute, unknown_attribute, unknown_block,
    value_not_permitted,
};
use crate::table_checker::Item;
use crate::terragrunt::Readers;
use crate::terragrunt::readers::own_unit;
use crate::terragrunt::settings::may_merge_deeply;
use crate::version::Constraint;
use std::path::Path;

/// Returns how a mistake in `item` is reported, if at all.
pub(super) fn judge(item: Item<'_>, found: Diagnostic, files: Files<'_>) -> Option<Diagnostic> {
    let is_top_level = item.parent().is_none();
    let is_about_name = item.key().span == found.span;
    let is_overlooked = match found.lint {
        // It is only read once the dependency has a state.
        value_not_permitted::NAME => item.name() == "mock_outputs_merge_strategy_with_state",
        unknown_attribute::NAME | unknown_block::NAME => {
            is_about_name
                && item.parent().is_some_and(|block| {
                    block.parent().is_none() && matches!(block.name(), "unit" | "stack")
                })
        }
        invalid_label::NAME
            if is_top_level && item.name() == "include" && item.labels().is_empty() =>
        {
            let severity = Severity::error_if(requires_1_0(item.path(), files));
            return Some(found.at_most(severity).fix_if_any(fixes::include_label(item)));
        }
        deprecated_attribute::NAME if item.name() == fixes::MERGE_SWITCH => {
            return Some(found.fix_if_any(fixes::merge_strategy(item, files)));
        }
        deprecated_attribute::NAME
            if is_top_level && is_about_name && requires_1_0(item.path(), files) =>
        {
            return Some(
                unknown_attribute::not_allowed(item.key(), "the required version")
                    .help(found.message),
            );
        }
        missing_attribute::NAME if is_top_level && may_get_path_from_merge(item, &found, files) => {
            return None;
        }
        _ => false,
    };
    Some(found.at_most(Severity::warning_if(is_overlooked)))
}

/// Checks whether a `dependency` without a path may have one on the other side of a deep merge.
fn may_get_path_from_merge(block: Item<'_>, missing: &Diagnostic, files: Files<'_>) -> bool {
    let path = block.path();
    let lacks_path = block.name() == "dependency"
        && block.span() == missing.span
        && block.attribute("config_path").is_none();
    lacks_path && {
        let units = Readers::around(path, files).units(path, files);
        units.iter().filter_map(|unit| unit.configs.first()).any(|own| may_merge_deeply(own, files))
    }
}

/// Checks whether the configuration at `path` excludes the versions of Terragrunt before 1.0.
pub(super) fn requires_1_0(path: &Path, files: Files<'_>) -> bool {
    let configs = own_unit(path, files).map_or(vec![path.to_owned()], |unit| unit.configs.clone());
    let old_versions = configs.iter().find_map(|path| {
        let file = files.get::<ParsedFile>(path);
        let written =
            file.document()?.top_level().attribute("terragrunt_version_constraint")?.literal()?;
        Constraint::parse(&format!("{}, < 0.999", written.text)).ok()
    });
    old_versions.is_some_and(|constraint| constraint.is_contradictory())
}
