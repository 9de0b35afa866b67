//! Finds the *need* of each module: the first release of a provider that the module works with after an upgrade.
//!
//! The lower end of a range of versions is raised to that release. If a migration writes an argument that was added in
//! 6.2.0, a constraint such as `>= 5.0` must no longer allow anything before 6.2.0.
//!
//! The result must not depend on whether this run migrates the code, or an earlier run has done that.

use super::steps::UpgradeStep;
use crate::db::{Files, parent};
use crate::diagnostic::omission::{OmissionReason, SchemaLimit};
use crate::languages::lint_files::migrations::provider_migrations;
use crate::languages::terraform::model::{
    Module, ModuleDirectories, ModuleSources, callers, reachable_directories,
};
use crate::languages::terraform::upgrade::{UpgradeProgress, UpgradeRun, release_needed_by_fix};
use crate::lint::{LintTrait, is_error};
use crate::migration::release_needed_by;
use crate::project::Project;
use crate::providers::{ProviderUpgrade, schema_address};
use crate::span::Span;
use crate::version::Version;
use foldhash::HashSet;
use std::path::{Path, PathBuf};

/// The release of a provider that some code in a module needs.
pub(super) struct ModuleNeed {
    directory: PathBuf,
    /// The address of the provider.
    address: String,
    version: Version,
}

impl ModuleNeed {
    fn new(directory: &Path, upgrade: &ProviderUpgrade, version: Version) -> Self {
        Self { directory: directory.to_owned(), address: upgrade.address.clone(), version }
    }
}

/// Adds `needs` to [`UpgradeProgress::needed_releases`], which keeps the newest release for each module and provider.
pub(super) fn record(needs: &[ModuleNeed], progress: &mut UpgradeProgress, files: Files<'_>) {
    for ModuleNeed { directory, address, version } in needs {
        let constraining_callers = |module: &Path| constraining_callers(module, address, files);

        for module in reachable_directories(directory, constraining_callers) {
            let release = progress.needed_releases.entry((module, address.clone())).or_default();
            *release = version.max(release).clone();
        }
    }
}

/// Returns the callers of a module if it has no constraint for a provider, and so relies on their constraints.
fn constraining_callers(directory: &Path, address: &str, files: Files<'_>) -> ModuleDirectories {
    let module = files.get::<Module>(directory);
    match module.requirements.oldest_allowed_version(address) {
        Some(_) => ModuleDirectories::default(),
        None => callers(directory, files),
    }
}

/// Returns the needs of the fixes that the last check has offered.
pub(super) fn find_needs_of_fixes(
    upgrades: &[ProviderUpgrade],
    project: &Project,
) -> Vec<ModuleNeed> {
    let mut needs = Vec::new();
    for file in project.reported() {
        let path = project.workspace.key(file.path);
        for (_, diagnostic) in &file.diagnostics {
            for upgrade in upgrades {
                if let Some(version) = release_needed_by_fix(diagnostic, upgrade) {
                    needs.push(ModuleNeed::new(parent(&path), upgrade, version.clone()));
                }
            }
        }
    }
    needs
}

/// Records the needs of the requested modules that already contain code which a migration writes.
pub(super) fn record_migrated_code(
    upgrades: &[ProviderUpgrade],
    run: &UpgradeRun,
    progress: &mut UpgradeProgress,
    files: Files<'_>,
) {
    for upgrade in upgrades {
        let needs = find_needs_of_migrated_code(upgrade, run, files);
        record(&needs, progress, files);
    }
}

fn find_needs_of_migrated_code(
    upgrade: &ProviderUpgrade,
    run: &UpgradeRun,
    files: Files<'_>,
) -> Vec<ModuleNeed> {
    let migrations: Vec<_> = provider_migrations(&upgrade.address)
        .iter()
        .filter(|migration| !migration.is_by_hand && migration.default.is_none())
        .filter(|migration| migration.since <= *upgrade.version)
        .collect();

    let mut needs = Vec::new();
    for (directory, address) in run.roots_before.keys() {
        if *address != upgrade.address || !run.directories.contains(directory) {
            continue;
        }

        let module = files.get::<Module>(directory);
        if let Some(version) = release_needed_by(&ModuleSources::new(&module, files), &migrations) {
            needs.push(ModuleNeed::new(directory, upgrade, version));
        }
    }
    needs
}

/// Records the needs of code that is already written for a newer version, such as a list that has replaced blocks.
///
/// Such code is among the code that the old versions have `rejected`, and the schema of one of the `steps` accepts it.
/// To find that step, the project is checked with each of them.
pub(super) fn record_newer_code(
    mut rejected: HashSet<RejectedCode>,
    steps: &[UpgradeStep],
    progress: &mut UpgradeProgress,
    project: &mut Project,
) {
    for step in steps {
        if rejected.is_empty() {
            return;
        }

        project.check_with(&step.upgrades, progress);
        let still_rejected = find_rejected_code(project);

        let accepted = rejected.difference(&still_rejected);
        let needs: Vec<_> = accepted.filter_map(|code| need_of_accepted_code(code, step)).collect();
        record(&needs, progress, project.workspace.files());

        rejected.retain(|code| still_rejected.contains(code));
    }
}

/// Returns the need of code that a `step` is the first to accept: the start of the major version of that step.
fn need_of_accepted_code(code: &RejectedCode, step: &UpgradeStep) -> Option<ModuleNeed> {
    let upgrade =
        step.upgrades.iter().find(|upgrade| schema_address(&upgrade.address) == code.provider)?;
    Some(ModuleNeed::new(&code.module, upgrade, Version::start_of(upgrade.first.major)))
}

/// Code that the schema of a provider does not accept.
#[derive(PartialEq, Eq, Hash)]
pub(super) struct RejectedCode {
    module: PathBuf,
    /// The address of the provider that the schema describes.
    provider: String,
    place: RejectedPlace,
}

/// What identifies [`RejectedCode`] in its module.
#[derive(PartialEq, Eq, Hash)]
enum RejectedPlace {
    /// The code has an error, or a warning about an unknown name.
    Error { path: PathBuf, span: Span },
    /// The schema lacks this name, which is not reported because the version in use may be newer.
    UnknownName(String),
}

/// Returns the code that a schema has not accepted in the last check.
pub(super) fn find_rejected_code(project: &Project) -> HashSet<RejectedCode> {
    let mut rejected = HashSet::default();

    for file in project.reported() {
        let path = project.workspace.key(file.path);
        for (_, diagnostic) in &file.diagnostics {
            // Under a range of versions, an unknown name is only a warning.
            if let Some(provider) = diagnostic.provider()
                && (is_error(diagnostic) || diagnostic.lint_has(LintTrait::ReportsUnknownNames))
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
        let OmissionReason::Schema(SchemaLimit::UnknownName { schema, .. }) = &omission.reason
        else {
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
