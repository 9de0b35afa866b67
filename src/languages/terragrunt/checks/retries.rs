//! Terragrunt only checks the numbers of a `retry` block after it has merged a unit with its includes.
//!
//! A shallow merge replaces the whole `errors` block. A deep merge pairs the `retry` blocks by their labels, and only
//! takes a number from the including file if it's positive.

use crate::db::{Files, ParsedFile};
use crate::languages::table_checker::TableItem;
use crate::languages::terragrunt::ConfigReaders;
use crate::languages::terragrunt::model::merge_strategy::{MergeStrategy, MergedFile};
use crate::languages::terragrunt::model::unit::TerragruntUnit;
use crate::semantic::eval::Number;
use crate::semantic::types::infer_constant;

/// Checks whether a `setting` of a `retry` block is out of bounds to no effect, because no unit ends up with its value.
pub(super) fn is_never_used(setting: TableItem<'_>, files: Files<'_>) -> bool {
    let Some(block) = setting.parent().filter(|block| block.name() == "retry") else {
        return false;
    };
    let Some(label) = block.label() else { return false };

    let units = ConfigReaders::around(setting.path(), files).units_using(setting.path(), files);
    !units.is_empty() && units.iter().all(|unit| may_be_replaced(setting, label, unit, files))
}

/// Checks whether a `unit` may get another value for the `setting` of the `retry` block with a `label`.
fn may_be_replaced(
    setting: TableItem<'_>,
    label: &str,
    unit: &TerragruntUnit,
    files: Files<'_>,
) -> bool {
    let Some(position) = unit.merged.iter().position(|file| file.path == setting.path()) else {
        return true;
    };
    let (higher, lower) = (&unit.merged[..position], &unit.merged[position + 1..]);

    let is_deep = |file: &MergedFile| file.strategy != MergeStrategy::Shallow;
    let has_valid_value =
        |file: &MergedFile| may_be_positive(&files.get(&file.path), label, setting.name());

    // A file with a higher priority replaces the value, or the whole block.
    let is_overridden = if is_deep(&unit.merged[position]) {
        higher.iter().any(has_valid_value)
    } else {
        higher.iter().any(|file| may_have_errors_block(&files.get(&file.path)))
    };

    // A deep merge skips the invalid value, so the included file's stays.
    let is_inherited = lower.iter().any(|file| is_deep(file) && has_valid_value(file));
    let may_inherit_unseen = unit.has_unknown_include && unit.may_merge_deeply;
    is_overridden || is_inherited || may_inherit_unseen
}

fn may_have_errors_block(file: &ParsedFile) -> bool {
    file.document().is_none_or(|document| document.top_level().find("errors").is_some())
}

/// Checks whether the `retry` block with a `label` in a `file` may set the attribute `name` to a positive number.
fn may_be_positive(file: &ParsedFile, label: &str, name: &str) -> bool {
    let Some(document) = file.valid_document() else { return true };

    let errors_blocks = document.top_level().blocks("errors", 0);
    let mut numbers = errors_blocks
        .flat_map(|errors| errors.items().blocks("retry", 1))
        .filter(|retry| retry.label().is_some_and(|written| written.text == label))
        .filter_map(|retry| retry.attribute(name))
        .map(|attribute| infer_constant(attribute).value);
    numbers.any(|value| value.as_number().is_none_or(|number| *number > Number::from(0_u64)))
}
