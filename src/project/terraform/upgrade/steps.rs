//! Splits an upgrade over several major versions into steps.
//!
//! For `aws=4..6`, the code is first migrated to version 5, and then to version 6.

use crate::languages::lint_files::migrations::provider_migrations;
use crate::languages::terraform::upgrade::UpgradeRun;
use crate::project::Project;
use crate::providers::ProviderUpgrade;

/// The versions of providers that the code is migrated to at the same time.
pub(super) struct UpgradeStep {
    pub(super) upgrades: Vec<ProviderUpgrade>,
}

/// Returns the steps in order. Each major version on the way that has migrations is a step of its own, and the
/// requested `upgrades` are the last step.
pub(super) fn plan_steps(
    upgrades: &[ProviderUpgrade],
    run: &UpgradeRun,
    project: &Project,
) -> Vec<UpgradeStep> {
    let mut steps = Vec::new();
    for upgrade in upgrades {
        for major in 1..upgrade.first.major {
            if is_on_the_way(major, upgrade, run) {
                steps.extend(step_to_major(major, upgrade, project));
            }
        }
    }

    steps.push(UpgradeStep { upgrades: upgrades.to_vec() });
    steps
}

/// Checks whether an upgrade starts before a `major` version.
fn is_on_the_way(major: u64, upgrade: &ProviderUpgrade, run: &UpgradeRun) -> bool {
    match upgrade.old_major {
        Some(old_major) => old_major < major,
        None => run.requested_roots(upgrade).all(|root| root.is_before(major)),
    }
}

/// Returns the step that takes the provider of an upgrade to a `major` version, if that version has migrations and a
/// schema.
fn step_to_major(major: u64, upgrade: &ProviderUpgrade, project: &Project) -> Option<UpgradeStep> {
    let mut partial_upgrade = upgrade.stopping_at(major);

    let migrations = provider_migrations(&partial_upgrade.address);
    if !migrations.iter().any(|migration| migration.since.major == major) {
        return None;
    }

    partial_upgrade.resolve(&project.any_directory(), project.workspace.files()).ok()?;
    Some(UpgradeStep { upgrades: vec![partial_upgrade] })
}
