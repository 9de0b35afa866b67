//! Reports paths to configurations and modules that do not exist.

use super::{CHECKED_FILE, checked_unit};
use crate::db::Files;
use crate::diagnostic::{Diagnostic, Severity};
use crate::languages::table_checker::{TableChecker, TableItem};
use crate::languages::terragrunt::model::evaluation::{CertainText, native_tree};
use crate::languages::terragrunt::model::missing_paths::{
    has_certain_root, is_missing, missing_part,
};
use crate::languages::terragrunt::model::placement::{is_run, may_run_in_copy};
use crate::languages::terragrunt::model::unit::{
    UnitDependencies, UnitDependency, UnitPlace, unit_configured_by,
};
use crate::languages::terragrunt::{ConfigReaders, TerragruntUnit};
use crate::messages::invalid_source;
use crate::span::Span;
use crate::suggest::did_you_mean;
use crate::text::PathText;
use std::path::Path;

/// The attributes whose values are paths. The paths of dependencies are checked after the merge.
const PATH_ATTRIBUTES: [&str; 2] = ["include.path", "terraform.source"];

/// Checks the [`PATH_ATTRIBUTES`].
pub(super) fn check(checker: &mut TableChecker<'_>) {
    for attribute in PATH_ATTRIBUTES.iter().flat_map(|path| checker.unit.select(path)) {
        if let Some(diagnostic) = find_missing_path(checker, attribute) {
            let severity = severity_of_missing_path(attribute, checker.files);
            checker.report(attribute, diagnostic.at_most(severity));
        }
    }
}

/// Checks the paths of the dependencies that are written in the unit file.
pub(super) fn check_dependencies(checker: &mut TableChecker<'_>, unit: &TerragruntUnit) {
    let files = checker.files;

    for dependency in &files.get::<UnitDependencies>(&unit.directory).entries {
        if unit.is_configured_by(&dependency.file)
            && let Some(diagnostic) = find_missing_dependency(dependency, unit, files)
        {
            // `terragrunt hcl validate` accepts a missing `config_path`, which is only needed for a run.
            let is_error = dependency.label.is_none() && has_certain_root(&dependency.file, files);
            checker.report_in(CHECKED_FILE, [diagnostic.at_most(Severity::error_if(is_error))]);
        }
    }
}

/// Returns the diagnostic for a dependency of `unit` whose path does not exist.
pub(super) fn find_missing_dependency(
    dependency: &UnitDependency,
    unit: &TerragruntUnit,
    files: Files<'_>,
) -> Option<Diagnostic> {
    if dependency.target.is_some() {
        return None;
    }
    let (path, span) = dependency.path.as_ref()?;
    let diagnostic = diagnose_missing_path(path, *span, &unit.directory, files)?;
    (is_run(unit, files) && is_placed(unit, files)).then_some(diagnostic)
}

/// Returns the severity for a missing path in one of the [`PATH_ATTRIBUTES`].
fn severity_of_missing_path(attribute: TableItem<'_>, files: Files<'_>) -> Severity {
    let file = attribute.path();

    // The paths in a shared file start at the units that include it, and not all of them may be known.
    if unit_configured_by(file, files).is_none() {
        return Severity::LikelyMistake;
    }

    // The module is only needed for a run, so `terragrunt hcl validate` accepts a missing `source`.
    if attribute.name() == "source" {
        return Severity::LikelyMistake;
    }
    Severity::error_if(has_certain_root(file, files))
}

/// Returns the diagnostic for a path that is missing. In an included file, it has to be missing for all units.
fn find_missing_path(checker: &TableChecker<'_>, attribute: TableItem<'_>) -> Option<Diagnostic> {
    let files = checker.files;
    let file = attribute.path();
    let tree = native_tree(attribute.node)?;
    let value = tree.expression();

    let path_if_missing = |unit: &TerragruntUnit| {
        let path = CertainText::evaluate(&tree, value, file, UnitPlace::of(unit), files)?;
        if attribute.name() == "source" && !is_plain_path(&path.text) {
            return None;
        }
        diagnose_missing_path(&path, tree.span_of(value), &unit.directory, files)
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

/// Returns the diagnostic for the `path` at `span`, if nothing is there from `directory`.
fn diagnose_missing_path(
    path: &CertainText,
    span: Span,
    directory: &Path,
    files: Files<'_>,
) -> Option<Diagnostic> {
    if !is_missing(directory, &path.text, files) {
        return None;
    }

    let missing_part = missing_part(directory, path.display_text(), files);
    let other_case =
        files.in_other_case(directory, path.display_text().as_ref()).and_then(|found| {
            let existing_part = found.ancestors().nth(Path::new(&missing_part).iter().count())?;
            Some(found.strip_prefix(existing_part).ok()?.with_slashes())
        });

    let mut diagnostic = invalid_source::not_found(span, &missing_part);
    diagnostic.help = other_case.as_deref().map(did_you_mean);
    Some(diagnostic)
}

/// Checks whether a `source` is neither a remote address nor a path with a query, such as `../m?ref=v1`.
fn is_plain_path(source: &str) -> bool {
    (source.starts_with('.') || Path::new(source).has_root()) && !source.contains('?')
}
