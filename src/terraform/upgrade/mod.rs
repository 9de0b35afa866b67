//! The steps of `rf upgrade` in the check of a module: it protects the callers that are not upgraded, and raises the
//! constraints.

mod constraints;

pub(crate) use constraints::excludes;

use super::deployment::Generated;
use super::model::{Module, ModuleFile, Sources};
use super::pass::ModuleContext;
use super::providers::{Bindings, Providers, RootVersion};
use crate::db::Files;
use crate::diagnostic::full::{FullDiagnostic, ProviderRelease, UnitDiagnostic};
use crate::diagnostic::refusal::{UpgradeRefusal, WaitReason};
use crate::providers::{Options, Upgrade};
use crate::version::Version;
use foldhash::{HashMap, HashSet};
use std::path::{Path, PathBuf};

/// A directory and the address of a provider.
pub(crate) type ModuleProvider = (PathBuf, String);

/// The state of `rf upgrade`, as an option of the workspace.
#[derive(Clone, Default)]
pub(crate) struct UpgradeRun {
    /// The directories of the requested modules and Terragrunt units.
    pub(crate) directories: HashSet<PathBuf>,
    pub(crate) raises_constraints: bool,
    /// The versions in the roots of each module, before any constraint was raised.
    pub(crate) roots_before: HashMap<ModuleProvider, Vec<RootVersion>>,
    /// The first release that a module works with after its fixes. The fixed code does not show that any more.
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
        upgrade: &'a Upgrade,
    ) -> impl Iterator<Item = &'a RootVersion> {
        self.roots_before
            .iter()
            .filter(|((_, address), _)| *address == upgrade.address)
            .flat_map(|(_, roots)| roots)
            .filter(|root| self.directories.contains(&root.directory))
    }

    pub(crate) fn upgrades(&self, root: &RootVersion) -> bool {
        self.directories.contains(&root.directory) && !self.waiting.contains_key(&root.directory)
    }
}

/// Checks whether an upgrade is known to take the objects of a root into a `major` version.
pub(crate) fn crosses(
    root: &RootVersion,
    major: u64,
    upgrade: &Upgrade,
    run: Option<&UpgradeRun>,
) -> bool {
    let Some(old) = upgrade.old_major else { return root.is_before(major) };

    // If all lock files are new, a bot has raised them. If only some are, their roots were upgraded earlier.
    let are_locks_reliable = run.is_some_and(|run| run.with_old_lock.contains(&upgrade.address));
    let is_done = are_locks_reliable && root.locked.is_some() && !root.is_before(major);
    old < major && !is_done
}

/// Returns the new versions of providers that the run checks against.
pub(crate) fn upgrades(files: Files<'_>) -> &[Upgrade] {
    files.option::<Options>().map_or(&[], |options| &options.upgrades)
}

/// Checks whether a diagnostic depends on the version of a provider that the run upgrades.
pub(crate) fn is_about_upgrade(diagnostic: &FullDiagnostic, files: Files<'_>) -> bool {
    upgrades(files).iter().any(|upgrade| diagnostic.provider() == Some(&upgrade.address))
}

/// Returns the versions that the roots of a module had when the run started.
pub(crate) fn roots_before(directory: &Path, address: &str, files: Files<'_>) -> Vec<RootVersion> {
    let key = (directory.to_owned(), address.to_owned());
    let recorded = files.option::<UpgradeRun>().and_then(|run| run.roots_before.get(&key));
    recorded.cloned().unwrap_or_else(|| RootVersion::all(directory, address, files))
}

