//! Raises the version constraints of a module, in the style in which they are written.

use super::UpgradeRun;
use crate::db::parent;
use crate::diagnostic::edit::{Edit, Fix};
use crate::diagnostic::full::{FullDiagnostic, UnitDiagnostic};
use crate::diagnostic::refusal::{Refusal, UpgradeRefusal};
use crate::id::FileId;
use crate::messages::invalid_version;
use crate::providers::ProviderUpgrade;
use crate::terraform::model::VersionDemand;
use crate::terraform::pass::ModuleContext;
use crate::version::{Version, VersionClause, VersionConstraint, VersionOperator};
use std::path::Path;

/// Checks whether a constraint only allows versions before the new version of an upgrade.
pub(crate) fn excludes_new_version(
    constraint: &VersionConstraint,
    upgrade: &ProviderUpgrade,
) -> bool {
    constraint.lowest_from(&upgrade.first).is_none() && !constraint.is_contradictory()
}

/// Reports the constraints that exclude the new version, or that allow a release before the `needed` release.
pub(super) fn check(
    upgrade: &ProviderUpgrade,
    needed: Option<&Version>,
    run: &UpgradeRun,
    context: &ModuleContext<'_>,
) -> Vec<UnitDiagnostic> {
    let demands = context.module.requirements.demands.iter();
    demands
        .filter(|demand| demand.address == upgrade.address)
        .filter_map(|demand| check_demand(demand, upgrade, needed, run, context))
        .collect()
}

/// Returns the diagnostic for one constraint, with a fix that raises it or the reason why there is none.
fn check_demand(
    demand: &VersionDemand,
    upgrade: &ProviderUpgrade,
    needed: Option<&Version>,
    run: &UpgradeRun,
    context: &ModuleContext<'_>,
) -> Option<UnitDiagnostic> {
    let VersionDemand { constraint, span, path, .. } = demand;
    let module = context.module;
    let file = module
        .file_ids()
        .find(|&file| module.files[file].is_own() && module.files[file].path == *path)?;

    let is_excluding = excludes_new_version(constraint, upgrade);
    let diagnostic = if is_excluding {
        invalid_version::excludes_upgrade(*span, constraint, &upgrade.address, &upgrade.first)
    } else if let Some(needed) = needed
        && constraint.lower_bound().is_some_and(|oldest| oldest < needed)
    {
        invalid_version::allows_too_old(*span, constraint, &upgrade.address, needed)
    } else {
        return None;
    };
    let mut diagnostic = FullDiagnostic::from(diagnostic);
    diagnostic.set_provider(&upgrade.address);

    let obstacle = why_not_rewritable(file, path, run, context);
    let source = &context.sources().text(file)[span.range()];
    if obstacle.is_none()
        && let Some(RaisedConstraint { text, constraint }) =
            raise(source, constraint, upgrade, needed)
    {
        let fix = Fix::risky(format!("write `{text}`"), [Edit::replace(*span, text)]);
        diagnostic.set_migration(fix, Vec::new());
        diagnostic.set_fix_needs(
            &upgrade.address,
            constraint.lower_bound().unwrap_or(&Version::default()),
        );
        return Some(UnitDiagnostic { file, diagnostic });
    }

    // `init -upgrade` selects the newest release, so the lower bound is only a precaution.
    if !is_excluding {
        return None;
    }

    match obstacle {
        Some(reason) => diagnostic.refuse_fix(reason),
        None => diagnostic.refuse_fix(UpgradeRefusal::ComplexConstraint),
    }
    Some(UnitDiagnostic { file, diagnostic })
}

/// Returns why the run must not change a `file` of the module, which is at `path`.
fn why_not_rewritable(
    file: FileId,
    path: &Path,
    run: &UpgradeRun,
    context: &ModuleContext<'_>,
) -> Option<Refusal> {
    let reason = context.why_not_rewritable(file)?;

    // A shared `versions.tf` can change if all modules that link it are upgraded.
    if reason == Refusal::SharedFile {
        let aliases = context.files().aliases(path);
        if aliases.len() > 1 && aliases.iter().all(|alias| run.upgrades_directory(parent(alias))) {
            return None;
        }
    }
    Some(reason)
}

/// A constraint that allows the new version.
struct RaisedConstraint {
    text: String,
    constraint: VersionConstraint,
}

