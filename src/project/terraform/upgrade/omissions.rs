//! What an upgrade could not check: the major versions without migrations, the defaults of some roots, and remote code.

use super::UpgradeOutcome;
use super::installed::InstalledModule;
use crate::diagnostic::omission::{Omission, OmissionKind, UncheckedUpgradeStep};
use crate::languages::lint_files::migrations::provider_migrations;
use crate::languages::terraform::providers::RootVersion;
use crate::languages::terraform::upgrade::crosses_major;
use crate::project::Project;
use crate::providers::ProviderUpgrade;
use std::path::PathBuf;

impl UpgradeOutcome {
    /// Returns the omissions of the run, followed by the omissions of the upgrade with the paths of their roots.
    pub(crate) fn omissions(&self, project: &Project) -> Vec<(PathBuf, Omission)> {
        let mut unchecked_steps = Vec::new();
        for upgrade in &self.upgrades {
            for root in self.run.requested_roots(upgrade) {
                let path = project.workspace.files().shown_directory(&root.directory);
                for major in 1..=upgrade.first.major {
                    if let Some(reason) = self.find_unchecked_step(major, upgrade, root) {
                        unchecked_steps.push((path.to_owned(), reason));
                    }
                }
            }
        }

        unchecked_steps.sort_by_key(|(path, reason)| (path.clone(), reason.to_string()));
        unchecked_steps.dedup();

        let mut omissions = project.omissions();
        let files = project.workspace.files();
        for directory in &self.modules {
            for installed in InstalledModule::all_of(&files.get(directory), files) {
                let path = files.shown_directory(directory);
                omissions.extend(
                    installed.omissions(files).iter().map(|it| (path.to_owned(), it.clone())),
                );
            }
        }
        for (path, reason) in unchecked_steps {
            omissions.push((path, Omission::new(OmissionKind::Upgrade, reason)));
        }
        omissions
    }

    /// Returns what the upgrade has not checked in the step that takes a root to a `major` version, if anything.
    fn find_unchecked_step(
        &self,
        major: u64,
        upgrade: &ProviderUpgrade,
        root: &RootVersion,
    ) -> Option<UncheckedUpgradeStep> {
        let is_taken = crosses_major(root, major, upgrade, Some(&self.run));
        let may_be_needed = match upgrade.old_major {
            Some(old_major) => old_major < major,
            // The state can be older than the code shows: a bot may have raised the constraint and the lock file.
            None => major == upgrade.first.major || root.may_be_before(major),
        };
        if !is_taken && !may_be_needed {
            return None;
        }

        let provider = upgrade.address.clone();
        let migrations = || {
            provider_migrations(&upgrade.address)
                .iter()
                .filter(|migration| migration.since.major == major)
        };
        if migrations().next().is_none() {
            return Some(UncheckedUpgradeStep::NoMigrations { provider, major });
        }

        if is_taken {
            return None;
        }

        // If a step is not taken, only its changed defaults go unchecked.
        let changes_defaults = migrations().any(|migration| migration.default.is_some());
        if !changes_defaults {
            return None;
        }

        // The user has named an earlier version, as in `aws=5..6`, but the lock file of this root is already newer.
        if upgrade.old_major.is_some() {
            return Some(UncheckedUpgradeStep::AlreadyLocked { provider, major });
        }
        let argument = upgrade.written_with(major - 1);
        Some(UncheckedUpgradeStep::UnknownOldVersion { provider, major, argument })
    }
}
