//! Resolves the references in a configuration by their first name, and reports the references that are not
//! available where they are written.

use super::imported_files::{ImportKind, read_values_file};
use super::{DEPENDENCY, FEATURE, dependency_references, imports};
use crate::db::Files;
use crate::diagnostic::Severity;
use crate::languages::table_checker::{LOCAL, TableChecker, TableItem, failure, uniform_object};
use crate::languages::terragrunt::model::experiments::{
    EXPERIMENTAL_BLOCKS, FIRST_RELEASE, VALUES_BLOCK,
};
use crate::languages::terragrunt::model::settings::allowed_releases_at;
use crate::languages::terragrunt::{ConfigReaders, STACK_FILE};
use crate::messages::unknown_symbol;
use crate::semantic::types::{
    CollectionKind, ObjectField, ResolvedSymbol, Type, TypeProblem, ValueReference,
};
use crate::version::Version;

/// The names that a reference in a stack can start with in some version, besides `local`.
const STACK_ROOTS: [&str; 5] = ["count", "each", "stack", "unit", "values"];

/// The attributes of `commands` and `path`, which are experiments in Terragrunt 1.2 and stable in 1.3.
const COMMAND_LISTS: [&str; 4] =
    ["accept_input", "accept_locking", "accept_parallelism", "accept_vars"];
const PATHS: [&str; 5] = ["download", "include", "read", "stack", "unit"];

/// The top-level attributes that Terragrunt reads for its check of versions, before any dependency has run.
const VERSION_SETTINGS: [&str; 3] =
    ["terraform_binary", "terraform_version_constraint", "terragrunt_version_constraint"];

/// The first release that rejects `dependency` in the [`VERSION_SETTINGS`] even in `try` or in an untaken branch.
static STRICT_VERSION_SETTINGS: Version = Version::new(1, 2, 3);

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
        "commands" | "path" if has_new_variables(attribute, reference, checker.files) => {
            return Some(resolve_new_variable(reference));
        }
        _ if EXPERIMENTAL_BLOCKS.contains(&attribute.top().name()) && is_in_stack => None,
        "values" if let Some(declared) = declared_values(checker) => {
            Some(ResolvedSymbol::root(declared))
        }
        root if is_in_stack => return resolve_in_stack(attribute, root),
        "values" => read_values_file(attribute.path(), checker.files).map(ResolvedSymbol::root),
        // An `expansion` repeats its block, and defines these names.
        "each" | "count" if !attribute.top().select("expansion").is_empty() => None,
        "dependency" if attribute.top().name() == "locals" => {
            reject_dependency_in_locals(checker, attribute, reference, problems);
            None
        }
        "dependency" if VERSION_SETTINGS.contains(&attribute.top().name()) => {
            reject_dependency_in_setting(checker, attribute, reference, problems);
            None
        }
        "dependency" => dependency_references::check(checker, attribute, reference, problems),
        "include" => imports::check_include(checker, attribute, reference, problems),
        "feature" => resolve_feature(checker, attribute, reference, problems),
        _ if EXPERIMENTAL_BLOCKS.contains(&attribute.top().name()) => None,
        _ => return None,
    };
    Some(resolved.unwrap_or(ResolvedSymbol::UNKNOWN))
}

/// Returns the object `values` of a file with a `values` block. It has exactly the declared names, whether or not
/// anything sets them.
fn declared_values(checker: &TableChecker<'_>) -> Option<Type> {
    let block = checker.unit.top_level().find(|item| item.name() == VALUES_BLOCK)?;

    // In JSON, the labels look like attributes.
    let fields: Option<Vec<_>> = block
        .children()
        .map(|value| Some(ObjectField::new(value.label()?, Type::UNKNOWN)))
        .collect();
    let fields = fields.filter(|_| block.is_block && checker.unit.is_complete);
    Some(fields.map_or(Type::UNKNOWN, Type::object))
}

/// Checks whether `commands` or `path` may be defined. `path.module` is a habit from Terraform, which has its own help.
fn has_new_variables(
    item: TableItem<'_>,
    reference: &ValueReference<'_>,
    files: Files<'_>,
) -> bool {
    !matches!(reference.name(0), Some("module" | "root" | "cwd"))
        && !allowed_releases_at(item.path(), files).is_before(FIRST_RELEASE)
}

fn resolve_new_variable(reference: &ValueReference<'_>) -> ResolvedSymbol {
    ResolvedSymbol::root(match reference.root {
        "path" => uniform_object(&PATHS, &Type::STRING),
        _ => uniform_object(&COMMAND_LISTS, &Type::collection(CollectionKind::List, Type::STRING)),
    })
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
    let severity =
        Severity::likely_mistake_if(ConfigReaders::around(path, checker.files).is_used(path));

    let reason = "local values are evaluated before dependencies";
    let unavailable = unknown_symbol::unavailable(reference.span, "dependency", reason);
    problems.push(failure(unavailable.at_most(severity)));
}

/// Reports `dependency.NAME` in one of the [`VERSION_SETTINGS`].
fn reject_dependency_in_setting<'a>(
    checker: &mut TableChecker<'a>,
    attribute: TableItem<'a>,
    reference: &ValueReference<'_>,
    problems: &mut Vec<TypeProblem>,
) {
    // The reference still counts as a use of the dependency, which this call records.
    checker.resolve(&DEPENDENCY, attribute, reference, &mut Vec::new());

    let help = "use a literal, a local value, or `get_env`: Terragrunt reads this setting before any dependency";
    let unavailable = unknown_symbol::unavailable(reference.span, "dependency", help);

    let allowed = allowed_releases_at(attribute.path(), checker.files);
    if allowed.lower_bound().is_some_and(|oldest| *oldest >= STRICT_VERSION_SETTINGS) {
        checker.report(attribute, unavailable);
    } else {
        problems.push(failure(unavailable));
    }
}