/// Adds the diagnostics for constraints to those that were `found`, and withholds the fixes that would break a caller.
pub(super) fn complete(
    run: &UpgradeRun,
    context: &ModuleContext<'_>,
    found: &mut Vec<UnitDiagnostic>,
) {
    let directory = &context.module.directory;
    for upgrade in upgrades(context.files()) {
        let mut behind = roots_before(directory, &upgrade.address, context.files());
        behind.retain(|root| {
            // Outside of the run, a better reason withholds all fixes.
            !run.upgrades(root) && run.directories.contains(directory)
        });
        let breaks = |root: &RootVersion, needed: &Version| root.stays_before(needed);
        protect_roots(&behind, &breaks, upgrade, run, context, found);

        if run.raises_constraints {
            let recorded = run.needed.get(&(directory.clone(), upgrade.address.clone()));
            let needs = found.iter().filter_map(|found| need_of(&found.diagnostic, upgrade));
            let needed =
                needs.chain(recorded).max().filter(|_| run.directories.contains(directory));

            let mut raised = constraints::check(upgrade, needed, run, context);
            let harms = |root: &RootVersion, needed: &Version| {
                breaks(root, needed)
                    || run.waiting.contains_key(&root.directory)
                    || loses_old_version(root, upgrade, context.files())
            };
            protect_roots(&behind, &harms, upgrade, run, context, &mut raised);
            found.extend(raised);
        }
    }
}

/// Returns the first release of the provider of an upgrade that the fix of a diagnostic works with.
pub(crate) fn need_of<'d>(
    diagnostic: &'d FullDiagnostic,
    upgrade: &Upgrade,
) -> Option<&'d Version> {
    let ProviderRelease { address, version } = diagnostic.fix_needs()?;
    (diagnostic.has_migration() && *address == upgrade.address).then_some(version)
}

/// Checks whether only the constraints of its modules show that a root is on the old version.
fn loses_old_version(root: &RootVersion, upgrade: &Upgrade, files: Files<'_>) -> bool {
    let own = &files.get::<Module>(&root.directory).requirements.demands;
    let has_own_bound = own
        .iter()
        .any(|demand| demand.address == upgrade.address && excludes(&demand.constraint, upgrade));
    root.locked.is_none() && root.is_before(upgrade.first.major) && !has_own_bound
}

/// Withholds the fixes that harm one of the roots which stay `behind`. `harms` gets the release that a fix needs.
fn protect_roots(
    behind: &[RootVersion],
    harms: &dyn Fn(&RootVersion, &Version) -> bool,
    upgrade: &Upgrade,
    run: &UpgradeRun,
    context: &ModuleContext<'_>,
    found: &mut [UnitDiagnostic],
) {
    for UnitDiagnostic { diagnostic, .. } in found {
        let Some(needed) = need_of(diagnostic, upgrade) else { continue };
        let harmed = behind.iter().filter(|root| harms(root, needed));
        // A root outside of the run is the cause that users can remove.
        let Some(root) = harmed.min_by_key(|root| run.waiting.contains_key(&root.directory)) else {
            continue;
        };

        let name = context.files().shown_directory(&root.directory).display().to_string();
        let reason = match run.waiting.get(&root.directory) {
            Some(cause) => UpgradeRefusal::RootWaits { root: name, reason: cause.clone() },
            None if root.stays_before(needed) => {
                UpgradeRefusal::RootStaysBehind { root: name, needed: needed.clone() }
            }
            None => UpgradeRefusal::RootHasNoOtherBound { root: name },
        };
        diagnostic.withhold_fix(reason);
    }
}

/// Returns the diagnostics of the new versions in a file that Terragrunt generates in a directory.
pub(crate) fn check_generated(
    generated: &Generated,
    directory: &Path,
    files: Files<'_>,
) -> (Module, Vec<FullDiagnostic>) {
    let module = Module::new(
        directory.to_owned(),
        vec![ModuleFile::generated(generated, files)],
        Vec::new(),
    );
    let sources = Sources::new(&module, files);
    let found = Bindings::new(&sources, Providers::new(&module, files), files).found;

    let all = found.into_iter().map(|found| found.diagnostic);
    let found = all.filter(|found| is_about_upgrade(found, files)).collect();
    (module, found)
}
