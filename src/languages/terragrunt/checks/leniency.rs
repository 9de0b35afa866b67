//! Adjusts the diagnostics of the schema to what Terragrunt really accepts.
//!
//! A diagnostic is dropped or becomes a warning if Terragrunt accepts the code. A deprecated attribute
//! becomes an error if the required version has removed it. The fixes for deprecated forms are attached here.

use super::{include_label, merge_switch};
use crate::db::Files;
use crate::diagnostic::Diagnostic;
use crate::languages::table_checker::TableItem;
use crate::languages::terragrunt::ConfigReaders;
use crate::languages::terragrunt::settings::required_version;
use crate::messages::{
    deprecated_attribute, invalid_label, missing_attribute, unknown_attribute, unknown_block,
    unlabeled_include, value_not_permitted,
};
use crate::version::MinorRelease;

/// The release that removed the deprecated top-level attributes, such as `skip` and `retryable_errors`.
const REMOVAL_RELEASE: MinorRelease = MinorRelease::new(0, 93);

/// A case in which Terragrunt differs from its schema.
enum SchemaException {
    /// The code is a mistake, but Terragrunt does not reject it right away.
    Tolerated,
    /// `include { … }`, which is only deprecated.
    UnlabeledInclude,
    /// The deprecated [`merge_switch::MERGE_SWITCH`], which has a fix.
    MergeSwitch,
    /// A deprecated attribute that the required version has removed.
    RemovedAttribute,
    /// A `dependency` block whose `config_path` may be in another file.
    PathFromMerge,
}

/// Returns a diagnostic in `item` with the severity and the fix that apply in Terragrunt, or `None` to drop
/// the diagnostic.
pub(super) fn adjust_diagnostic(
    item: TableItem<'_>,
    diagnostic: Diagnostic,
    files: Files<'_>,
) -> Option<Diagnostic> {
    let Some(exception) = find_exception(item, &diagnostic, files) else { return Some(diagnostic) };

    match exception {
        SchemaException::Tolerated => Some(diagnostic.warning()),
        SchemaException::UnlabeledInclude => {
            let deprecation = unlabeled_include::missing_label(diagnostic.span);
            Some(deprecation.fix_if_any(include_label::fix(item)))
        }
        SchemaException::MergeSwitch => Some(diagnostic.fix_if_any(merge_switch::fix(item, files))),
        SchemaException::RemovedAttribute => {
            let error = unknown_attribute::not_allowed(item.key(), "the required version");
            Some(error.help(diagnostic.message))
        }
        SchemaException::PathFromMerge => None,
    }
}

/// Returns the exception that applies to a diagnostic in `item`, if there is one.
fn find_exception(
    item: TableItem<'_>,
    diagnostic: &Diagnostic,
    files: Files<'_>,
) -> Option<SchemaException> {
    let is_top_level = item.parent().is_none();
    let is_about_name = item.key().span == diagnostic.span;

    match diagnostic.lint {
        // Terragrunt only reads the merge strategy once the dependency has a state.
        value_not_permitted::NAME if item.name() == merge_switch::MERGE_STRATEGY => {
            Some(SchemaException::Tolerated)
        }
        // Terragrunt accepts unknown items in the `unit` and `stack` blocks of a stack.
        unknown_attribute::NAME | unknown_block::NAME
            if is_about_name && is_directly_in_component(item) =>
        {
            Some(SchemaException::Tolerated)
        }
        invalid_label::NAME
            if is_top_level && item.name() == "include" && item.labels().is_empty() =>
        {
            Some(SchemaException::UnlabeledInclude)
        }
        deprecated_attribute::NAME if item.name() == merge_switch::MERGE_SWITCH => {
            Some(SchemaException::MergeSwitch)
        }
        deprecated_attribute::NAME
            if is_top_level
                && is_about_name
                && required_version(item.path(), files).is_at_least(REMOVAL_RELEASE) =>
        {
            Some(SchemaException::RemovedAttribute)
        }
        missing_attribute::NAME
            if is_top_level && may_get_path_from_merge(item, diagnostic, files) =>
        {
            Some(SchemaException::PathFromMerge)
        }
        _ => None,
    }
}

/// Checks whether an item is directly in a `unit` or `stack` block at the top level.
fn is_directly_in_component(item: TableItem<'_>) -> bool {
    let Some(block) = item.parent() else { return false };
    block.parent().is_none() && matches!(block.name(), "unit" | "stack")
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
