//! The steps of `rf upgrade` in the check of one module.
//!
//! A *root* is a root module that runs the module, and it is *requested* if the user has asked to upgrade it. The
//! steps raise the version constraints of the module, and withhold the fixes that would break a root that is not
//! upgraded.

mod constraints;
mod progress;
mod protection;
mod raised_constraint;

pub(crate) use constraints::excludes_new_version;
pub(crate) use progress::{UpgradeProgress, holding_file};

use super::model::{GeneratedSource, Module, ModuleFile, ModuleSources};
use super::pass::ModuleContext;
use super::providers::{ModuleProviders, RootVersion, SchemaBinder};
use crate::db::Files;
use crate::diagnostic::edit::ProviderRelease;
use crate::diagnostic::refusal::UpgradeRefusal;
use crate::diagnostic::{Diagnostic, UnitDiagnostic};
use crate::providers::{CatalogOptions, ProviderUpgrade};
use crate::version::Version;
use foldhash::{HashMap, HashSet};
use progress::{recorded_need, wait_reason};
use protection::{RootProtection, UpgradeFix};
use std::path::{Path, PathBuf};

/// A directory and the address of a provider.
pub(crate) type ModuleProvider = (PathBuf, String);

/// What `rf upgrade` knows from the start, as an option of the workspace.
#[derive(Clone, Default)]
pub(crate) struct UpgradeRun {
    /// The directories of the requested modules and Terragrunt units.
    pub(crate) directories: HashSet<PathBuf>,
    /// Whether the run reports and raises the version constraints too.
    pub(crate) raises_constraints: bool,
    /// For each module and provider, the versions that the roots had before any constraint was raised.
    pub(crate) roots_before: HashMap<ModuleProvider, Vec<RootVersion>>,
    /// The addresses of the providers that some requested root still locks at the old version, such as 5 in `aws=5..6`.
    pub(crate) providers_with_old_lock: HashSet<String>,
    /// For each installed module, the nullable variables that its call may set to `null`. No evaluation of such a module
    /// has the inputs of its call.
    pub(crate) null_inputs: HashMap<PathBuf, HashSet<String>>,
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

    /// Checks whether the root in a `directory` is requested, and does not have to wait for one of its modules.
    pub(crate) fn upgrades_root(&self, directory: &Path, files: Files<'_>) -> bool {
        self.directories.contains(directory) && wait_reason(directory, files).is_none()
    }
}

/// Checks whether an upgrade is known to take the objects of a root into a `major` version.
pub(crate) fn crosses_major(
    root: &RootVersion,
    major: u64,
    upgrade: &ProviderUpgrade,
    run: Option<&UpgradeRun>,
) -> bool {
    // With `aws=6`, only the root shows its old version. With `aws=5..6`, the user has named it.
    let Some(old_major) = upgrade.old_major else { return root.is_before(major) };
    if old_major >= major {
        return false;
    }

    // If all lock files have the new version, a bot has raised them, and they show nothing. If some root still locks
    // the old version, then the roots with a newer lock file were really upgraded earlier.
    let are_locks_reliable =
        run.is_some_and(|run| run.providers_with_old_lock.contains(&upgrade.address));
    let is_already_upgraded = are_locks_reliable && root.locked.is_some() && !root.is_before(major);
    !is_already_upgraded
}

/// Returns the new versions of providers that the run checks against.
pub(crate) fn upgrades(files: Files<'_>) -> &[ProviderUpgrade] {
    match files.option::<CatalogOptions>() {
        Some(options) => &options.upgrades,
        None => &[],
    }
}

/// Checks whether a diagnostic depends on the version of a provider that the run upgrades.
pub(crate) fn is_about_upgrade(diagnostic: &Diagnostic, files: Files<'_>) -> bool {
    upgrades(files).iter().any(|upgrade| diagnostic.provider() == Some(&upgrade.address))
}

