//! Detects modules that are written for Terraform before 1.0, whose rules for values are different.

use crate::db::Files;
use crate::messages::unknown_function;
use crate::terraform::model::{Module, ModuleRequirements, callers, pinned_version, reachable};
use crate::terraform::reporter::ValueFinding;
use crate::version::{Version, VersionClause, VersionOperator};

/// Checks whether a module is written for Terraform before 1.0. It is if it, or a module that calls it:
///
/// - requires or pins such a version, as in `required_version = "~> 0.13"`, or
/// - has a minimum version before 0.15, and `findings` show a call of a function that 0.15 removed.
pub(crate) fn is_legacy(module: &Module, findings: &[ValueFinding], files: Files<'_>) -> bool {
    let uses_removed_function =
        findings.iter().any(|finding| is_removed_function(finding, module, files));

    let is_old = |clause: &VersionClause| {
        if clause.version.major > 0 {
            false
        } else if is_lower_bound(clause) {
            uses_removed_function && clause.version.minor < 15
        } else {
            is_upper_bound(clause)
        }
    };
    let requires_old = |requirements: &ModuleRequirements| {
        requirements.required_version().clauses.iter().any(is_old)
    };
    if requires_old(&module.requirements) {
        return true;
    }

    reachable(&module.directory, |called| callers(called, files)).any(|directory| {
        pinned_version(&directory, files).is_some_and(|pinned| pinned.major == 0)
            || requires_old(&ModuleRequirements::of(&directory, files))
    })
}

/// Checks whether a module asks for a version before 0.12, in which all primitive values are strings.
pub(crate) fn is_untyped(module: &Module, files: Files<'_>) -> bool {
    let is_old = |version: &Version| version.major == 0 && version.minor < 12;

    let required = module.requirements.required_version();
    required.clauses.iter().any(|clause| is_upper_bound(clause) && is_old(&clause.version))
        || pinned_version(&module.directory, files).is_some_and(|pinned| is_old(&pinned))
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

    let text = module.files[finding.file].text(files);
    matches!(text.get(finding.diagnostic.span.range()), Some("list" | "map"))
}
