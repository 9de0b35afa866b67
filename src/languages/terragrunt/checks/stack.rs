//! Checks the `source`, `path` and `values` of the `unit` and `stack` blocks of a stack.

use super::stack_values;
use crate::db::{Files, parent};
use crate::diagnostic::Severity;
use crate::languages::table_checker::{TableChecker, TableItem};
use crate::languages::terragrunt::TerragruntUnit;
use crate::languages::terragrunt::model::missing_paths::{
    has_certain_root, is_missing, missing_part,
};
use crate::languages::terragrunt::model::placement::may_run_in_copy;
use crate::languages::terragrunt::model::settings::may_be_true;
use crate::languages::terragrunt::model::stacks::StackComponent;
use crate::languages::terragrunt::model::unit::UnitPlace;
use crate::messages::{duplicate_definition, invalid_source, invalid_value};
use crate::semantic::types::Type;
use crate::source::absolute;
use crate::span::Span;
use foldhash::HashMap;

/// The `path` of a block. Two blocks only clash if they also have the same type.
#[derive(PartialEq, Eq, Hash)]
struct ComponentPath<'a> {
    block_type: &'a str,
    path: String,
}

/// Checks each `unit` and `stack` block at the top level of a stack.
pub(super) fn check(checker: &mut TableChecker<'_>) {
    let stack = checker.files.get::<TerragruntUnit>(checker.directory);
    let place = UnitPlace::of(&stack);

    let mut earlier_paths = HashMap::default();
    for block in checker.unit.top_level() {
        if !block.is_block || !matches!(block.name(), "unit" | "stack") {
            continue;
        }

        if let Some(values) = block.attribute("values") {
            checker.expect_kind(values, Type::is_keyed, "an object");
        }

        if !is_generated_once(checker, block) {
            continue;
        }

        let component = StackComponent { block: block.node, stack: block.path() };
        check_path(checker, block, component, place, &mut earlier_paths);
        check_source(checker, block, component, place);
        if let Some(copied_config) = component.configuration(place, checker.files) {
            stack_values::check(checker, block, &copied_config);
        }
    }
}

/// Checks whether a block certainly generates one copy. With `enabled` or `expansion`, there may be none or
/// several.
fn is_generated_once<'a>(checker: &mut TableChecker<'a>, block: TableItem<'a>) -> bool {
    if let Some(enabled) = block.attribute("enabled")
        && checker.type_of(enabled).as_bool() != Some(true)
    {
        return false;
    }
    !block.children().any(|item| item.name() == "expansion")
}

/// Checks that the `path` of a block stays below the stack, and differs from the `earlier_paths`.
fn check_path<'a>(
    checker: &mut TableChecker<'a>,
    block: TableItem<'a>,
    component: StackComponent<'_>,
    place: UnitPlace<'_>,
    earlier_paths: &mut HashMap<ComponentPath<'a>, Span>,
) {
    let Some(attribute) = block.attribute("path") else { return };
    let inferred_path = checker.type_of(attribute).as_str().map(str::to_owned);
    let Some(path) =
        inferred_path.or_else(|| component.evaluate_text("path", place, checker.files))
    else {
        return;
    };

    let stack_directory = parent(block.path());
    let is_below_stack = !path.is_empty()
        && !path.starts_with('/')
        && absolute(stack_directory, path.as_ref()).starts_with(stack_directory);
    if !is_below_stack {
        checker.report_invalid(attribute, "a relative path below the stack");
        return;
    }

    let key = ComponentPath { block_type: block.name(), path: path.clone() };
    if let Some(earlier_span) = earlier_paths.insert(key, attribute.span()) {
        let diagnostic =
            duplicate_definition::duplicate(attribute.span(), "path", &path, earlier_span);
        checker.report(attribute, diagnostic);
    }
}

/// Checks that the `source` of a block is not empty, and that a local source has a configuration.
fn check_source<'a>(
    checker: &mut TableChecker<'a>,
    block: TableItem<'a>,
    component: StackComponent<'_>,
    place: UnitPlace<'_>,
) {
    let files = checker.files;
    let Some(attribute) = block.attribute("source") else { return };
    if checker.type_of(attribute).as_str() == Some("") {
        checker.report_invalid(attribute, "a directory or an address");
        return;
    }

    let Some(source) = component.local_source(place, files) else { return };
    let stack_directory = place.directory;
    let name = component.file_name();
    let diagnostic = if is_missing(stack_directory, &source, files) {
        invalid_source::not_found(attribute.span(), &missing_part(stack_directory, &source, files))
    } else if lacks_configuration(component, place, &source, files) && !may_skip_validation(block) {
        invalid_value::expected(attribute.span(), "source", &format!("a directory with `{name}`"))
    } else {
        return;
    };

    // The source may exist in the place that this stack is copied to.
    let is_placed = place.instance.is_some() || !may_run_in_copy(block.path(), files);
    if !is_placed || may_be_true(block.node, "update_source_with_cas") {
        return;
    }

    // A computed path can depend on where the repository starts, so only a literal path is an error.
    let is_certain = attribute.node.literal().is_some() && has_certain_root(block.path(), files);
    checker.report(attribute, diagnostic.at_most(Severity::error_if(is_certain)));
}

/// Checks whether the directory `source` lacks the configuration that a block copies, also in JSON.
fn lacks_configuration(
    component: StackComponent<'_>,
    place: UnitPlace<'_>,
    source: &str,
    files: Files<'_>,
) -> bool {
    let stack_directory = place.directory;
    let path = format!("{source}/{}", component.file_name());
    is_missing(stack_directory, &path, files)
        && is_missing(stack_directory, &format!("{path}.json"), files)
}

/// Checks whether a block has a setting with which Terragrunt accepts a source without a configuration.
fn may_skip_validation(block: TableItem<'_>) -> bool {
    may_be_true(block.node, "no_validation") || may_be_true(block.node, "no_dot_terragrunt_stack")
}
