//! Reports paths to configurations and modules that do not exist.

use crate::db::{Files, parent};
use crate::diagnostic::Severity;
use crate::messages::invalid_source;
use crate::source::absolute;
use crate::syntax::document::ValueTree;
use crate::syntax::parse::unwrapped;
use crate::table_checker::{TableChecker, TableItem};
use crate::terragrunt::evaluation::{CertainText, tree_of};
use crate::terragrunt::placement::is_template;
use crate::terragrunt::unit::own_unit;
use crate::terragrunt::{ConfigReaders, StackIndex, TerragruntUnit};
use crate::types::constant_bool;
use hcl_edit::expr::Expression;
use std::path::Path;

/// The attributes whose values are paths.
const PATH_ATTRIBUTES: [&str; 4] =
    ["include.path", "dependencies.paths", "dependency.config_path", "terraform.source"];

/// Checks the attributes that are paths.
pub(super) fn check(checker: &mut TableChecker<'_>) {
    for attribute in PATH_ATTRIBUTES.iter().flat_map(|path| checker.unit.select(path)) {
        // The path of a block that may be disabled need not exist.
        let enabled = attribute.top().attribute("enabled");
        if enabled.is_some_and(|enabled| constant_bool(enabled.node) != Some(true)) {
            continue;
        }

        let Some(tree) = tree_of(attribute.node) else { continue };
        for expression in listed_paths(tree.expression()) {
            let Some(path) = find_missing_path(attribute, &tree, expression, checker.files) else {
                continue;
            };

            let severity = severity_of_missing_path(attribute, checker.files);
            let missing = invalid_source::not_found(tree.span_of(expression), path.last_name());
            checker.report(attribute, missing.at_most(severity));
        }
    }
}

/// Returns the severity for a missing path in one of the [`PATH_ATTRIBUTES`].
fn severity_of_missing_path(attribute: TableItem<'_>, files: Files<'_>) -> Severity {
    let file = attribute.path();

    // The paths in a shared file start at the units that include it, and not all of them may be known.
    if own_unit(file, files).is_none() {
        return Severity::Warning;
    }

    // These are only needed for a run: `terragrunt hcl validate` accepts a missing `config_path`.
    if matches!(attribute.name(), "config_path" | "source") {
        return Severity::Warning;
    }
    Severity::error_if(has_certain_root(file, files))
}

/// Returns the text of a path if it does not exist. In an included file, it has to be missing for all units.
fn find_missing_path(
    attribute: TableItem<'_>,
    tree: &ValueTree<'_>,
    expression: &Expression,
    files: Files<'_>,
) -> Option<CertainText> {
    let file = attribute.path();
    let missing_for = |unit: &TerragruntUnit| {
        let path = CertainText::evaluate(tree, expression, file, &unit.directory, files)?;
        if attribute.name() == "source" && !is_plain_path(&path.text) {
            return None;
        }
        is_missing(&unit.directory, &path.text, files).then_some(path)
    };

    // Fast path: if the path exists for the file's own unit, there is no need to search for other units.
    if let Some(unit) = own_unit(file, files)
        && missing_for(&unit).is_none()
    {
        return None;
    }

    let mut missing = None;
    for unit in ConfigReaders::around(file, files).units_using(file, files) {
        missing = Some(missing_for(&unit)?);

        // The path may exist where the template is copied to.
        if unit.configs.iter().any(|config| is_template(config, files)) {
            return None;
        }
    }
    missing
}

/// Checks whether a `source` is neither a remote address nor a path with a query, such as `../m?ref=v1`.
fn is_plain_path(source: &str) -> bool {
    source.starts_with(['.', '/']) && !source.contains('?')
}

/// Checks whether nothing is at a path, and nothing suggests that it is created later.
pub(super) fn is_missing(unit: &Path, path: &str, files: Files<'_>) -> bool {
    let absolute_path = absolute(unit, path.as_ref());
    files.locate(unit, &absolute_path).is_none()
        && !path.contains(".terragrunt-stack")
        && !files.is_skipped(&absolute_path)
        && !StackIndex::may_create(unit, &absolute_path, files)
        && !files.is_in_missing_submodule(unit, &absolute_path)
}

/// Checks whether the file at `path` is in a Git repository. Outside Git, the project root is guessed, so a
/// missing path is at most a warning.
pub(super) fn has_certain_root(path: &Path, files: Files<'_>) -> bool {
    files.is_git_root(&files.repository(parent(path)))
}

/// Returns the elements of a list that is written out, or else the value itself.
pub(super) fn listed_paths(value: &Expression) -> Vec<&Expression> {
    match unwrapped(value) {
        Expression::Array(list) => list.iter().collect(),
        _ => vec![value],
    }
}
