//! Resolves the references in a configuration by their first name, and reports the references that are not
//! available where they are written.

use super::imported_files::{ImportKind, read_values_file};
use super::{DEPENDENCY, FEATURE, dependency_references, imports};
use crate::db::Files;
use crate::diagnostic::Severity;
use crate::languages::table_checker::{LOCAL, TableChecker, TableItem, failure, uniform_object};
use crate::languages::terragrunt::model::experiments::{EXPERIMENTAL_BLOCKS, FIRST_RELEASE};
use crate::languages::terragrunt::model::settings::allowed_releases_at;
use crate::languages::terragrunt::{ConfigReaders, STACK_FILE};
use crate::messages::unknown_symbol;
use crate::semantic::types::{ResolvedSymbol, Type, TypeProblem, ValueReference};

/// The names that a reference in a stack can start with in some version, besides `local`.
const STACK_ROOTS: [&str; 5] = ["count", "each", "stack", "unit", "values"];

/// Resolves a reference in `attribute`. Returns `None` to leave it to the table checker.
pub(super) fn resolve<'a>(
    checker: &mut TableChecker<'a>,
    attribute: TableItem<'a>,
    reference: &ValueReference<'_>,
    problems: &mut Vec<TypeProblem>,
) -> Option<ResolvedSymbol> {
    let is_in_stack = attribute.path().ends_with(STACK_FILE);

    // An arm without a result still accepts the reference, whose type is then unknown.
    let resolved = match reference.root {
        "local" if !is_in_stack && attribute.is_in("include") => {
            reject_local_in_include(checker, attribute, reference, problems);
            None
        }
        "local" => {
            // A plain `local.NAME` is left to the table checker.
            let kind = ImportKind::Local;
            let resolved =
                imports::check_imported_local(checker, attribute, reference, kind, problems)?;

            // In `local.env.locals.stage`, the local value `env` is used too. This call records that use.
            checker.resolve(&LOCAL, attribute, reference, problems);
            Some(resolved)
        }
        root if is_in_stack => return resolve_in_stack(attribute, root),
        "values" => read_values_file(attribute.path(), checker.files).map(ResolvedSymbol::root),
        // An `expansion` repeats its block, and defines these names.
        "each" | "count" if !attribute.top().select("expansion").is_empty() => None,
        "dependency" if attribute.top().name() == "locals" => {
            reject_dependency_in_locals(checker, attribute, reference, problems);
            None
        }
        "dependency" => dependency_references::check(checker, attribute, reference, problems),
        "include" => imports::check_include(checker, attribute, reference, problems),
        "feature" => resolve_feature(checker, attribute, reference, problems),
        "path" if may_be_path_variable(attribute, reference, checker.files) => None,
        _ if EXPERIMENTAL_BLOCKS.contains(&attribute.top().name()) => None,
        _ => return None,
    };
    Some(resolved.unwrap_or(ResolvedSymbol::UNKNOWN))
}

/// Checks whether `path.NAME` may be the variable of an experiment in Terragrunt 1.2.3, and not a Terraform habit.
fn may_be_path_variable(
    item: TableItem<'_>,
    reference: &ValueReference<'_>,
    files: Files<'_>,
) -> bool {
    !matches!(reference.name(0), Some("module" | "root" | "cwd"))
        && allowed_releases_at(item.path(), files).is_at_least(FIRST_RELEASE)
}

/// Accepts a name other than `local` in a stack, or returns `None` if a stack does not define it.
fn resolve_in_stack(attribute: TableItem<'_>, root: &str) -> Option<ResolvedSymbol> {
    // An `autoinclude` block is merged into the generated unit, so it can use a unit's names.
    let is_in_autoinclude = attribute.ancestors().any(|block| block.name() == "autoinclude");
    if is_in_autoinclude || STACK_ROOTS.contains(&root) {
        Some(ResolvedSymbol::UNKNOWN)
    } else {
        None
    }
}

/// Returns the type of `feature.NAME`, if there is such a block.
fn resolve_feature<'a>(
    checker: &mut TableChecker<'a>,
    attribute: TableItem<'a>,
    reference: &ValueReference<'_>,
    problems: &mut Vec<TypeProblem>,
) -> Option<ResolvedSymbol> {
    let feature = checker.resolve(&FEATURE, attribute, reference, problems);
    if feature.name_steps != 1 {
        return None;
    }
    Some(ResolvedSymbol::new(
        uniform_object(&["name", "value"], &Type::UNKNOWN),
        feature.name_steps,
    ))
}

/// Reports `local.NAME` in an `include` block.
fn reject_local_in_include<'a>(
    checker: &mut TableChecker<'a>,
    attribute: TableItem<'a>,
    reference: &ValueReference<'_>,
    problems: &mut Vec<TypeProblem>,
) {
    // The reference still counts as a use of the local value, which this call records.
    checker.resolve(&LOCAL, attribute, reference, &mut Vec::new());

    let reason = "includes are evaluated before local values";
    problems.push(failure(unknown_symbol::unavailable(reference.span, "local", reason)));
}

/// Reports `dependency.NAME` in a `locals` block.
fn reject_dependency_in_locals<'a>(
    checker: &mut TableChecker<'a>,
    attribute: TableItem<'a>,
    reference: &ValueReference<'_>,
    problems: &mut Vec<TypeProblem>,
) {
    // The reference still counts as a use of the dependency, which this call records.
    checker.resolve(&DEPENDENCY, attribute, reference, &mut Vec::new());

    // A file that reads or includes this file may have evaluated its own dependencies already.
    let path = attribute.path();
    let severity = Severity::warning_if(ConfigReaders::around(path, checker.files).is_used(path));

    let reason = "local values are evaluated before dependencies";
    let unavailable = unknown_symbol::unavailable(reference.span, "dependency", reason);
    problems.push(failure(unavailable.at_most(severity)));
}
