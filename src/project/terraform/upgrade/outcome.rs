//! The result of an upgrade: its fixes, and the facts that its summary needs.

use super::leftovers::EarlierDiagnostics;
use crate::db::Files;
use crate::languages::terraform::deployment::orchestrator;
use crate::languages::terraform::overview::is_uncalled_library;
use crate::languages::terraform::tool::program_for;
use crate::languages::terraform::upgrade::{UpgradeProgress, UpgradeRun, holding_file};
use crate::project::{Fixes, Project};
use crate::providers::ProviderUpgrade;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

/// The changes that an upgrade has made in memory, and the state of the project before these changes.
pub(crate) struct UpgradeOutcome {
    pub(crate) fixes: Fixes,
    /// The advice on each old default that a fix has written into the code.
    pub(crate) default_notes: BTreeSet<String>,
    pub(super) upgrades: Vec<ProviderUpgrade>,
    pub(super) run: UpgradeRun,
    /// The directories of the requested modules and units, and of the local modules that they run.
    pub(super) modules: BTreeSet<PathBuf>,
    pub(super) earlier_diagnostics: EarlierDiagnostics,
}

impl UpgradeOutcome {
    /// Checks whether a requested module, or one of its child modules, uses the provider with this `address`.
    pub(crate) fn is_provider_used(&self, address: &str) -> bool {
        self.run.roots_before.keys().any(|(_, provider)| provider == address)
    }

    /// Checks whether a requested root is already past an upgrade, as a root with `>= 7.0` is for `aws=6`.
    pub(crate) fn has_newer_root(&self, upgrade: &ProviderUpgrade) -> bool {
        self.run.requested_roots(upgrade).any(|root| root.is_after(upgrade.first.major))
    }

    /// Checks whether the upgrade has kept the old version somewhere, so that another run finds the remaining work.
    pub(crate) fn needs_another_run(&self, project: &Project) -> bool {
        let progress = project.workspace.files().option::<UpgradeProgress>();
        self.run.raises_constraints
            && progress.is_some_and(|progress| !progress.held_modules.is_empty())
    }

    /// Checks whether the root in a `directory` is ready for the new version.
    fn is_finished(&self, directory: &Path, files: Files<'_>) -> bool {
        self.run.upgrades_root(directory, files) && holding_file(directory, files).is_none()
    }

    /// Returns the upgraded roots that have no lock file with the new version yet, by the program that runs them.
    pub(crate) fn roots_to_initialize(
        &self,
        project: &Project,
    ) -> BTreeMap<&'static str, BTreeSet<PathBuf>> {
        let files = project.workspace.files();

        let mut directories: BTreeMap<_, BTreeSet<_>> = BTreeMap::new();
        for upgrade in &self.upgrades {
            for root in self.run.requested_roots(upgrade) {
                let has_new_lock =
                    root.locked.as_ref().is_some_and(|locked| *locked >= *upgrade.version);
                if self.is_finished(&root.directory, files)
                    && !has_new_lock
                    && !is_uncalled_library(&root.directory, files)
                {
                    let shown = files.shown_directory(&root.directory).to_owned();
                    directories
                        .entry(planning_program(&root.directory, files))
                        .or_default()
                        .insert(shown);
                }
            }
        }
        directories
    }

    /// Returns the arguments with which a later run checks the same changed defaults as this run.
    ///
    /// After `rf upgrade aws=6` has raised `~> 5.0` to `~> 6.0`, the code no longer shows that the state comes from
    /// version 5. The argument `aws=5..6` names that version.
    pub(crate) fn repeat_arguments(&self, files: Files<'_>) -> Vec<String> {
        self.upgrades.iter().filter_map(|upgrade| self.repeat_argument(upgrade, files)).collect()
    }

    /// Returns an argument such as `aws=5..6`, or `None` if the argument of this run works again.
    fn repeat_argument(&self, upgrade: &ProviderUpgrade, files: Files<'_>) -> Option<String> {
        // The user has already named the old version.
        if upgrade.old_major.is_some() {
            return None;
        }

        // No constraint was raised, so the code still shows the old version.
        let mut roots = self.run.requested_roots(upgrade);
        if !roots.any(|root| self.is_finished(&root.directory, files)) {
            return None;
        }

        let old_major = self.newest_old_major(upgrade)?;
        Some(upgrade.written_with(old_major))
    }

    /// Returns the newest major version that a requested root may have had before the upgrade. Returns `None` if that
    /// is version 0, or if a root may have had the new version already.
    fn newest_old_major(&self, upgrade: &ProviderUpgrade) -> Option<u64> {
        let old_major = (0..upgrade.first.major).find(|major| {
            self.run.requested_roots(upgrade).all(|root| root.is_before(major + 1))
        })?;
        if old_major == 0 { None } else { Some(old_major) }
    }
}

/// Returns the program that plans the root in `directory`.
fn planning_program(directory: &Path, files: Files<'_>) -> &'static str {
    let is_unit = !orchestrator(files).deployment_in(directory, files).configs.is_empty();
    if is_unit { "terragrunt" } else { program_for(directory, files).command() }
}
