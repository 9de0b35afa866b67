//! Finds the *need* of each module: the first release of a provider that the module works with after an upgrade.
//!
//! The lower end of a range of versions is raised to that release. If a migration writes an argument that was added in
//! 6.2.0, a constraint such as `>= 5.0` must no longer allow anything before 6.2.0.
//!
//! The result must not depend on whether this run migrates the code, or an earlier run has done that.

use super::steps::UpgradeStep;
use crate::db::{Files, parent};
use crate::diagnostic::omission::{OmissionReason, SchemaLimit};
use crate::lint::is_error;
use crate::lint_files::migrations::provider_migrations;
use crate::migration::release_needed_by;
use crate::project::Project;
use crate::providers::{ProviderUpgrade, schema_address};
use crate::span::Span;
use crate::terraform::model::{
    Module, ModuleDirectories, ModuleSources, callers, reachable_directories,
};
use crate::terraform::upgrade::{UpgradeRun, release_needed_by_fix};
use crate::version::Version;
use foldhash::HashSet;
use std::path::{Path, PathBuf};

/// Records the needs of the fixes that the last check has offered.
pub(super) fn record_fixes(upgrades: &[ProviderUpgrade], run: &mut UpgradeRun, project: &Project) {
    let files = project.workspace.files();

    for file in project.full_diagnostics() {
        let path = project.workspace.key(file.path);
        for (_, diagnostic) in &file.diagnostics {
            for upgrade in upgrades {
                if let Some(version) = release_needed_by_fix(diagnostic, upgrade) {
                    record_need(parent(&path), &upgrade.address, version, run, files);
                }
            }
        }
    }
}

/// Records the needs of the requested modules that already contain code which a migration writes.
pub(super) fn record_migrated_code(
    upgrade: &ProviderUpgrade,
    run: &mut UpgradeRun,
    files: Files<'_>,
) {
    let migrations: Vec<_> = provider_migrations(&upgrade.address)
        .iter()
        .filter(|migration| !migration.is_by_hand && migration.default.is_none())
        .filter(|migration| migration.since <= *upgrade.version)
        .collect();

    let directories: Vec<PathBuf> = run
        .roots_before
        .keys()
        .filter(|(directory, address)| {
            *address == upgrade.address && run.directories.contains(directory)
        })
        .map(|(directory, _)| directory.clone())
        .collect();

    for directory in directories {
        let module = files.get::<Module>(&directory);
        if let Some(version) = release_needed_by(&ModuleSources::new(&module, files), &migrations) {
            record_need(&directory, &upgrade.address, &version, run, files);
        }
    }
}

/// Records the needs of code that is already written for a newer version, such as a list that has replaced blocks.
///
/// The old schema rejects such code, and the schema of one of the `steps` accepts it. The last check must have used the
/// old versions.
pub(super) fn record_newer_code(
    steps: &[UpgradeStep],
    run: &mut UpgradeRun,
    project: &mut Project,
) {
    let mut rejected = find_rejected_code(project);

    for step in steps {
        if rejected.is_empty() {
            return;
        }

        project.check_with(&step.upgrades, run);
        let still_rejected = find_rejected_code(project);

        // Code that is no longer rejected needs the major version of this step.
        for code in rejected.difference(&still_rejected) {
            let upgrade = step
                .upgrades
                .iter()
                .find(|upgrade| schema_address(&upgrade.address) == code.provider);
            if let Some(ProviderUpgrade { address, first, .. }) = upgrade {
                let version = Version::start_of(first.major);
                record_need(&code.module, address, &version, run, project.workspace.files());
            }
        }
        rejected.retain(|code| still_rejected.contains(code));
    }
}

/// Records that the module in a directory needs a version of a provider.
fn record_need(
    directory: &Path,
    address: &str,
    version: &Version,
    run: &mut UpgradeRun,
    files: Files<'_>,
) {
    // A module without a constraint relies on the constraints of its callers.
    let constraining_callers = |module: &Path| match files
        .get::<Module>(module)
        .requirements
        .oldest_allowed_version(address)
    {
        Some(_) => ModuleDirectories::default(),
        None => callers(module, files),
    };

    for module in reachable_directories(directory, constraining_callers) {
        let need = run.needed_releases.entry((module, address.to_owned())).or_default();
        *need = version.max(need).clone();
    }
}

/// Code that the schema of a provider does not accept.
#[derive(PartialEq, Eq, Hash)]
struct RejectedCode {
    module: PathBuf,
    /// The address of the provider that the schema describes.
    provider: String,
    place: RejectedPlace,
}

/// What identifies [`RejectedCode`] in its module.
#[derive(PartialEq, Eq, Hash)]
enum RejectedPlace {
    /// The code has an error.
    Error { path: PathBuf, span: Span },
    /// The schema lacks this name, which is not reported because the version in use may be newer.
    UnknownName(String),
}

/// Returns the code that a schema has not accepted in the last check.
fn find_rejected_code(project: &Project) -> HashSet<RejectedCode> {
    let mut rejected = HashSet::default();

    for file in project.full_diagnostics() {
        let path = project.workspace.key(file.path);
        for (_, diagnostic) in &file.diagnostics {
            if let Some(provider) = diagnostic.provider()
                && is_error(diagnostic)
            {
                rejected.insert(RejectedCode {
                    module: parent(&path).to_owned(),
                    provider: schema_address(provider).to_owned(),
                    place: RejectedPlace::Error { path: path.clone(), span: diagnostic.span },
                });
            }
        }
    }

    for (module, omission) in project.omissions() {
        let OmissionReason::Schema(SchemaLimit::UnknownName { schema }) = &omission.reason else {
            continue;
        };
        rejected.extend(omission.names.iter().map(|name| RejectedCode {
            module: project.workspace.key(&module),
            provider: schema.address.clone(),
            place: RejectedPlace::UnknownName(name.clone()),
        }));
    }
    rejected
}
