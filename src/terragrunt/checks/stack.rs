//! Checks the `source`, `path` and `values` of the `unit` and `stack` blocks of a stack.

use super::paths::{has_certain_root, is_missing};
use crate::db::parent;
use crate::diagnostic::Severity;
use crate::messages::{
    duplicate_definition, invalid_source, invalid_value, missing_argument, unknown_argument,
};
use crate::source::absolute;
use crate::span::Span;
use crate::table_checker::{TableChecker, TableItem};
use crate::terragrunt::VALUES_FILE;
use crate::terragrunt::components::{ReadValues, StackComponent};
use crate::terragrunt::evaluation::last_name;
use crate::terragrunt::placement::is_template;
use crate::terragrunt::settings::may_be_on;
use crate::types::Type;
use foldhash::HashMap;
use std::path::Path;

/// The span of each path so far, by the type of its block and its text.
type ComponentPaths<'a> = HashMap<(&'a str, String), Span>;

/// Checks each `unit` and `stack` block at the top level of a stack.
pub(super) fn check(checker: &mut TableChecker<'_>) {
    let mut paths = ComponentPaths::default();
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
        check_path(checker, block, component, &mut paths);
        check_source(checker, block, component);
        if let Some(copied) = component.configuration(checker.files) {
            check_values(checker, block, &copied);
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

/// Checks that the `path` of a block stays below the stack, and differs from the `earlier` paths.
fn check_path<'a>(
    checker: &mut TableChecker<'a>,
    block: TableItem<'a>,
    component: StackComponent<'_>,
    earlier: &mut ComponentPaths<'a>,
) {
    let Some(attribute) = block.attribute("path") else { return };
    let inferred = checker.type_of(attribute).as_str().map(str::to_owned);
    let Some(path) = inferred.or_else(|| component.evaluate_text("path", checker.files)) else {
        return;
    };

    let stack = parent(block.path());
    let is_below_stack = !path.is_empty()
        && !path.starts_with('/')
        && absolute(stack, path.as_ref()).starts_with(stack);
    if !is_below_stack {
        checker.report_invalid(attribute, "a relative path below the stack");
        return;
    }

    if let Some(first) = earlier.insert((block.name(), path.clone()), attribute.span()) {
        let duplicate = duplicate_definition::duplicate(attribute.span(), "path", &path, first);
        checker.report(attribute, duplicate);
    }
}

/// Checks that the `source` of a block is not empty, and that a local source has a configuration.
fn check_source<'a>(
    checker: &mut TableChecker<'a>,
    block: TableItem<'a>,
    component: StackComponent<'_>,
) {
    let files = checker.files;
    let Some(attribute) = block.attribute("source") else { return };
    if checker.type_of(attribute).as_str() == Some("") {
        checker.report_invalid(attribute, "a directory or an address");
        return;
    }

    let Some(source) = component.local_source(files) else { return };
    let stack = parent(block.path());
    let lacks = |name: &str| is_missing(stack, &format!("{source}/{name}"), files);
    let name = component.file_name();

    let diagnostic = if is_missing(stack, &source, files) {
        invalid_source::not_found(attribute.span(), last_name(&source))
    } else if lacks(name) && lacks(&format!("{name}.json")) && !may_skip_validation(block) {
        invalid_value::expected(attribute.span(), "source", &format!("a directory with `{name}`"))
    } else {
        return;
    };

    // The source may exist in the place that this stack is copied to.
    if is_template(block.path(), files) {
        return;
    }

    // A computed path can depend on where the repository starts, so only a literal path is an error.
    let is_certain = attribute.node.literal().is_some() && has_certain_root(block.path(), files);
    checker.report(attribute, diagnostic.at_most(Severity::error_if(is_certain)));
}

/// Checks whether a block has a setting with which Terragrunt accepts a source without a configuration.
fn may_skip_validation(block: TableItem<'_>) -> bool {
    may_be_on(block.node, "no_validation") || may_be_on(block.node, "no_dot_terragrunt_stack")
}

/// Compares the values of a block with the names that the `copied` configuration reads.
fn check_values<'a>(checker: &mut TableChecker<'a>, block: TableItem<'a>, copied: &Path) {
    let attribute = block.attribute("values");
    let given = match attribute {
        Some(attribute) => checker.type_of(attribute),
        None => Type::object([]),
    };

    let has_known_names = given.fields().is_some();
    let uses_values_of_source =
        attribute.is_none() && checker.files.file(parent(copied), VALUES_FILE).is_some();
    if !has_known_names || uses_values_of_source {
        return;
    }

    // An `autoinclude` may replace the expressions that read the values.
    if !block.select("autoinclude").is_empty() {
        return;
    }

    let read_values = ReadValues::of(copied, checker.files);
    let is_unset = |name: &&str| given.field(name).is_none();
    let mut missing: Vec<&str> =
        read_values.required.iter().map(String::as_str).filter(is_unset).collect();

    let mut diagnostics = Vec::new();
    let entries = attribute.and_then(|attribute| attribute.node.entries()).unwrap_or_default();
    for (key, _) in entries {
        if read_values.names.contains(&*key.text) {
            continue;
        }

        // Other files can read values too, so an unknown name is only reported if it looks like a typo.
        let unset_names = read_values.names.iter().map(String::as_str).filter(is_unset);
        let Some(intended) = checker.similar_name_budget.similar_name(&key.text, unset_names)
        else {
            continue;
        };

        // The typo is an error if it leaves a required value unset, and is reported in its place.
        let severity = Severity::error_if(missing.contains(&intended));
        let unknown = unknown_argument::of_stack(key.span, &key.text, intended);
        diagnostics.push(unknown.at_most(severity));
        missing.retain(|name| *name != intended);
    }

    if !missing.is_empty() {
        let span = attribute.map_or(block.span(), |attribute| attribute.key().span);
        diagnostics.push(missing_argument::missing(span, "value", &missing));
    }
    checker.report_in(block.file, diagnostics);
}
