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
    let Some(label) =
        setting.parent().filter(|block| block.name() == "retry").and_then(TableItem::label)
    else {
        return false;
    };

    let units = ConfigReaders::around(setting.path(), files).units_using(setting.path(), files);
    !units.is_empty() && units.iter().all(|unit| may_be_replaced(setting, label, unit, files))
}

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
    let has_errors_block = |file: &MergedFile| {
        files
            .get::<ParsedFile>(&file.path)
            .document()
            .is_none_or(|it| it.top_level().find("errors").is_some())
    };

    let is_overridden = if is_deep(&unit.merged[position]) {
        higher.iter().any(has_valid_value)
    } else {
        higher.iter().any(has_errors_block)
    };
    is_overridden
        || lower.iter().any(|file| is_deep(file) && has_valid_value(file))
        || (unit.has_unknown_include && unit.may_merge_deeply)
}

/// Checks whether the `retry` block with a `label` in a `file` may set the attribute `name` to a positive number.
fn may_be_positive(file: &ParsedFile, label: &str, name: &str) -> bool {
    let Some(document) = file.valid_document() else { return true };

    let blocks =
        document.top_level().blocks("errors", 0).flat_map(|it| it.items().blocks("retry", 1));
    blocks
        .filter(|block| block.label().is_some_and(|it| it.text == label))
        .filter_map(|block| block.attribute(name))
        .any(|value| {
            infer_constant(value).value.as_number().is_none_or(|it| *it > Number::from(0_u64))
        })
}
