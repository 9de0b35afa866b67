//! The engine of `rf upgrade`: migrates the requested modules to new versions of providers, and finds what is left.
//!
//! A root is a module that is deployed by itself. Its constraints and its lock file decide which version of a provider
//! its child modules get.

mod leftovers;
mod needs;
mod obstacles;
mod omissions;
mod outcome;
mod readiness;
mod steps;
mod write_groups;

pub(crate) use outcome::UpgradeOutcome;

use super::file::FilePurpose;
use super::fix::fixer::ProjectFixer;
use super::fix::{FixSelection, FixSource};
use super::graph::modules_behind;
use super::{Fixes, Project};
use crate::analysis::{EdgeReason, UnitEdge};
use crate::db::parent;
use crate::diagnostic::edit::Safety;
use crate::lints::changed_default;
use crate::providers::{CatalogOptions, ProviderUpgrade};
use crate::terraform::deployment::orchestrator;
use crate::terraform::model::{Module, module_paths};
use crate::terraform::providers::RootVersion;
use crate::terraform::upgrade::UpgradeRun;
use foldhash::HashSet;
use leftovers::EarlierDiagnostics;
use std::collections::BTreeSet;
use std::path::PathBuf;
use steps::UpgradeStep;

/// The lints that can report something about a new version. They run whatever their levels are.
pub(crate) const UPGRADE_LINTS: [&str; 4] = ["correctness", "schema", "suspicious", "deprecated"];

/// Makes a check use the versions that the project has now.
const NO_UPGRADES: &[ProviderUpgrade] = &[];

/// What an upgrade does with the version constraints that exclude a new version.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum ConstraintPolicy {
    Raise,
    Keep,
}

impl Project {
    /// Migrates the code, in memory, to the versions that were passed to [`Self::load_providers`].
    pub(crate) fn upgrade(&mut self, constraints: ConstraintPolicy) -> UpgradeOutcome {
        let upgrades = self.upgrades().to_vec();
        let directories = self.files.requested().map(|file| parent(&file.key).to_owned()).collect();
        let modules = self.add_dependencies(&directories);

        let raises_constraints = constraints == ConstraintPolicy::Raise;
        let mut run = UpgradeRun { directories, raises_constraints, ..UpgradeRun::default() };
        self.record_old_versions(&modules, &upgrades, &mut run);

        // The diagnostics with the old versions show which of the later diagnostics are due to the upgrade.
        self.check_with(NO_UPGRADES, &run);
        let earlier_diagnostics = EarlierDiagnostics::from_last_check(self);

        let steps = steps::plan_steps(&upgrades, &run, self);
        if raises_constraints {
            needs::record_newer_code(&steps, &mut run, self);
            for upgrade in &upgrades {
                needs::record_migrated_code(upgrade, &mut run, self.workspace.files());
            }

            // Which roots have to wait depends on the diagnostics with the new versions.
            self.check_with(&upgrades, &run);
            readiness::find_waiting_roots(&modules, &mut run, self);
        }

        let mut notes = BTreeSet::new();
        let fixes = self.apply_steps(&steps, &mut run, &mut notes);
        if raises_constraints {
            self.write_groups.upgraded_files = write_groups::group_by_calls(&fixes.changes, self);
        }

        obstacles::add_obstacles(self, &run);
        UpgradeOutcome { fixes, default_notes: notes, upgrades, run, earlier_diagnostics }
    }

    /// Applies the migrations of each step in turn. If a migration writes an old default into the code, its advice is
    /// added to `notes`.
    fn apply_steps(
        &mut self,
        steps: &[UpgradeStep],
        run: &mut UpgradeRun,
        notes: &mut BTreeSet<String>,
    ) -> Fixes {
        let selection = FixSelection::in_all_files(FixSource::Upgrade, Safety::Unsafe);
        let mut fixer = ProjectFixer::new(self, selection);

        for UpgradeStep { upgrades } in steps {
            // Once a fix is applied, the code no longer shows which release it needs.
            fixer.project.check_with(upgrades, run);
            needs::record_fixes(upgrades, run, fixer.project);
            notes.extend(notes_on_old_defaults(fixer.project));

            // This check raises the constraints to the recorded releases.
            fixer.project.check_with(upgrades, run);
            fixer.apply_rounds();
        }
        fixer.finish()
    }

