//! Reports the version constraints that are in the way of an upgrade, with fixes that raise them.
//!
//! The *needed* release is the first release that the module works with after its other fixes.
//!
//! ```hcl
//! version = "~> 5.0" # excludes the new version in an upgrade to 6
//! version = ">= 5.0" # allows too old a release if the needed release is 5.27
//! ```

use super::UpgradeRun;
use super::raised_constraint::{RaisedConstraint, raise};
use crate::db::parent;
use crate::diagnostic::edit::Fix;
use crate::diagnostic::refusal::{Refusal, UpgradeRefusal};
use crate::diagnostic::{Diagnostic, UnitDiagnostic};
use crate::id::FileId;
use crate::languages::terraform::model::VersionDemand;
use crate::languages::terraform::pass::ModuleContext;
use crate::messages::invalid_version;
use crate::providers::ProviderUpgrade;
use crate::span::Span;
use crate::version::{Version, VersionConstraint};
use std::path::Path;

/// Checks whether a constraint only allows versions before the new version of an upgrade.
pub(crate) fn excludes_new_version(
    constraint: &VersionConstraint,
    upgrade: &ProviderUpgrade,
) -> bool {
    constraint.lowest_from(&upgrade.first).is_none() && !constraint.is_contradictory()
}

/// Reports the constraints that exclude the new version, or that allow a release before the `needed` release.
pub(super) fn check_constraints(
    upgrade: &ProviderUpgrade,
    needed: Option<&Version>,
    run: &UpgradeRun,
    context: &ModuleContext<'_>,
) -> Vec<UnitDiagnostic> {
    context
        .module
        .requirements
        .demands
        .iter()
        .filter(|demand| demand.address == upgrade.address)
        .filter_map(|demand| check_demand(demand, upgrade, needed, run, context))
        .collect()
}

/// The reason why a constraint has to be raised.
#[derive(Clone, Copy)]
enum ConstraintFault<'a> {
    /// `~> 5.0`, in an upgrade to version 6.
    ExcludesNewVersion,
    /// `>= 5.0`, if the fixed code needs version 5.27.
    AllowsTooOld { needed: &'a Version },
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

    let fault = find_fault(constraint, upgrade, needed)?;
    let raised = if let Some(refusal) = why_not_rewritable(file, path, run, context) {
        Err(refusal)
    } else {
        let source = &context.sources().text(file)[span.range()];
        raise(source, constraint, upgrade, needed)
            .ok_or_else(|| UpgradeRefusal::ComplexConstraint.into())
    };

    let mut diagnostic = describe_fault(fault, demand, upgrade);
    match (raised, fault) {
        (Ok(raised), _) => set_fix(&mut diagnostic, *span, raised, upgrade),
        (Err(refusal), ConstraintFault::ExcludesNewVersion) => diagnostic.refuse_fix(refusal),
        // `init -upgrade` selects the newest release, so a higher lower bound is only a precaution. Without a fix, it
        // is not worth a diagnostic.
        (Err(_), ConstraintFault::AllowsTooOld { .. }) => return None,
    }
    Some(UnitDiagnostic { file, diagnostic })
}

/// Returns the diagnostic for the fault of a constraint, without a fix.
fn describe_fault(
    fault: ConstraintFault<'_>,
    demand: &VersionDemand,
    upgrade: &ProviderUpgrade,
) -> Diagnostic {
    let VersionDemand { constraint, span, .. } = demand;
    let mut diagnostic = match fault {
        ConstraintFault::ExcludesNewVersion => {
            invalid_version::excludes_upgrade(*span, constraint, &upgrade.address, &upgrade.first)
        }
        ConstraintFault::AllowsTooOld { needed } => {
            invalid_version::allows_too_old(*span, constraint, &upgrade.address, needed)
        }
    };
    diagnostic.set_provider(&upgrade.address);
    diagnostic
}

/// Returns the reason why a constraint has to be raised, if there is one.
fn find_fault<'a>(
    constraint: &VersionConstraint,
    upgrade: &ProviderUpgrade,
    needed: Option<&'a Version>,
) -> Option<ConstraintFault<'a>> {
    if excludes_new_version(constraint, upgrade) {
        return Some(ConstraintFault::ExcludesNewVersion);
    }

    let needed = needed?;
    if constraint.lower_bound()? < needed {
        return Some(ConstraintFault::AllowsTooOld { needed });
    }
    None
}

/// Gives a diagnostic the fix that replaces the constraint at `span`.
fn set_fix(
    diagnostic: &mut Diagnostic,
    span: Span,
    raised: RaisedConstraint,
    upgrade: &ProviderUpgrade,
) {
    let RaisedConstraint { text, constraint } = raised;
    let lowest = constraint.lower_bound().cloned().unwrap_or_default();
    diagnostic.set_fix(Fix::write(span, &text).migration_to(&upgrade.address, &lowest));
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
        let is_upgraded = |alias| run.upgrades_root(parent(alias), context.files());
        if aliases.len() > 1 && aliases.iter().map(|alias| &**alias).all(is_upgraded) {
            return None;
        }
    }
    Some(reason)
}