/// Checks whether `rf upgrade` is moving a provider to a new version. Its constraints and locks may disagree until the
/// user has run `init -upgrade`.
pub(crate) fn is_being_upgraded(address: &str, files: Files<'_>) -> bool {
    files.option::<UpgradeRun>().is_some() && upgrades(files).iter().any(|it| it.address == address)
}

/// Returns the versions that the roots of a module had when the run started.
pub(crate) fn roots_before(directory: &Path, address: &str, files: Files<'_>) -> Vec<RootVersion> {
    let key = (directory.to_owned(), address.to_owned());
    let recorded_roots = files.option::<UpgradeRun>().and_then(|run| run.roots_before.get(&key));
    recorded_roots.cloned().unwrap_or_else(|| RootVersion::in_all_roots(directory, address, files))
}

/// Adds the diagnostics for constraints to the `diagnostics` of a module, and withholds the fixes that would break a
/// caller.
pub(super) fn apply_upgrade_steps(
    run: &UpgradeRun,
    context: &ModuleContext<'_>,
    diagnostics: &mut Vec<UnitDiagnostic>,
) {
    for upgrade in upgrades(context.files()) {
        let protection = RootProtection::new(upgrade, run, context);
        protection.withhold_harmful_fixes(UpgradeFix::Migration, diagnostics);

        if run.raises_constraints {
            let needed = needed_release(upgrade, run, diagnostics, context);
            let mut constraint_diagnostics =
                constraints::check_constraints(upgrade, needed.as_ref(), run, context);
            protection
                .withhold_harmful_fixes(UpgradeFix::RaisedConstraint, &mut constraint_diagnostics);
            hold_constraints(run, context, &mut constraint_diagnostics);
            diagnostics.extend(constraint_diagnostics);
        }
    }
}

/// Withholds the fixes for the `constraints` of a requested module, if the next run needs them to find unfinished code.
fn hold_constraints(
    run: &UpgradeRun,
    context: &ModuleContext<'_>,
    constraints: &mut [UnitDiagnostic],
) {
    let directory = &context.module.directory;
    if !run.directories.contains(directory) {
        return;
    }

    for UnitDiagnostic { diagnostic, .. } in constraints {
        if diagnostic.has_migration()
            && let Some(path) = holding_file(directory, context.files())
        {
            diagnostic.withhold_fix(UpgradeRefusal::WorkLeft { path });
            // Following the title of the fix would hide that code.
            diagnostic.help =
                Some("finish the migration first, then rerun `rf upgrade`".to_owned());
        }
    }
}

/// Returns the first release that a requested module works with after the fixes of this and of all earlier rounds.
fn needed_release(
    upgrade: &ProviderUpgrade,
    run: &UpgradeRun,
    diagnostics: &[UnitDiagnostic],
    context: &ModuleContext<'_>,
) -> Option<Version> {
    let directory = &context.module.directory;
    if !run.directories.contains(directory) {
        return None;
    }

    let from_earlier_rounds = recorded_need(directory, &upgrade.address, context.files());
    diagnostics
        .iter()
        .filter_map(|UnitDiagnostic { diagnostic, .. }| release_needed_by_fix(diagnostic, upgrade))
        .chain(&from_earlier_rounds)
        .max()
        .cloned()
}

/// Returns the first release of the provider of an upgrade that the fix of a diagnostic works with.
pub(crate) fn release_needed_by_fix<'d>(
    diagnostic: &'d Diagnostic,
    upgrade: &ProviderUpgrade,
) -> Option<&'d Version> {
    let ProviderRelease { address, version } = diagnostic.fix.as_ref()?.needed_release()?;
    (*address == upgrade.address).then_some(version)
}

/// Checks a file that Terragrunt generates in a directory against the new versions. Returns a module with only that
/// file, and the diagnostics that depend on the upgrade.
pub(crate) fn check_generated(
    generated: &GeneratedSource,
    directory: &Path,
    files: Files<'_>,
) -> (Module, Vec<Diagnostic>) {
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
