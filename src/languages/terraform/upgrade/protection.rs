//! Withholds the fixes in a shared module that would harm a root which is not upgraded.
//!
//! For example, `dev` and `prod` both call `modules/network`, and only `dev` is upgraded. A fix in the module must then
//! still work with the old version, which `prod` keeps.

use super::progress::wait_reason;
use super::{UpgradeRun, excludes_new_version, release_needed_by_fix, roots_before};
use crate::db::Files;
use crate::diagnostic::UnitDiagnostic;
use crate::diagnostic::refusal::UpgradeRefusal;
use crate::languages::terraform::model::Module;
use crate::languages::terraform::pass::ModuleContext;
use crate::languages::terraform::providers::RootVersion;
use crate::providers::ProviderUpgrade;
use crate::text::PathText;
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
    files: Files<'a>,
}

impl<'a> RootProtection<'a> {
    pub(super) fn new(
        upgrade: &'a ProviderUpgrade,
        run: &UpgradeRun,
        context: &ModuleContext<'a>,
    ) -> Self {
        let directory = &context.module.directory;
        let files = context.files();

        let mut roots_behind = roots_before(directory, &upgrade.address, files);
        if run.directories.contains(directory) {
            roots_behind.retain(|root| !run.upgrades_root(&root.directory, files));
        } else {
            // All fixes in a module that is not requested are withheld elsewhere, with a more helpful reason.
            roots_behind.clear();
        }

        Self { roots_behind, upgrade, files }
    }

    /// Withholds each fix among the `diagnostics` that harms one of the roots.
    pub(super) fn withhold_harmful_fixes(
        &self,
        fix: UpgradeFix,
        diagnostics: &mut [UnitDiagnostic],
    ) {
        for UnitDiagnostic { diagnostic, .. } in diagnostics {
            let Some(needed) = release_needed_by_fix(diagnostic, self.upgrade) else { continue };

            if let Some(root) = self.find_harmed_root(fix, needed) {
                let refusal = self.refusal(root, needed);
                diagnostic.withhold_fix(refusal);
            }
        }
    }

    /// Returns the root that is named as the reason for withholding a fix, or `None` if the fix harms no root.
    fn find_harmed_root(&self, fix: UpgradeFix, needed: &Version) -> Option<&RootVersion> {
        let mut first_waiting_root = None;
        for root in self.roots_behind.iter().filter(|root| self.is_harmed(root, fix, needed)) {
            // A root that is not requested is preferred, since users can simply add it to the run.
            if !self.is_waiting(root) {
                return Some(root);
            }
            first_waiting_root.get_or_insert(root);
        }
        first_waiting_root
    }

    /// Checks whether a fix that only works since the `needed` release harms a root.
    fn is_harmed(&self, root: &RootVersion, fix: UpgradeFix, needed: &Version) -> bool {
        match fix {
            UpgradeFix::Migration => root.stays_before(needed),
            UpgradeFix::RaisedConstraint => {
                root.stays_before(needed)
                    || self.is_waiting(root)
                    || self.relies_on_child_constraints(root)
            }
        }
    }

    /// Checks whether a root is requested, but keeps its constraints until all of its modules are migrated.
    fn is_waiting(&self, root: &RootVersion) -> bool {
        wait_reason(&root.directory, self.files).is_some()
    }

    /// Checks whether only the constraints of its child modules keep a root on the old version. Raising them would
    /// upgrade the root unnoticed.
    fn relies_on_child_constraints(&self, root: &RootVersion) -> bool {
        let upgrade = self.upgrade;
        let module = self.files.get::<Module>(&root.directory);
        let has_own_bound = module.requirements.demands.iter().any(|demand| {
            demand.address == upgrade.address && excludes_new_version(&demand.constraint, upgrade)
        });
        root.locked.is_none() && root.is_before(upgrade.first.major) && !has_own_bound
    }

    /// Returns the reason for withholding a fix that harms a root.
    fn refusal(&self, root: &RootVersion, needed: &Version) -> UpgradeRefusal {
        let name = self.files.shown_directory(&root.directory).with_slashes();

        if let Some(reason) = wait_reason(&root.directory, self.files) {
            UpgradeRefusal::RootWaits { root: name, reason }
        } else if root.stays_before(needed) {
            UpgradeRefusal::RootStaysBehind { root: name, needed: needed.clone() }
        } else {
            UpgradeRefusal::RootHasNoOtherBound { root: name }
        }
    }
}
