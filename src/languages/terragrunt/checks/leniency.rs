//! Adjusts the diagnostics of the schema to what Terragrunt really accepts.
//!
//! A diagnostic is dropped if another file can complete the code. A deprecated attribute
//! becomes an error if the required version has removed it. The fixes for deprecated forms are attached here.

use super::{include_label, merge_switch};
use crate::db::Files;
use crate::diagnostic::Diagnostic;
use crate::languages::table_checker::TableItem;
use crate::languages::terragrunt::ConfigReaders;
use crate::languages::terragrunt::model::settings::allowed_releases_at;
use crate::messages::{
    deprecated_attribute, invalid_label, missing_attribute, unknown_attribute, unlabeled_include,
};
use crate::version::MinorRelease;

/// The release that removed the deprecated top-level attributes, such as `skip` and `retryable_errors`.
const REMOVAL_RELEASE: MinorRelease = MinorRelease::new(0, 93);

/// Returns a diagnostic in `item` with the severity and the fix that apply in Terragrunt, or `None` to drop
/// the diagnostic.
pub(super) fn adjust_diagnostic(
    item: TableItem<'_>,
    diagnostic: Diagnostic,
    files: Files<'_>,
) -> Option<Diagnostic> {
    let is_top_level = item.parent().is_none();
    let is_about_name = item.key().span == diagnostic.span;

    match diagnostic.lint {
        // `include { … }` is only deprecated.
        invalid_label::NAME
            if is_top_level && item.name() == "include" && item.labels().is_empty() =>
        {
            let deprecation = unlabeled_include::missing_label(diagnostic.span);
            Some(deprecation.fix_if_any(include_label::fix(item)))
        }
        deprecated_attribute::NAME if item.name() == merge_switch::MERGE_SWITCH => {
            Some(diagnostic.fix_if_any(merge_switch::fix(item, files)))
        }
        deprecated_attribute::NAME
            if is_top_level
                && is_about_name
                && allowed_releases_at(item.path(), files).is_at_least(REMOVAL_RELEASE) =>
        {
            let error = unknown_attribute::not_allowed(item.key(), "the required version");
            Some(error.help(diagnostic.message))
        }
        missing_attribute::NAME
            if is_top_level && may_get_path_from_merge(item, &diagnostic, files) =>
        {
            None
        }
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
