//! Drops or downgrades schema errors that Terragrunt itself accepts.
//!
//! Some deprecated forms were removed. They are errors if the configuration requires a version without
//! them. Their fixes are attached here too.

use super::fixes;
use crate::db::{Files, ParsedFile};
use crate::diagnostic::Diagnostic;
use crate::messages::{
    deprecated_attribute, invalid_label, missing_attribute, unknown_attribute, unknown_block,
    value_not_permitted,
};
use crate::table_checker::TableItem;
use crate::terragrunt::ConfigReaders;
use crate::terragrunt::settings::may_merge_deeply;
use crate::terragrunt::unit::own_unit;
use crate::version::{MinorRelease, VersionConstraint};
use std::path::Path;

/// Returns a diagnostic in `item` with the severity and the fix that apply in Terragrunt, or `None` to drop
/// it.
pub(super) fn adjust_diagnostic(
    item: TableItem<'_>,
    diagnostic: Diagnostic,
    files: Files<'_>,
) -> Option<Diagnostic> {
    let is_top_level = item.parent().is_none();
    let is_about_name = item.key().span == diagnostic.span;

    match diagnostic.lint {
        // Terragrunt only reads the merge strategy once the dependency has a state.
        value_not_permitted::NAME if item.name() == fixes::MERGE_STRATEGY => {
            Some(diagnostic.warning())
        }
        unknown_attribute::NAME | unknown_block::NAME
            if is_about_name && is_directly_in_component(item) =>
        {
            Some(diagnostic.warning())
        }
        // An `include` without a label is only deprecated.
        invalid_label::NAME
            if is_top_level && item.name() == "include" && item.labels().is_empty() =>
        {
            Some(diagnostic.warning().fix_if_any(fixes::include_label(item)))
        }
        deprecated_attribute::NAME if item.name() == fixes::MERGE_SWITCH => {
            Some(diagnostic.fix_if_any(fixes::merge_strategy(item, files)))
        }
        // Version 0.93 has removed deprecated attributes such as `skip` and `retryable_errors`.
        deprecated_attribute::NAME
            if is_top_level
                && is_about_name
                && required_version(item.path(), files).is_at_least(MinorRelease::new(0, 93)) =>
        {
            let removed = unknown_attribute::not_allowed(item.key(), "the required version");
            Some(removed.help(diagnostic.message))
        }
        missing_attribute::NAME
            if is_top_level && may_get_path_from_merge(item, &diagnostic, files) =>
        {
            None
        }
        _ => Some(diagnostic),
    }
}

/// Checks whether an item is directly in a `unit` or `stack` block at the top level.
fn is_directly_in_component(item: TableItem<'_>) -> bool {
    let Some(block) = item.parent() else { return false };
    block.parent().is_none() && matches!(block.name(), "unit" | "stack")
}

/// Checks whether a `dependency` without a path may have one on the other side of a deep merge.
fn may_get_path_from_merge(block: TableItem<'_>, missing: &Diagnostic, files: Files<'_>) -> bool {
    let path = block.path();
    let lacks_path = block.name() == "dependency"
        && block.span() == missing.span
        && block.attribute("config_path").is_none();
    if !lacks_path {
        return false;
    }

    let units = ConfigReaders::around(path, files).units_using(path, files);
    units
        .iter()
        .filter_map(|unit| unit.configs.first())
        .any(|own_config| may_merge_deeply(own_config, files))
}

/// Returns the `terragrunt_version_constraint` that applies to the configuration at `path`.
pub(super) fn required_version(path: &Path, files: Files<'_>) -> VersionConstraint {
    let configs = match own_unit(path, files) {
        Some(unit) => unit.configs.clone(),
        None => vec![path.to_owned()],
    };

    // The unit's own constraint comes first, and overrides the included constraints.
    configs.iter().find_map(|config| version_constraint(&files.get(config))).unwrap_or_default()
}

fn version_constraint(file: &ParsedFile) -> Option<VersionConstraint> {
    let attribute = file.document()?.top_level().attribute("terragrunt_version_constraint")?;
    VersionConstraint::parse(&attribute.literal()?.text).ok()
}
