//! Finds the roots whose constraints must not rise yet.
//!
//! Only the old constraint tells a later run that a module still needs the old defaults. So a root *waits*, and keeps
//! its constraints, until all of its local modules are migrated.
//!
//! If the roots `prod` and `staging` both call `modules/network`, and only `staging` is upgraded, a migration of the
//! shared module would break `prod`. The module stays as it is, and `staging` waits.

use crate::db::{Files, Listing, parent};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::refusal::WaitReason;
use crate::languages::terraform::edges::call_edges;
use crate::languages::terraform::model::{Declaration, Module, SymbolKind};
use crate::languages::terraform::providers::RootVersion;
use crate::languages::terraform::upgrade::{UpgradeRun, is_about_upgrade, roots_before};
use crate::project::Project;
use crate::project::file::{FilePurpose, ProjectFile};
use crate::providers::ProviderUpgrade;
use crate::text::PathText;
use foldhash::HashMap;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// A diagnostic about a new version, in a file that this run may write.
struct PendingMigration<'p> {
    /// The directory of the module with the diagnostic.
    directory: &'p Path,
    diagnostic: Diagnostic,
}

/// Returns the roots that keep their constraints, with the reasons. The project must have been checked with the new versions.
pub(super) fn find_waiting_roots(
    modules: &BTreeSet<PathBuf>,
    run: &UpgradeRun,
    project: &Project,
) -> HashMap<PathBuf, WaitReason> {
    let mut search = WaitingRootSearch { run, project, waiting_roots: HashMap::default() };

    for directory in modules {
        if let Some(reason) = find_unknown_code(directory, project.workspace.files()) {
            search.add_roots_of(directory, &reason);
        }
    }

    let mut migrations = Vec::new();
    for file in project.files.iter() {
        let directory = parent(&file.key);
        let mut diagnostics = upgrade_diagnostics(file, project);

        if file.purpose != FilePurpose::Dependency {
            migrations
                .extend(diagnostics.map(|diagnostic| PendingMigration { directory, diagnostic }));
        } else if diagnostics.next().is_some() {
            // The file has old code, but this run does not write it.
            let reason = WaitReason::NotInRun { path: file.entry.path.with_slashes() };
            search.add_roots_of(directory, &reason);
        }
    }

    search.add_roots_with_shared_modules(&migrations);
    search.waiting_roots
}

struct WaitingRootSearch<'a> {
    run: &'a UpgradeRun,
    project: &'a Project,
    /// The roots that were found so far, each with the first reason.
    waiting_roots: HashMap<PathBuf, WaitReason>,
}

impl WaitingRootSearch<'_> {
    /// Adds the requested roots that run the module in `directory`.
    fn add_roots_of(&mut self, directory: &Path, reason: &WaitReason) {
        let project = self.project;

        for ProviderUpgrade { address, .. } in project.upgrades() {
            for root in roots_before(directory, address, project.workspace.files()) {
                if self.gets_new_version(&root) {
                    self.waiting_roots.insert(root.directory, reason.clone());
                }
            }
        }
    }

    /// Adds the roots that share a module with a root which keeps its old version.
    ///
    /// Each root that starts to wait can hold back further modules, so the search is repeated until it finds no more
    /// roots.
    fn add_roots_with_shared_modules(&mut self, migrations: &[PendingMigration<'_>]) {
        let files = self.project.workspace.files();

        loop {
            let count_before = self.waiting_roots.len();
            for migration in migrations {
                if self.is_held_back(migration) {
                    let module = files.shown_name(migration.directory);
                    self.add_roots_of(
                        migration.directory,
                        &WaitReason::CallerNotUpgraded { module },
                    );
                }
            }
            if self.waiting_roots.len() == count_before {
                return;
            }
        }
    }

    /// Checks whether a migration needs a version that one of the roots of its module does not get.
    fn is_held_back(&self, migration: &PendingMigration<'_>) -> bool {
        let Some(fix) = &migration.diagnostic.fix else { return false };
        let Some(release) = fix.needed_release() else { return false };

        let key = (migration.directory.to_owned(), release.address.clone());
        let Some(roots) = self.run.roots_before.get(&key) else { return false };
        roots.iter().any(|root| !self.gets_new_version(root) && root.stays_before(&release.version))
    }

    /// Checks whether a root is requested, and has no reason to wait so far.
    fn gets_new_version(&self, root: &RootVersion) -> bool {
        self.run.directories.contains(&root.directory)
            && !self.waiting_roots.contains_key(&root.directory)
    }
}

/// Returns the diagnostics of a file that are about the new versions.
pub(super) fn upgrade_diagnostics(
    file: &ProjectFile,
    project: &Project,
) -> impl Iterator<Item = Diagnostic> {
    let diagnostics = file.diagnostics(project).map(|results| results.diagnostics);
    diagnostics
        .unwrap_or_default()
        .into_iter()
        .map(|(_, diagnostic)| diagnostic)
        .filter(|diagnostic| is_about_upgrade(diagnostic, project.workspace.files()))
}

/// Finds a file of a module, or a local module that it calls, whose code is not known.
fn find_unknown_code(directory: &Path, files: Files<'_>) -> Option<WaitReason> {
    let module = files.get::<Module>(directory);
    if files.get::<Listing>(directory).is_unreadable {
        let path = files.shown_directory(directory).with_slashes();
        return Some(WaitReason::Unreadable { path });
    }
    if let Some((_, broken)) = module.configuration_files().find(|(_, file)| file.is_broken()) {
        let path = files.shown(&broken.path).with_slashes();
        return Some(WaitReason::Unreadable { path });
    }

    if call_edges(directory, files).iter().any(|call| !call.is_certain) {
        return Some(WaitReason::ComputedSource { module: files.shown_name(directory) });
    }

    let lacks_source = |call: &&Declaration| {
        let is_local = call.source().is_some_and(|source| source.local_path().is_some());
        is_local && module.call_directory(call, files).is_err()
    };
    let call = module.symbols(SymbolKind::Module).find(lacks_source)?;
    Some(WaitReason::MissingSource { call: call.symbol.address.to_string() })
}
