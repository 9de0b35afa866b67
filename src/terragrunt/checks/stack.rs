//! Checks the `source`, `path` and `values` of the `unit` and `stack` blocks of a stack.

use super::paths::{has_certain_root, is_missing};
use crate::db::parent;
use crate::diagnostic::Severity;
use crate::messages::{
    duplicate_definition, invalid_source, invalid_value, missing_argument, unknown_argument,
};
use crate::source::absolute;
use crate::span::Span;
use crate::table_checker::{Checker, Item};
use crate::terragrunt::VALUES_FILE;
use crate::terragrunt::components::{Component, ReadValues};
use crate::terragrunt::readers::is_template;
use crate::terragrunt::settings::may_be_on;
use crate::types::Type;
use foldhash::HashMap;
use std::path::Path;

/// The span of each path so far, by the type of its block and its text.
type Paths<'a> = HashMap<(&'a str, String), Span>;

/// Checks each `unit` and `stack` block at the top level of a stack.
pub(super) fn check(checker: &mut Checker<'_>) {
    let mut paths = Paths::default();
    for block in checker.unit.top_level() {
        if !block.is_block || !matches!(block.name(), "unit" | "stack") {
            continue;
        }

        if let Some(values) = block.attribute("values") {
            checker.expect_kind(values, Type::is_keyed, "an object");
        }

        // With `enabled` or `expansion`, the block may be generated several times, or not at all.
        let may_be_off = block
            .attribute("enabled")
            .is_some_and(|enabled| checker.type_of(enabled).as_bool() != Some(true));
        if may_be_off || block.children().any(|item| item.name() == "expansion") {
            continue;
        }

        let component = Component { block: block.node, stack: block.path() };
        check_path(checker, block, component, &mut paths);
        check_source(checker, block, component);
        if let Some(copied) = component.configuration(checker.files) {
            check_values(checker, block, &copied);
        }
    }
}

/// Checks that the `path` of a block stays below the stack, and differs from the `earlier` ones.
fn check_path<'a>(
    checker: &mut Checker<'a>,
    block: Item<'a>,
    component: Component<'_>,
    earlier: &mut Paths<'a>,
) {
    let Some(attribute) = block.attribute("path") else { return };
    let inferred = checker.type_of(attribute).as_str().map(str::to_owned);
    let Some(path) = inferred.or_else(|| component.evaluate_text("path", checker.files)) else {
        return;
    };

    let stack = parent(block.path());
    if path.is_empty()
        || !absolute(stack, path.as_ref()).starts_with(stack)
        || path.starts_with('/')
    {
        checker.report_invalid(attribute, "a relative path below the stack");
    } else if let Some(first) = earlier.insert((block.name(), path.clone()), attribute.span()) {
        let duplicate = duplicate_definition::duplicate(attribute.span(), "path", &path, first);
        checker.report(attribute, duplicate);
    }
}

/// Checks that the `source` of a block is not empty, and that a local one has a configuration.
fn check_source<'a>(checker: &mut Checker<'a>, block: Item<'a>, component: Component<'_>) {
    let files = checker.files;
    let Some(attribute) = block.attribute("source") else { return };
    if checker.type_of(attribute).as_str() == Some("") {
        return checker.report_invalid(attribute, "a directory or an address");
    }

    let Some(source) = component.local_source(files) else { return };
    let stack = parent(block.path());
    let lacks = |name: &str| is_missing(stack, &format!("{source}/{name}"), files);
    let name = component.file_name();

    let diagnostic = if is_missing(stack, &source, files) {
        let last_name = source.trim_end_matches('/').rsplit('/').next().unwrap_or_default();
        invalid_source::not_found(attribute.span(), last_name)
    } else if lacks(name) && lacks(&format!("{name}.json")) && !may_skip_validation(block) {
        invalid_value::expected(attribute.span(), "source", &format!("a directory with `{name}`"))
    } else {
        return;
    };

    // The source may exist in the place that this stack is copied to.
    if is_template(block.path(), files) {
        return;
    }

    // A computed path can depend on where the repository starts, so only a literal one is an error.
    let is_certain = attribute.node.literal().is_some() && has_certain_root(block.path(), files);
    checker.report(attribute, diagnostic.at_most(Severity::error_if(is_certain)));
}

/// Checks whether a block has a setting with which Terragrunt accepts a source without a configuration.
fn may_skip_validation(block: Item<'_>) -> bool {
    may_be_on(block.node, "no_validation") || may_be_on(block.node, "no_dot_terragrunt_stack")
}

/// Compares the values of a block with those that the `copied` configuration reads.
fn check_values<'a>(checker: &mut Checker<'a>, block: Item<'a>, copied: &Path) {
    let attribute = block.attribute("values");
    let given = match attribute {
        Some(attribute) => checker.type_of(attribute),
        None => Type::object([]),
    };

    let has_own_values =
        attribute.is_none() && checker.files.file(parent(copied), VALUES_FILE).is_some();

    // Nothing is compared if the names are unknown, if the source has its own values, or if an `autoinclude`
    // may replace the expressions that read them.
    if given.fields().is_none() || has_own_values || !block.select("autoinclude").is_empty() {
        return;
    }

    let read = ReadValues::of(copied, checker.files);
    let is_unset = |name: &&str| given.field(name).is_none();
    let mut missing: Vec<&str> =
        read.required.iter().map(String::as_str).filter(is_unset).collect();

    let mut diagnostics = Vec::new();
    for (key, _) in attribute.and_then(|attribute| attribute.node.entries()).unwrap_or_default() {
        if read.names.contains(&*key.text) {
            continue;
        }

        // Other files can read values too, so an unknown one is only reported if it looks like a typo.
        let unset_names = read.names.iter().map(String::as_str).filter(is_unset);
        let Some(intended) = checker.searches.similar_name(&key.text, unset_names) else {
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
