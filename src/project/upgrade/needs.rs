//! Finds the first release of a provider that a module works with after an upgrade. The lower end of a range of
//! versions is raised to that release.
//!
//! The result must not depend on whether this run migrates the code, or an earlier one has done that.

use crate::db::{Files, parent};
use crate::lint::is_error;
use crate::lint_files::migrations::of_provider;
use crate::migration::release_needed_by;
use crate::project::Project;
use crate::providers::Upgrade;
use crate::span::Span;
use crate::terraform::model::{Directories, Module, Sources, callers, reachable};
use crate::terraform::upgrade::{UpgradeRun, need_of};
use crate::version::Version;
use foldhash::HashSet;
use std::path::{Path, PathBuf};

/// Records that the module in a directory needs a version of a provider.
fn record(
    directory: &Path,
    address: &str,
    version: &Version,
    run: &mut UpgradeRun,
    files: Files<'_>,
) {
    // A module without a constraint relies on those of its callers.
    let relied_on = |module: &Path| match files.get::<Module>(module).requirements.oldest(address) {
        Some(_) => Directories::default(),
        None => callers(module, files),
    };

    for module in reachable(directory, relied_on) {
        let needed = run.needed.entry((module, address.to_owned())).or_default();
        *needed = version.max(needed).clone();
    }
}

/// Records the needs of the fixes that the last check has offered.
pub(super) fn record_fixes(upgrades: &[Upgrade], run: &mut UpgradeRun, project: &Project) {
    for file in project.full_diagnostics() {
        let path = project.workspace.key(file.path);

        for (_, diagnostic) in &file.diagnostics {
            for upgrade in upgrades {
                if let Some(version) = need_of(diagnostic, upgrade) {
                    record(
                        parent(&path),
                        &upgrade.address,
                        version,
                        run,
                        project.workspace.files(),
                    );
                }
            }
        }
    }
}

/// Records the needs of the requested modules that already have results of migrations.
pub(super) fn record_migrated_code(upgrade: &Upgrade, run: &mut UpgradeRun, files: Files<'_>) {
    let migrations: Vec<_> = of_provider(&upgrade.address)
        .iter()
        .filter(|migration| !migration.is_by_hand && migration.default.is_none())
        .filter(|migration| migration.since <= *upgrade.version)
        .collect();

    let users = run.roots_before.keys().filter(|(directory, address)| {
        *address == upgrade.address && run.directories.contains(directory)
    });
    let directories: Vec<PathBuf> = users.map(|(directory, _)| directory.clone()).collect();

    for directory in directories {
        let module = files.get::<Module>(&directory);
        if let Some(version) = release_needed_by(&Sources::new(&module, files), &migrations) {
            record(&directory, &upgrade.address, &version, run, files);
        }
    }
}

/// Code that the schema of a provider rejects.
#[derive(PartialEq, Eq, Hash)]
struct RejectedCode {
    path: PathBuf,
    span: Span,
    provider: String,
}

/// Returns the code that a schema has rejected in the last check.
fn rejected_code(project: &Project) -> HashSet<RejectedCode> {
    let mut rejected = HashSet::default();
    for file in project.full_diagnostics() {
        for (_, diagnostic) in &file.diagnostics {
            if let Some(provider) = diagnostic.provider()
                && is_error(diagnostic)
            {
                rejected.insert(RejectedCode {
                    path: project.workspace.key(file.path),
                    span: diagnostic.span,
                    provider: provider.to_owned(),
                });
            }
        }
    }
    rejected
}

/// Records the needs of code that the last check has rejected with the old versions, and that the major version of one of the
/// `steps` accepts. No migration is written for a change that the schema shows, such as from blocks to a list.
pub(super) fn record_newer_code(
    steps: &[Vec<Upgrade>],
    run: &mut UpgradeRun,
    project: &mut Project,
) {
    let mut rejected = rejected_code(project);

    for step in steps {
        if rejected.is_empty() {
            return;
        }

        project.check_with(step, run);
        let still_rejected = rejected_code(project);
        for code in rejected.difference(&still_rejected) {
            if let Some(upgrade) = step.iter().find(|upgrade| upgrade.address == code.provider) {
                let version = Version::start_of(upgrade.first.major);
                record(
                    parent(&code.path),
                    &code.provider,
                    &version,
                    run,
                    project.workspace.files(),
                );
            }
        }
        rejected.retain(|code| still_rejected.contains(code));
    }
}
