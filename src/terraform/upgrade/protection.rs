//! Withholds the fixes in a shared module that would harm a root which is not upgraded.

use super::{UpgradeRun, excludes_new_version, release_needed_by_fix, roots_before};
use crate::db::Files;
use crate::diagnostic::full::UnitDiagnostic;
use crate::diagnostic::refusal::UpgradeRefusal;
use crate::providers::ProviderUpgrade;
use crate::terraform::model::Module;
use crate::terraform::pass::ModuleContext;
use crate::terraform::providers::RootVersion;
use crate::version::Version;

/// What the fix of a diagnostic changes in a module.
#[derive(Clone, Copy)]
pub(super) enum UpgradeFix {
    /// It rewrites code for the new version.
    Migration,
    /// It raises a version constraint.
    RaisedConstraint,
}

/// The roots that run a module, but stay behind in the upgrade of one provider.
pub(super) struct RootProtection<'a> {
    roots_behind: Vec<RootVersion>,
    upgrade: &'a ProviderUpgrade,
    run: &'a UpgradeRun,
    files: Files<'a>,
}

impl<'a> RootProtection<'a> {
    pub(super) fn new(
        upgrade: &'a ProviderUpgrade,
        run: &'a UpgradeRun,
        context: &ModuleContext<'a>,
    ) -> Self {
        let directory = &context.module.directory;
        let files = context.files();

        // In a module outside of the run, a better reason withholds all fixes.
        let is_requested = run.directories.contains(directory);
        let mut roots_behind = roots_before(directory, &upgrade.address, files);
        roots_behind.retain(|root| is_requested && !run.upgrades(root));

        Self { roots_behind, upgrade, run, files }
    }

    /// Withholds each fix among the `diagnostics` that harms one of the roots.
    pub(super) fn withhold_harmful_fixes(
        &self,
        fix: UpgradeFix,
        diagnostics: &mut [UnitDiagnostic],
    ) {
        for UnitDiagnostic { diagnostic, .. } in diagnostics {
            let Some(needed) = release_needed_by_fix(diagnostic, self.upgrade) else { continue };

            // A root outside of the run is preferred, since it is the cause that users can remove.
            let harmed = self.roots_behind.iter().filter(|root| self.is_harmed(root, fix, needed));
            if let Some(root) = harmed.min_by_key(|root| self.is_waiting(root)) {
                let reason = self.refusal(root, needed);
                diagnostic.withhold_fix(reason);
            }
        }
    }

    /// Checks whether a fix that only works since the `needed` release harms a root.
    fn is_harmed(&self, root: &RootVersion, fix: UpgradeFix, needed: &Version) -> bool {
        match fix {
            UpgradeFix::Migration => root.stays_before(needed),
            UpgradeFix::RaisedConstraint => {
                root.stays_before(needed) || self.is_waiting(root) || self.loses_old_version(root)
            }
        }
    }

    fn is_waiting(&self, root: &RootVersion) -> bool {
        self.run.waiting.contains_key(&root.directory)
    }

    /// Checks whether only the constraints of its modules show that a root is on the old version.
    fn loses_old_version(&self, root: &RootVersion) -> bool {
        let upgrade = self.upgrade;
        let module = self.files.get::<Module>(&root.directory);
        let has_own_bound = module.requirements.demands.iter().any(|demand| {
            demand.address == upgrade.address && excludes_new_version(&demand.constraint, upgrade)
        });
        root.locked.is_none() && root.is_before(upgrade.first.major) && !has_own_bound
    }

    /// Returns the reason for withholding a fix that harms a root.
    fn refusal(&self, root: &RootVersion, needed: &Version) -> UpgradeRefusal {
        let name = self.files.shown_directory(&root.directory).display().to_string();

        if let Some(reason) = self.run.waiting.get(&root.directory) {
            UpgradeRefusal::RootWaits { root: name, reason: reason.clone() }
        } else if root.stays_before(needed) {
            UpgradeRefusal::RootStaysBehind { root: name, needed: needed.clone() }
        } else {
            UpgradeRefusal::RootHasNoOtherBound { root: name }
        }
    }
}
