//! Detects modules that are written for Terraform before 1.0, whose rules for values are different.

use crate::db::Files;
use crate::languages::terraform::model::{
    Module, ModuleRequirements, callers, pinned_version, reachable_directories,
};
use crate::languages::terraform::typing::reporter::ValueFinding;
use crate::messages::unknown_function;
use crate::version::{Version, VersionClause, VersionOperator};

/// Checks whether a module is written for Terraform before 1.0. This is the case if the module, or a
/// module that calls it:
///
/// - requires or pins such a version, as in `required_version = "~> 0.13"`, or
/// - has a minimum version before 0.15, and `findings` show a call of a function that 0.15 removed.
pub(crate) fn is_legacy(module: &Module, findings: &[ValueFinding], files: Files<'_>) -> bool {
    let uses_removed_function =
        findings.iter().any(|finding| is_removed_function(finding, module, files));

    let requires_legacy = |requirements: &ModuleRequirements| {
        let constraint = requirements.required_version();
        let clauses = &constraint.clauses;
        clauses.iter().any(excludes_stable_releases)
            || (uses_removed_function && clauses.iter().any(allows_removed_functions))
    };
    if requires_legacy(&module.requirements) {
        return true;
    }

    reachable_directories(&module.directory, |directory| callers(directory, files)).any(
        |directory| {
            pinned_version(&directory, files).is_some_and(|version| version.major == 0)
                || requires_legacy(&ModuleRequirements::of(&directory, files))
        },
    )
}

/// Checks whether a module asks for a version before 0.12, in which all primitive values are strings.
pub(crate) fn is_untyped(module: &Module, files: Files<'_>) -> bool {
    let is_before_0_12 = |version: &Version| version.major == 0 && version.minor < 12;

    let constraint = module.requirements.required_version();
    constraint
        .clauses
        .iter()
        .any(|clause| is_upper_bound(clause) && is_before_0_12(&clause.version))
        || pinned_version(&module.directory, files).is_some_and(|version| is_before_0_12(&version))
}

/// Checks whether a clause ends before Terraform 1.0, as `~> 0.13` does.
fn excludes_stable_releases(clause: &VersionClause) -> bool {
    clause.version.major == 0 && is_upper_bound(clause)
}

/// Checks whether a clause is a minimum version that still has the functions `list` and `map`, as `>= 0.12` is.
fn allows_removed_functions(clause: &VersionClause) -> bool {
    clause.version.major == 0 && clause.version.minor < 15 && is_lower_bound(clause)
}

/// Checks whether a clause only rules out earlier versions, as `>= 0.12` does.
fn is_lower_bound(clause: &VersionClause) -> bool {
    matches!(clause.operator, VersionOperator::Greater | VersionOperator::GreaterOrEqual)
}

/// Checks whether a clause rules out later versions, as `< 0.13` and `~> 0.12.0` do.
fn is_upper_bound(clause: &VersionClause) -> bool {
    matches!(
        clause.operator,
        VersionOperator::Equal
            | VersionOperator::Less
            | VersionOperator::LessOrEqual
            | VersionOperator::Pessimistic
    )
}

/// Checks whether a finding is a call of `list` or `map`, which Terraform 0.15 removed.
fn is_removed_function(finding: &ValueFinding, module: &Module, files: Files<'_>) -> bool {
    if finding.diagnostic.lint != unknown_function::NAME {
        return false;
    }

    // The span of the diagnostic is the name of the function.
    let text = module.files[finding.file].text(files);
    matches!(text.get(finding.diagnostic.span.range()), Some("list" | "map"))
}
