//! Modules for versions of Terraform before 1.0, which have other rules.

use super::checker::Finding;
use crate::db::Files;
use crate::messages::unknown_function;
use crate::providers::CORE;
use crate::terraform::model::{Module, Requirements, callers, pinned_version, reachable};
use crate::version::{Clause, Constraint, Operator, Version};
use std::path::PathBuf;

/// Checks whether a module with these mistakes is written for such a version. It is if it or a caller
/// allows or selects no other, or if it names one and uses a function that 0.15 has removed.
pub(super) fn is_legacy(module: &Module, findings: &[Finding], files: Files<'_>) -> bool {
    let uses_removed_function = findings.iter().any(|Finding { file, diagnostic, .. }| {
        diagnostic.lint == unknown_function::NAME
            && matches!(
                module.files[*file].text(files).get(diagnostic.span.range()),
                Some("list" | "map")
            )
    });
    let is_old = |clause: &Clause| match clause.operator {
        _ if clause.version.major > 0 => false,
        Operator::NotEqual => false,
        Operator::Greater | Operator::GreaterOrEqual => {
            uses_removed_function && clause.version.minor < 15
        }
        Operator::Equal | Operator::Less | Operator::LessOrEqual | Operator::Pessimistic => true,
    };
    let requires_old = |requirements: &Requirements| {
        let mut versions = Constraint::default();
        requirements.constrain(CORE, &mut versions);
        versions.clauses.iter().any(is_old)
    };
    let runs_old = |directory: &PathBuf| {
        pinned_version(directory, files).is_some_and(|pinned| pinned.major == 0)
            || requires_old(&files.get(directory))
    };
    requires_old(&module.requirements)
        || reachable(&module.directory, |called| callers(called, files)).iter().any(runs_old)
}

/// Checks whether a module asks for a version before 0.12, in which all primitive values are strings.
pub(super) fn is_untyped(module: &Module, files: Files<'_>) -> bool {
    let is_old = |version: &Version| version.major == 0 && version.minor < 12;
    let is_limit = |clause: &Clause| {
        !matches!(
            clause.operator,
            Operator::NotEqual | Operator::Greater | Operator::GreaterOrEqual
        )
    };
    let mut versions = Constraint::default();
    module.requirements.constrain(CORE, &mut versions);
    versions.clauses.iter().any(|clause| is_limit(clause) && is_old(&clause.version))
        || pinned_version(&module.directory, files).is_some_and(|pinned| is_old(&pinned))
}
