//! Reports paths to configurations and modules that do not exist.

use super::checked_unit;
use crate::db::{Files, parent};
use crate::diagnostic::Severity;
use crate::languages::table_checker::{TableChecker, TableItem};
use crate::languages::terragrunt::evaluation::{CertainText, native_tree};
use crate::languages::terragrunt::placement::may_run_in_copy;
use crate::languages::terragrunt::stacks::{is_generated, may_create};
use crate::languages::terragrunt::unit::{UnitPlace, unit_configured_by};
use crate::languages::terragrunt::{ConfigReaders, TerragruntUnit};
use crate::messages::invalid_source;
use crate::semantic::types::constant_bool;
use crate::source::absolute;
use crate::suggest::did_you_mean;
use crate::syntax::document::ValueTree;
use crate::syntax::parse::unwrapped;
use crate::text::PathText;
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

        let Some(tree) = native_tree(attribute.node) else { continue };
        for expression in path_expressions(tree.expression()) {
            let Some(path) = find_missing_path(checker, attribute, &tree, expression) else {
                continue;
            };

            let severity = severity_of_missing_path(attribute, checker.files);
            let mut diagnostic =
                invalid_source::not_found(tree.span_of(expression), &path.missing_part);
            diagnostic.help = path.other_case.as_deref().map(did_you_mean);
            checker.report(attribute, diagnostic.at_most(severity));
        }
    }
}

/// Returns the severity for a missing path in one of the [`PATH_ATTRIBUTES`].
fn severity_of_missing_path(attribute: TableItem<'_>, files: Files<'_>) -> Severity {
    let file = attribute.path();

    // The paths in a shared file start at the units that include it, and not all of them may be known.
    if unit_configured_by(file, files).is_none() {
        return Severity::Warning;
    }

    // These paths are only needed for a run: `terragrunt hcl validate` accepts a missing `config_path`.
    if matches!(attribute.name(), "config_path" | "source") {
        return Severity::Warning;
    }
    Severity::error_if(has_certain_root(file, files))
}

/// A path that leads nowhere.
struct MissingPath {
    /// See [`missing_part`].
    missing_part: String,
    /// That part in the letter case in which it exists.
    other_case: Option<String>,
}

/// Returns a path that is missing. In an included file, it has to be missing for all units.
fn find_missing_path(
    checker: &TableChecker<'_>,
    attribute: TableItem<'_>,
    tree: &ValueTree<'_>,
    expression: &Expression,
) -> Option<MissingPath> {
    let files = checker.files;
    let file = attribute.path();
    let path_if_missing = |unit: &TerragruntUnit| {
        evaluate_missing_path(attribute, tree, expression, UnitPlace::of(unit), files)
    };

    // The path comes first, since the other questions search the repository.
    if let Some(unit) = checked_unit(checker) {
        let path = path_if_missing(&unit)?;
        if !ConfigReaders::around(file, files).is_included(file) {
            return is_placed(&unit, files).then_some(path);
        }
    }

    let mut missing_path = None;
    for unit in ConfigReaders::around(file, files).units_using(file, files) {
        let path = path_if_missing(&unit)?;

        // The path may exist in the directory that the unit is copied to.
        if !is_placed(&unit, files) {
            return None;
        }
        missing_path = Some(path);
    }
    missing_path
}

/// Checks whether the directory in which the paths of a unit start is known.
fn is_placed(unit: &TerragruntUnit, files: Files<'_>) -> bool {
    unit.instance.is_some() || !unit.configs.iter().any(|config| may_run_in_copy(config, files))
}

/// Evaluates a path for one unit. Returns it if it is certain, local and missing.
fn evaluate_missing_path(
    attribute: TableItem<'_>,
    tree: &ValueTree<'_>,
    expression: &Expression,
    place: UnitPlace<'_>,
    files: Files<'_>,
) -> Option<MissingPath> {
    let path = CertainText::evaluate(tree, expression, attribute.path(), place, files)?;
    if attribute.name() == "source" && !is_plain_path(&path.text) {
        return None;
    }
    if !is_missing(place.directory, &path.text, files) {
        return None;
    }

    let missing_part = missing_part(place.directory, path.display_text(), files);
    let other_case =
        files.in_other_case(place.directory, path.display_text().as_ref()).and_then(|found| {
            let existing_part = found.ancestors().nth(Path::new(&missing_part).iter().count())?;
            Some(found.strip_prefix(existing_part).ok()?.with_slashes())
        });
    Some(MissingPath { missing_part, other_case })
}

/// Checks whether a `source` is neither a remote address nor a path with a query, such as `../m?ref=v1`.
fn is_plain_path(source: &str) -> bool {
    (source.starts_with('.') || Path::new(source).has_root()) && !source.contains('?')
}

/// Checks whether nothing is at `path`, which starts at `directory`, and nothing suggests that the path
/// is created later.
pub(crate) fn is_missing(directory: &Path, path: &str, files: Files<'_>) -> bool {
    let absolute_path = absolute(directory, path.as_ref());
    if is_generated(&absolute_path) {
        return !may_create(&absolute_path, files);
    }
    if files.locate(directory, &absolute_path).is_some() {
        return false;
    }

    let may_exist_later = files.is_ignored_or_excluded(&absolute_path)
        || may_create(&absolute_path, files)
        || files.is_in_missing_submodule(directory, &absolute_path);
    !may_exist_later
}

/// Returns a missing `path` from its first name that does not exist: `vendored/vpc` for `../vendored/vpc`.
pub(crate) fn missing_part(directory: &Path, path: &str, files: Files<'_>) -> String {
    let path = absolute(directory, path.as_ref());
    let existing_part = path
        .ancestors()
        .skip(1)
        .find(|part| !is_missing(directory, &part.to_string_lossy(), files));
    existing_part.and_then(|part| path.strip_prefix(part).ok()).unwrap_or(&path).with_slashes()
}

/// Checks whether the file at `path` is in a Git repository. Outside Git, the project root is guessed, so a
/// missing path is at most a warning.
pub(crate) fn has_certain_root(path: &Path, files: Files<'_>) -> bool {
    files.is_git_root(&files.repository(parent(path)))
}

/// Returns the elements of a list that is written out, or else the value itself.
pub(super) fn path_expressions(value: &Expression) -> Vec<&Expression> {
    match unwrapped(value) {
        Expression::Array(list) => list.iter().collect(),
        _ => vec![value],
    }
}
