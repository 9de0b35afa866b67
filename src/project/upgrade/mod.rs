//! The engine of `rf upgrade`: migrates the requested modules to new versions of providers, and finds what is left.

mod needs;
mod obstacles;
mod omissions;
mod outcome;
mod readiness;

pub(crate) use outcome::UpgradeOutcome;

use super::file::FilePurpose;
use super::fix::fixer::ProjectFixer;
use super::fix::write::UpgradedFile;
use super::fix::{FixSelection, FixSource};
use super::graph::modules_behind;
use super::{Change, Fixes, Project};
use crate::analysis::{EdgeReason, UnitEdge};
use crate::db::parent;
use crate::diagnostic::edit::Safety;
use crate::lint_files::migrations::provider_migrations;
use crate::lints::changed_default;
use crate::providers::{CatalogOptions, ProviderUpgrade};
use crate::terraform::deployment::orchestrator;
use crate::terraform::model::{
    Module, ModuleDirectories, callers, local_calls, module_paths, reachable,
};
use crate::terraform::providers::RootVersion;
use crate::terraform::upgrade::UpgradeRun;
use foldhash::{HashMap, HashSet};
use outcome::EarlierDiagnostics;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// The lints that can report something about a new version. They run whatever their levels are.
pub(crate) const UPGRADE_LINTS: [&str; 4] = ["correctness", "schema", "suspicious", "deprecated"];

/// What an upgrade does with the version constraints that exclude a new version.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum ConstraintPolicy {
    Raise,
    Keep,
}

impl Project {
    /// Applies the migrations to the versions that [`Self::load_providers`] has got, in memory.
    pub(crate) fn upgrade(&mut self, constraints: ConstraintPolicy) -> UpgradeOutcome {
        let upgrades = self.upgrades().to_vec();
        let directories = self.files.requested().map(|file| parent(&file.key).to_owned()).collect();
        let modules = self.add_dependencies(&directories);

        let raises_constraints = constraints == ConstraintPolicy::Raise;
        let mut run = UpgradeRun { directories, raises_constraints, ..UpgradeRun::default() };
        self.record_old_versions(&modules, &upgrades, &mut run);

        // The diagnostics with the old versions show which of the later diagnostics are due to the upgrade.
        self.check_with(&[], &run);
        let earlier_diagnostics = EarlierDiagnostics::of_last_check(self);

        let steps = self.steps(&upgrades, &run);
        if raises_constraints {
            needs::record_newer_code(&steps, &mut run, self);
            for upgrade in &upgrades {
                needs::record_migrated_code(upgrade, &mut run, self.workspace.files());
            }

            self.check_with(&upgrades, &run);
            readiness::find_waiting_roots(&modules, &mut run, self);
        }

        let mut notes = BTreeSet::new();
        let fixes = self.apply_steps(&steps, &mut run, &mut notes);
        if raises_constraints {
            self.write_groups.upgraded = self.group_by_calls(&fixes.changes);
        }

        obstacles::add_obstacles(self, &run);
        UpgradeOutcome { fixes, notes, upgrades, run, earlier_diagnostics }
    }

    /// Applies the migrations of each step in turn, and adds the advice on the old defaults that they write to `notes`.
    fn apply_steps(
        &mut self,
        steps: &[Vec<ProviderUpgrade>],
        run: &mut UpgradeRun,
        notes: &mut BTreeSet<String>,
    ) -> Fixes {
        let selection = FixSelection::in_all_files(FixSource::Upgrade, Safety::Unsafe);
        let mut fixer = ProjectFixer::new(self, selection);

        for step in steps {
            // Once a fix is applied, the code no longer shows which release it needs.
            fixer.project.check_with(step, run);
            needs::record_fixes(step, run, fixer.project);
            notes.extend(notes_on_old_defaults(fixer.project));

            // This check raises the constraints to the recorded releases.
            fixer.project.check_with(step, run);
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

            let Some(old_major) = upgrade.old_major else { continue };
            let has_old_lock = run
                .requested_roots(upgrade)
                .any(|root| root.locked.is_some() && root.is_before(old_major + 1));
            if has_old_lock {
                run.with_old_lock.insert(upgrade.address.clone());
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

    /// Returns the versions to migrate to, in turn. The requested versions are the last step, and each major version
    /// on the way that has migrations is a step of its own.
    fn steps(&self, upgrades: &[ProviderUpgrade], run: &UpgradeRun) -> Vec<Vec<ProviderUpgrade>> {
        let mut steps = Vec::new();

        for upgrade in upgrades {
            for major in 1..upgrade.first.major {
                let is_on_the_way = match upgrade.old_major {
                    Some(old_major) => old_major < major,
                    None => run.requested_roots(upgrade).all(|root| root.is_before(major)),
                };
                if !is_on_the_way {
                    continue;
                }

                let mut step = upgrade.stopping_at(major);
                let has_migrations = provider_migrations(&step.address)
                    .iter()
                    .any(|migration| migration.since.major == major);
                if has_migrations
                    && step.resolve(&self.any_directory(), self.workspace.files()).is_ok()
                {
                    steps.push(vec![step]);
                }
            }
        }

        steps.push(upgrades.to_vec());
        steps
    }

    /// Puts the changed files of all modules that calls connect into one group. A group is written as a whole, so
    /// that no constraint is raised on the disk without the code that it is for.
    fn group_by_calls(&self, changes: &[Change]) -> HashMap<PathBuf, UpgradedFile> {
        let files = self.workspace.files();
        let callers_and_children = |module: &Path| -> ModuleDirectories {
            callers(module, files)
                .iter()
                .chain(local_calls(module, files).iter())
                .cloned()
                .collect()
        };

        // A group is named after the first of its modules.
        let mut group_by_module: HashMap<PathBuf, PathBuf> = HashMap::default();
        let mut upgraded_files = HashMap::default();
        for change in changes {
            let path = self.workspace.key(&change.path);
            let module = parent(&path);
            if !group_by_module.contains_key(module) {
                for connected in reachable(module, callers_and_children) {
                    group_by_module.insert(connected, module.to_owned());
                }
            }

            let demands = &files.get::<Module>(module).requirements.demands;
            let file = UpgradedFile {
                group: group_by_module[module].clone(),
                has_constraint: demands.iter().any(|demand| demand.path == path),
            };
            upgraded_files.insert(change.path.clone(), file);
        }
        upgraded_files
    }
}

/// Checks whether a module declares or uses the provider with an address.
fn uses_provider(module: &Module, address: &str) -> bool {
    let used_names =
        module.declarations.iter().filter_map(|declaration| declaration.provider_name());
    let declared_names = module.requirements.declared.keys().map(String::as_str);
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
