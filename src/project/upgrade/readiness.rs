//! Finds the roots whose constraints must not rise yet.
//!
//! Only the old constraint tells a later run that a module still needs the old defaults. So a root *waits*, and keeps
//! its constraints, until all of its local modules are migrated.

use crate::db::{Files, Listing, parent};
use crate::diagnostic::full::FullDiagnostic;
use crate::diagnostic::refusal::WaitReason;
use crate::project::Project;
use crate::project::file::{FilePurpose, ProjectFile};
use crate::providers::ProviderUpgrade;
use crate::terraform::edges::call_edges;
use crate::terraform::model::{Declaration, Module, SymbolKind};
use crate::terraform::upgrade::{UpgradeRun, is_about_upgrade, roots_before};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// A diagnostic about a new version, in a file that this run may write.
struct PendingMigration<'p> {
    /// The directory of the module with the diagnostic.
    directory: &'p Path,
    diagnostic: FullDiagnostic,
}

/// Fills [`UpgradeRun::waiting_roots`]. The project must have been checked with the new versions.
pub(super) fn find_waiting_roots(
    modules: &BTreeSet<PathBuf>,
    run: &mut UpgradeRun,
    project: &Project,
) {
    let files = project.workspace.files();
    for directory in modules {
        if let Some(reason) = find_unknown_code(directory, files) {
            make_roots_wait(directory, &reason, run, project);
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
            let reason = WaitReason::NotInRun { path: file.entry.path.display().to_string() };
            make_roots_wait(directory, &reason, run, project);
        }
    }

    propagate_waiting(&migrations, run, project);
}

/// Makes the roots wait that share a module with a root which keeps its old version.
///
/// The shared module cannot be migrated, since that would break the old root. Each root that starts to wait can hold
/// back further modules, so the search is repeated until it finds no more roots.
fn propagate_waiting(migrations: &[PendingMigration<'_>], run: &mut UpgradeRun, project: &Project) {
    let files = project.workspace.files();

    loop {
        let count_before = run.waiting_roots.len();
        for PendingMigration { directory, diagnostic } in migrations {
            if is_held_back(diagnostic, directory, run) {
                let module = files.shown_directory(directory).display().to_string();
                make_roots_wait(directory, &WaitReason::CallerNotUpgraded { module }, run, project);
            }
        }
        if run.waiting_roots.len() == count_before {
            return;
        }
    }
}

/// Returns the diagnostics of a file that are about the new versions.
fn upgrade_diagnostics(
    file: &ProjectFile,
    project: &Project,
) -> impl Iterator<Item = FullDiagnostic> {
    let diagnostics = file.diagnostics(project).map(|results| results.diagnostics);
    diagnostics
        .unwrap_or_default()
        .into_iter()
        .map(|(_, diagnostic)| diagnostic)
        .filter(|diagnostic| is_about_upgrade(diagnostic, project.workspace.files()))
}

/// Checks whether the fix of a diagnostic needs a version that a root of the module in `directory` does not get.
fn is_held_back(diagnostic: &FullDiagnostic, directory: &Path, run: &UpgradeRun) -> bool {
    let Some(release) = diagnostic.fix_needs() else { return false };

    let key = (directory.to_owned(), release.address.clone());
    let Some(roots) = run.roots_before.get(&key) else { return false };
    roots.iter().any(|root| !run.upgrades_root(root) && root.stays_before(&release.version))
}

/// Records that the requested roots which run the module in `directory` have to wait.
fn make_roots_wait(directory: &Path, reason: &WaitReason, run: &mut UpgradeRun, project: &Project) {
    for ProviderUpgrade { address, .. } in project.upgrades() {
        for root in roots_before(directory, address, project.workspace.files()) {
            if run.upgrades_root(&root) {
                run.waiting_roots.insert(root.directory, reason.clone());
            }
        }
    }
}

/// Finds a file of a module, or a local module that it calls, whose code is not known.
fn find_unknown_code(directory: &Path, files: Files<'_>) -> Option<WaitReason> {
    let module = files.get::<Module>(directory);
    if files.get::<Listing>(directory).is_unreadable {
        let path = files.shown_directory(directory).display().to_string();
        return Some(WaitReason::Unreadable { path });
    }
    if let Some((_, broken)) = module.configuration_files().find(|(_, file)| file.is_broken()) {
        let path = files.shown(&broken.path).display().to_string();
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