/// Raises the `constraint` that is written as `source`. Only its numbers change: `>= 4.0, < 6.0` becomes
/// `>= 4.0, < 7.0`.
fn raise(
    source: &str,
    constraint: &VersionConstraint,
    upgrade: &ProviderUpgrade,
    needed: Option<&Version>,
) -> Option<RaisedConstraint> {
    // Only a source that spells out the constraint can be edited clause by clause.
    if VersionConstraint::parse(source).ok()? != *constraint {
        return None;
    }

    let mut clause_texts = Vec::new();
    for (text, clause) in source.split(',').zip(&constraint.clauses) {
        let operator_end = text.find(|c: char| c.is_ascii_alphanumeric())?;
        clause_texts.push(match raised_bound(clause, upgrade, needed) {
            Some(bound) => format!("{}{bound}", &text[..operator_end]),
            None => text.to_owned(),
        });
    }

    let text = clause_texts.join(",");
    let raised = VersionConstraint::parse(&text).ok()?;
    let allows_new_version = raised.lowest_from(&upgrade.first).is_some();
    if raised == *constraint || !allows_new_version {
        return None;
    }
    Some(RaisedConstraint { text, constraint: raised })
}

/// Returns the text of the new version in a clause, or `None` if the clause can stay.
fn raised_bound(
    clause: &VersionClause,
    upgrade: &ProviderUpgrade,
    needed: Option<&Version>,
) -> Option<String> {
    let newest = &*upgrade.version;
    let first = match needed {
        Some(needed) => needed.max(&upgrade.first),
        None => &upgrade.first,
    };
    let excludes_new =
        VersionConstraint { clauses: vec![clause.clone()] }.lowest_from(first).is_none();
    let allows_too_old = needed.is_some_and(|needed| clause.version < *needed);

    match clause.operator {
        // `< 6.0` becomes `< 7.0`.
        VersionOperator::Less if excludes_new => {
            Some(write_version(&Version::start_of(newest.major + 1), clause.precision))
        }
        VersionOperator::Equal | VersionOperator::LessOrEqual if excludes_new => {
            Some(newest.with_numbers(3))
        }
        // `~> 5.100.0` pins a minor version, so it gets the newest version.
        VersionOperator::Pessimistic if excludes_new && clause.precision > 2 => {
            Some(newest.with_numbers(3))
        }
        VersionOperator::Pessimistic if excludes_new || allows_too_old => {
            // A third number would turn `~> 6.0` into a pin.
            let precision =
                if first.minor > 0 { clause.precision.max(2) } else { clause.precision };
            Some(first.with_numbers(precision))
        }
        VersionOperator::GreaterOrEqual | VersionOperator::Greater if allows_too_old => {
            Some(write_version(needed?, clause.precision))
        }
        _ => None,
    }
}

/// Writes a version with `precision` numbers, or with more if that would drop a number other than 0.
fn write_version(version: &Version, precision: usize) -> String {
    let significant = if version.patch > 0 {
        3
    } else if version.minor > 0 {
        2
    } else {
        1
    };
    version.with_numbers(precision.max(significant))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn constraints_keep_their_style() {
        let mut upgrade = ProviderUpgrade::parse("aws=6").unwrap();
        upgrade.version = Version::parse("6.46.0").unwrap().into();

        for (old, needed, new) in [
            ("~> 5.0", "5.0.0", "~> 6.0"),
            ("~>5.31", "6.12.1", "~>6.12"),
            ("~> 5", "6.0.0", "~> 6"),
            ("~> 5.100.0", "6.0.0", "~> 6.46.0"),
            ("~> 6.0", "6.12.0", "~> 6.12"),
            (">= 4.0, < 6.0", "4.0.0", ">= 4.0, < 7.0"),
            (">= 4, <5.50.0", "5.27.0", ">= 5.27, <7.0.0"),
            ("5.90.0", "5.0.0", "6.46.0"),
            ("= 6.2.0", "6.12.0", "= 6.46.0"),
            (">= 3.0, != 4.1.0, <= 5.9", "3.0.0", ">= 3.0, != 4.1.0, <= 6.46.0"),
        ] {
            let constraint = VersionConstraint::parse(old).unwrap();
            let needed = Version::parse(needed);
            let raised = raise(old, &constraint, &upgrade, needed.as_ref()).unwrap();
            assert_eq!(raised.text, new);
        }
    }
}
