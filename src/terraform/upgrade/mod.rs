//! The steps of `rf upgrade` in the check of a module: it protects the callers that are not upgraded, and raises the
//! constraints.

mod constraints;
mod protection;

pub(crate) use constraints::excludes_new_version;

use super::deployment::GeneratedSource;
use super::model::{Module, ModuleFile, ModuleSources};
use super::pass::ModuleContext;
use super::providers::{ModuleProviders, RootVersion, SchemaBinder};
use crate::db::Files;
use crate::diagnostic::full::{FullDiagnostic, ProviderRelease, UnitDiagnostic};
use crate::diagnostic::refusal::WaitReason;
use crate::providers::{CatalogOptions, ProviderUpgrade};
use crate::version::Version;
use foldhash::{HashMap, HashSet};
use protection::{RootProtection, UpgradeFix};
use std::path::{Path, PathBuf};

/// A directory and the address of a provider.
pub(crate) type ModuleProvider = (PathBuf, String);

/// The state of `rf upgrade`, as an option of the workspace.
#[derive(Clone, Default)]
pub(crate) struct UpgradeRun {
    /// The directories of the requested modules and Terragrunt units.
    pub(crate) directories: HashSet<PathBuf>,
    /// Whether the run reports and raises the version constraints too.
    pub(crate) raises_constraints: bool,
    /// The versions in the roots of each module, before any constraint was raised.
    pub(crate) roots_before: HashMap<ModuleProvider, Vec<RootVersion>>,
    /// The first release that a module works with after its fixes. The fixed code no longer shows this release.
    pub(crate) needed: HashMap<ModuleProvider, Version>,
    /// The requested roots that keep their constraints, each with the reason why its modules are not all migrated.
    pub(crate) waiting: HashMap<PathBuf, WaitReason>,
    /// The addresses of the providers that a requested root still locks at the old version that the user has named.
    pub(crate) with_old_lock: HashSet<String>,
}

impl UpgradeRun {
    /// Returns the requested roots that use the provider of an upgrade. A root can occur several times.
    pub(crate) fn requested_roots<'a>(
        &'a self,
        upgrade: &'a ProviderUpgrade,
    ) -> impl Iterator<Item = &'a RootVersion> {
        self.roots_before
            .iter()
            .filter(|((_, address), _)| *address == upgrade.address)
            .flat_map(|(_, roots)| roots)
            .filter(|root| self.directories.contains(&root.directory))
    }

    /// Checks whether a root is requested, and does not have to wait for one of its modules.
    pub(crate) fn upgrades(&self, root: &RootVersion) -> bool {
        self.upgrades_directory(&root.directory)
    }

    fn upgrades_directory(&self, directory: &Path) -> bool {
        self.directories.contains(directory) && !self.waiting.contains_key(directory)
    }
}

/// Checks whether an upgrade is known to take the objects of a root into a `major` version.
pub(crate) fn crosses_major(
    root: &RootVersion,
    major: u64,
    upgrade: &ProviderUpgrade,
    run: Option<&UpgradeRun>,
) -> bool {
    let Some(old) = upgrade.old_major else { return root.is_before(major) };

    // If all lock files are new, a bot has raised them. If only some are, their roots were upgraded earlier.
    let are_locks_reliable = run.is_some_and(|run| run.with_old_lock.contains(&upgrade.address));
    let is_done = are_locks_reliable && root.locked.is_some() && !root.is_before(major);
    old < major && !is_done
}

/// Returns the new versions of providers that the run checks against.
pub(crate) fn upgrades(files: Files<'_>) -> &[ProviderUpgrade] {
    match files.option::<CatalogOptions>() {
        Some(options) => &options.upgrades,
        None => &[],
    }
}

/// Checks whether a diagnostic depends on the version of a provider that the run upgrades.
pub(crate) fn is_about_upgrade(diagnostic: &FullDiagnostic, files: Files<'_>) -> bool {
    upgrades(files).iter().any(|upgrade| diagnostic.provider() == Some(&upgrade.address))
}

/// Returns the versions that the roots of a module had when the run started.
pub(crate) fn roots_before(directory: &Path, address: &str, files: Files<'_>) -> Vec<RootVersion> {
    let key = (directory.to_owned(), address.to_owned());
    let recorded = files.option::<UpgradeRun>().and_then(|run| run.roots_before.get(&key));
    recorded.cloned().unwrap_or_else(|| RootVersion::in_all_roots(directory, address, files))
}

/// Adds the diagnostics for constraints to the `diagnostics` of a module, and withholds the fixes that would break a
/// caller.
pub(super) fn complete(
    run: &UpgradeRun,
    context: &ModuleContext<'_>,
    diagnostics: &mut Vec<UnitDiagnostic>,
) {
    for upgrade in upgrades(context.files()) {
        let protection = RootProtection::new(upgrade, run, context);
        protection.withhold_harmful_fixes(UpgradeFix::Migration, diagnostics);

        if run.raises_constraints {
            let needed = needed_release(&context.module.directory, upgrade, run, diagnostics);
            let mut for_constraints = constraints::check(upgrade, needed, run, context);
            protection.withhold_harmful_fixes(UpgradeFix::RaisedConstraint, &mut for_constraints);
            diagnostics.extend(for_constraints);
        }
    }
}

/// Returns the first release that a requested module works with after the fixes of this and of all earlier rounds.
fn needed_release<'a>(
    directory: &Path,
    upgrade: &ProviderUpgrade,
    run: &'a UpgradeRun,
    diagnostics: &'a [UnitDiagnostic],
) -> Option<&'a Version> {
    if !run.directories.contains(directory) {
        return None;
    }

    let recorded = run.needed.get(&(directory.to_owned(), upgrade.address.clone()));
    diagnostics
        .iter()
        .filter_map(|UnitDiagnostic { diagnostic, .. }| release_needed_by_fix(diagnostic, upgrade))
        .chain(recorded)
        .max()
}

/// Returns the first release of the provider of an upgrade that the fix of a diagnostic works with.
pub(crate) fn release_needed_by_fix<'d>(
    diagnostic: &'d FullDiagnostic,
    upgrade: &ProviderUpgrade,
) -> Option<&'d Version> {
    let ProviderRelease { address, version } = diagnostic.fix_needs()?;
    if !diagnostic.has_migration() || *address != upgrade.address {
        return None;
    }
    Some(version)
}

/// Returns the diagnostics of the new versions in a file that Terragrunt generates in a directory.
pub(crate) fn check_generated(
    generated: &GeneratedSource,
    directory: &Path,
    files: Files<'_>,
) -> (Module, Vec<FullDiagnostic>) {
    let file = ModuleFile::generated(generated, files);
    let module = Module::new(directory.to_owned(), vec![file], Vec::new());
    let sources = ModuleSources::new(&module, files);

    let diagnostics = SchemaBinder::new(&sources, ModuleProviders::new(&module, files), files)
        .diagnostics
        .into_iter()
        .map(|mistake| mistake.diagnostic)
        .filter(|diagnostic| is_about_upgrade(diagnostic, files))
        .collect();
    (module, diagnostics)
}
