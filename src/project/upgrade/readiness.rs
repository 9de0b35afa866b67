//! Finds the roots whose constraints must not rise yet.
//!
//! Only the old constraint tells a later run that a module still needs the old defaults. So it stays until all local
//! modules of its root are migrated.

use crate::db::{Files, Listing, parent};
use crate::diagnostic::full::FullDiagnostic;
use crate::diagnostic::refusal::WaitReason;
use crate::project::Project;
use crate::project::file::Purpose;
use crate::providers::Upgrade;
use crate::terraform::edges::calls;
use crate::terraform::model::{Module, SymbolKind};
use crate::terraform::upgrade::{UpgradeRun, is_about_upgrade, roots_before};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// Fills [`UpgradeRun::waiting`]. The project must have been checked with the new versions.
pub(super) fn find_waiting_roots(
    modules: &BTreeSet<PathBuf>,
    run: &mut UpgradeRun,
    project: &Project,
) {
    let files = project.workspace.files();
    for directory in modules {
        if let Some(reason) = unreadable_part(directory, files) {
            wait_for(directory, &reason, run, project);
        }
    }

    let mut in_run: Vec<(&Path, FullDiagnostic)> = Vec::new();
    for file in project.files.iter() {
        let diagnostics = file.diagnostics(project).into_iter().flat_map(|found| found.diagnostics);
        let mut for_upgrade =
            diagnostics.map(|(_, found)| found).filter(|found| is_about_upgrade(found, files));

        if file.purpose != Purpose::Dependency {
            in_run.extend(for_upgrade.map(|found| (parent(&file.key), found)));
        } else if for_upgrade.next().is_some() {
            let reason = WaitReason::NotInRun { path: file.entry.path.display().to_string() };
            wait_for(parent(&file.key), &reason, run, project);
        }
    }

    // A root that stays behind keeps its modules from changing, and then their other roots have to wait too.
    loop {
        let count = run.waiting.len();
        for (directory, diagnostic) in &in_run {
            let Some(needed) = diagnostic.fix_needs() else { continue };
            let roots = run.roots_before.get(&(directory.to_path_buf(), needed.address.clone()));
            let mut behind = roots.into_iter().flatten().filter(|root| !run.upgrades(root));
            if behind.any(|root| root.stays_before(&needed.version)) {
                let reason = WaitReason::CallerNotUpgraded {
                    module: files.shown_directory(directory).display().to_string(),
                };
                wait_for(directory, &reason, run, project);
            }
        }
        if run.waiting.len() == count {
            return;
        }
    }
}

/// Makes the requested roots wait that run the module in `directory`.
fn wait_for(directory: &Path, reason: &WaitReason, run: &mut UpgradeRun, project: &Project) {
    for Upgrade { address, .. } in project.upgrades() {
        for root in roots_before(directory, address, project.workspace.files()) {
            if run.upgrades(&root) {
                run.waiting.insert(root.directory, reason.clone());
            }
        }
    }
}

/// Finds a file of a module, or a local module that it calls, whose code is not known.
fn unreadable_part(directory: &Path, files: Files<'_>) -> Option<WaitReason> {
    let module = files.get::<Module>(directory);
    if files.get::<Listing>(directory).is_unreadable {
        return Some(WaitReason::Unreadable {
            path: files.shown_directory(directory).display().to_string(),
        });
    }
    if let Some((_, broken)) = module.configuration().find(|(_, file)| file.is_broken()) {
        return Some(WaitReason::Unreadable {
            path: files.shown(&broken.path).display().to_string(),
        });
    }

    if calls(directory, files).iter().any(|call| !call.is_certain) {
        return Some(WaitReason::ComputedSource { module: files.shown_name(directory) });
    }

    let missing = module.symbols(SymbolKind::Module).find(|call| {
        call.source().is_some_and(|source| source.local_path().is_some())
            && module.target(call, files).is_err()
    });
    missing.map(|call| WaitReason::MissingSource { call: call.symbol.address.to_string() })
}
