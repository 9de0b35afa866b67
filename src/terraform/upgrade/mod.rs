//! The steps of `rf upgrade` in the check of a module: it protects the callers that are not upgraded, and raises the
//! constraints.

mod constraints;

pub(crate) use constraints::excludes;

use super::deployment::Generated;
use super::model::{Module, ModuleFile, Sources};
use super::pass::ModuleContext;
use super::providers::{Bindings, Providers, RootVersion};
use crate::db::Files;
use crate::full_diagnostic::{FullDiagnostic, ProviderRelease, UnitDiagnostic};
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
}

/// Returns the new versions of providers that the run checks against.
pub(crate) fn upgrades(files: Files<'_>) -> &[Upgrade] {
    files.option::<Options>().map_or(&[], |options| &options.upgrades)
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
        let mut outside = roots_before(directory, &upgrade.address, context.files());
        outside.retain(|root| {
            !run.directories.contains(&root.directory) && root.directory != *directory
        });
        protect_callers(&outside, upgrade, context, found);

        if run.raises_constraints {
            let recorded = run.needed.get(&(directory.clone(), upgrade.address.clone()));
            let needs = found.iter().filter_map(|found| need_of(&found.diagnostic, upgrade));
            let needed =
                needs.chain(recorded).max().filter(|_| run.directories.contains(directory));

            let mut raised = constraints::check(upgrade, needed, run, context);
            protect_callers(&outside, upgrade, context, &mut raised);
            found.extend(raised);
        }
    }
}

/// Returns the first release of the provider of an upgrade that the fix of a diagnostic works with.
pub(crate) fn need_of<'d>(
    diagnostic: &'d FullDiagnostic,
    upgrade: &Upgrade,
) -> Option<&'d Version> {
    let ProviderRelease { address, version } = &**diagnostic.fix_needs.as_ref()?;
    (diagnostic.has_migration() && *address == upgrade.address).then_some(version)
}

/// Withholds the fixes whose results do not work in one of the roots `outside` of the run.
fn protect_callers(
    outside: &[RootVersion],
    upgrade: &Upgrade,
    context: &ModuleContext<'_>,
    found: &mut [UnitDiagnostic],
) {
    for UnitDiagnostic { diagnostic, .. } in found {
        if let Some(needed) = need_of(diagnostic, upgrade)
            && let Some(root) = outside.iter().find(|root| root.stays_before(needed))
        {
            let root = context.files().shown_directory(&root.directory).display();
            diagnostic.withhold_fix(&format!(
                "`{root}` calls the module too and stays on a version before {needed}; add it to the paths"
            ));
        }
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

    let found = found
        .into_iter()
        .map(|found| found.diagnostic)
        .filter(|found| found.is_for_upgrade)
        .collect();
    (module, found)
}
