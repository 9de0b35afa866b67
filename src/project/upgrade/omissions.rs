//! What an upgrade could not check: the major versions without migrations, and the defaults of some roots.

use super::{Upgraded, roots_in_run};
use crate::diagnostic::omission::{Omission, OmissionKind};
use crate::lint_files::migrations::of_provider;
use crate::project::Project;
use crate::providers::Upgrade;
use crate::terraform::providers::RootVersion;
use crate::terraform::upgrade::crosses;
use std::collections::BTreeSet;
use std::path::PathBuf;

impl Upgraded {
    /// Returns the omissions of the run, followed by those of the upgrade itself, which have the paths of their roots.
    pub(crate) fn omissions(&self, project: &Project) -> Vec<(PathBuf, Omission)> {
        let mut own = BTreeSet::new();
        for upgrade in &self.upgrades {
            for root in roots_in_run(&self.run, upgrade) {
                let path = project.workspace.files().shown_directory(&root.directory);
                let reasons = (1..=upgrade.first.major)
                    .filter_map(|major| self.gap_in_step(major, upgrade, root));
                own.extend(reasons.map(|reason| (path.to_owned(), reason)));
            }
        }

        let mut all = project.omissions();
        all.extend(
            own.into_iter()
                .map(|(path, reason)| (path, Omission::new(OmissionKind::Upgrade, reason))),
        );
        all
    }

    /// Says what was not checked in the step of a root to a `major` version.
    fn gap_in_step(&self, major: u64, upgrade: &Upgrade, root: &RootVersion) -> Option<String> {
        let is_taken = crosses(root, major, upgrade, Some(&self.run));
        let may_be_needed = match upgrade.old_major {
            Some(old) => old < major,
            // A bot may have raised the constraint and the lock file.
            None => major == upgrade.first.major || root.may_be_before(major),
        };
        if !is_taken && !may_be_needed {
            return None;
        }

        let step = format!("{} {major}", upgrade.address);
        let rows = || of_provider(&upgrade.address).iter().filter(|row| row.since.major == major);
        if rows().next().is_none() {
            return Some(format!("there are no migrations for {step}; read its upgrade guide"));
        }
        if is_taken || rows().all(|row| row.default.is_none()) {
            return None;
        }

        let cause = match upgrade.old_major {
            Some(_) => "unlike other roots, it is already locked at that version".to_owned(),
            None => format!(
                "it may be on that version already; if not, name the version in use, as in `{}`",
                upgrade.written_with(major - 1)
            ),
        };
        Some(format!("changed defaults were not checked for {step}: {cause}"))
    }
}