    /// Records the versions that the roots of the `modules` have, since raising the constraints changes them.
    fn record_old_versions(
        &self,
        modules: &BTreeSet<PathBuf>,
        upgrades: &[ProviderUpgrade],
        run: &mut UpgradeRun,
    ) {
        let files = self.workspace.files();

        for upgrade in upgrades {
            for directory in modules {
                if uses_provider(&files.get(directory), &upgrade.address) {
                    let roots = RootVersion::in_all_roots(directory, &upgrade.address, files);
                    run.roots_before.insert((directory.clone(), upgrade.address.clone()), roots);
                }
            }

            // For `aws=5..6`, record whether a root is still locked at version 5 or earlier.
            let Some(old_major) = upgrade.old_major else { continue };
            let has_old_lock = run
                .requested_roots(upgrade)
                .any(|root| root.locked.is_some() && root.is_before(old_major + 1));
            if has_old_lock {
                run.providers_with_old_lock.insert(upgrade.address.clone());
            }
        }
    }

    /// Adds the files of the local modules and the Terragrunt configurations that the `requested` directories need.
    /// Returns the directories of all modules.
    fn add_dependencies(&mut self, requested: &HashSet<PathBuf>) -> BTreeSet<PathBuf> {
        let files = self.workspace.files();
        let mut modules = BTreeSet::new();
        let mut paths = BTreeSet::new();

        for directory in requested {
            let deployment = orchestrator(files).deployment_in(directory, files);
            paths.extend(deployment.generated.iter().map(|generated| generated.origin.clone()));

            let roots =
                UnitEdge::all(EdgeReason::Runs, deployment.modules.iter().chain([directory]));
            for edge in modules_behind(roots, files) {
                if edge.is_certain {
                    modules.extend(files.directory(directory, edge.to));
                }
            }
        }
        paths.extend(modules.iter().flat_map(|module| module_paths(module, files)));

        let shown_paths: Vec<_> = paths.iter().map(|path| files.shown(path).to_owned()).collect();
        for path in shown_paths {
            self.discovery().add_found(path, FilePurpose::Dependency);
        }
        modules
    }

    /// Checks all files against the new versions in `upgrades`.
    fn check_with(&mut self, upgrades: &[ProviderUpgrade], run: &UpgradeRun) {
        self.workspace.set_option(CatalogOptions {
            upgrades: upgrades.to_vec(),
            ..CatalogOptions::default()
        });
        self.workspace.set_option(run.clone());
        self.workspace.outdate_all();
        self.check();
    }
}

/// Checks whether a module declares or uses the provider with an address.
fn uses_provider(module: &Module, address: &str) -> bool {
    let used_names =
        module.declarations.iter().filter_map(|declaration| declaration.provider_name());
    let declared_names = module.requirements.provider_addresses.keys().map(String::as_str);
    used_names.chain(declared_names).any(|name| module.requirements.address(name) == address)
}

/// Returns the advice on each old default that a fix of the last check writes.
fn notes_on_old_defaults(project: &Project) -> Vec<String> {
    let mut notes = Vec::new();
    for file in project.full_diagnostics() {
        for (_, diagnostic) in &file.diagnostics {
            if diagnostic.lint == changed_default::NAME
                && let Some(fix) = &diagnostic.fix
                && let Some(advice) = &diagnostic.help
            {
                notes.push(format!("the fixes {}: {advice}", fix.message));
            }
        }
    }
    notes
}
