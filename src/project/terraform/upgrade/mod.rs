//! The engine of `rf upgrade`: migrates the requested modules to new versions of providers, and finds what is left.
//!
//! A root is a module that is deployed by itself. Its constraints and its lock file decide which version of a provider
//! its child modules get.
//!
//! For `rf upgrade aws=6` and a root with `version = "~> 5.0"`, the phases are:
//!
//! 1. Check the code with version 5, to tell later which diagnostics are due to the upgrade ([`leftovers`]).
//! 2. Find the releases that the code already needs ([`needs`]), and the roots that have to keep `~> 5.0` for now
//!    ([`readiness`]).
//! 3. Apply the fixes of each major version on the way ([`steps`]).
//! 4. Raise `~> 5.0` to `~> 6.0`, unless the next run needs the old version to find what is left ([`holds`]).
//! 5. Report the code that no fix can change ([`obstacles`]).
//!
//! The checks learn what is requested from an [`UpgradeRun`], and the results of earlier phases from an
//! [`UpgradeProgress`].

mod holds;
mod installed;
mod leftovers;
mod needs;
mod obstacles;
mod omissions;
mod outcome;
mod readiness;
mod steps;
mod write_groups;

pub(crate) use outcome::UpgradeOutcome;

use crate::db::{Files, parent};
use crate::diagnostic::edit::Safety;
use crate::languages::interface::{EdgeReason, UnitEdge};
use crate::languages::terraform::deployment::orchestrator;
use crate::languages::terraform::model::{Module, module_paths};
use crate::languages::terraform::providers::RootVersion;
use crate::languages::terraform::upgrade::{ModuleProvider, UpgradeProgress, UpgradeRun};
use crate::lints::changed_default;
use crate::project::Project;
use crate::project::file::FilePurpose;
use crate::project::fix::fixer::ProjectFixer;
use crate::project::fix::{FixSelection, FixSource};
use crate::project::graph::modules_behind;
use crate::providers::{CatalogOptions, ProviderUpgrade};
use foldhash::{HashMap, HashSet};
use installed::InstalledModule;
use leftovers::EarlierDiagnostics;
use needs::ModuleNeed;
use std::cell::LazyCell;
use std::collections::BTreeSet;
use std::path::PathBuf;
use steps::UpgradeStep;

/// The groups of the lints that can report something about a new version. These lints run whatever their levels are.
pub(crate) const UPGRADE_LINT_GROUPS: [&str; 4] =
    ["correctness", "schema", "suspicious", "deprecated"];

/// Makes a check use the versions that the project has now.
const NO_UPGRADES: &[ProviderUpgrade] = &[];

/// What an upgrade does with the version constraints that exclude a new version.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum ConstraintPolicy {
    Raise,
    Keep,
}

/// What the fixes of a step show, but the fixed code no longer does.
struct StepPreview {
    needs: Vec<ModuleNeed>,
    /// The advice on each old default that a fix writes.
    default_notes: Vec<String>,
}

impl Project {
    /// Migrates the code, in memory, to the versions that were passed to [`Self::load_providers`].
    pub(crate) fn upgrade(&mut self, constraints: ConstraintPolicy) -> UpgradeOutcome {
        let upgrades = self.upgrades().to_vec();
        let directories = self.files.requested().map(|file| parent(&file.key).to_owned()).collect();
        let modules = self.add_dependencies(&directories);

        let mut run = UpgradeRun {
            directories,
            raises_constraints: constraints == ConstraintPolicy::Raise,
            roots_before: find_root_versions(&modules, &upgrades, self.workspace.files()),
            null_inputs: find_null_inputs(&modules, self.workspace.files()),
            ..UpgradeRun::default()
        };
        run.providers_with_old_lock = find_providers_with_old_lock(&upgrades, &run);
        self.workspace.set_option(run.clone());

        // The fixes need this later, when it would outdate all results.
        self.enable_error_checks();

        let mut progress = UpgradeProgress::default();
        self.check_with(NO_UPGRADES, &progress);
        let earlier_diagnostics = EarlierDiagnostics::from_last_check(self);
        let steps = steps::plan_steps(&upgrades, &run, self);

        if run.raises_constraints {
            let rejected_by_old_versions = needs::find_rejected_code(self);
            needs::record_newer_code(rejected_by_old_versions, &steps, &mut progress, self);
            needs::record_migrated_code(&upgrades, &run, &mut progress, self.workspace.files());

            self.check_with(&upgrades, &progress);
            progress.waiting_roots = readiness::find_waiting_roots(&modules, &run, self);
        }

        let selection = FixSelection::in_all_files(FixSource::UpgradedCode, Safety::Unsafe);
        let mut fixer = ProjectFixer::new(self, selection);
        let default_notes = apply_steps(&steps, &mut progress, &mut fixer);

        let result = if run.raises_constraints {
            obstacles::add_obstacles(fixer.project, &run);
            progress.held_modules = holds::find_held_modules(&modules, fixer.project);
            obstacles::remove_obstacles(fixer.project);
            fixer.project.check_with(&upgrades, &progress);

            let migrated_texts = fixer.fixed_texts();
            fixer.selection.source = FixSource::UpgradedConstraints;
            fixer.apply_rounds();

            let result = fixer.finish();
            self.write_groups.upgraded_files =
                write_groups::group_by_calls(&result.changes, migrated_texts, self);
            result
        } else {
            fixer.finish()
        };

        obstacles::add_obstacles(self, &run);
        UpgradeOutcome { fixes: result, default_notes, upgrades, run, modules, earlier_diagnostics }
    }

    /// Checks the project for a step, and reads the offered fixes without applying them.
    fn preview_step(&mut self, step: &UpgradeStep, progress: &UpgradeProgress) -> StepPreview {
        self.check_with(&step.upgrades, progress);
        StepPreview {
            needs: needs::find_needs_of_fixes(&step.upgrades, self),
            default_notes: notes_on_old_defaults(self),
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
            paths.extend(
                deployment.generated(files).iter().map(|generated| generated.origin.clone()),
            );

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

    /// Checks the files with the versions in `upgrades` and a copy of `progress`. Only other versions outdate all results.
    fn check_with(&mut self, upgrades: &[ProviderUpgrade], progress: &UpgradeProgress) {
        let options = CatalogOptions { upgrades: upgrades.to_vec(), ..CatalogOptions::default() };
        if self.workspace.files().option() != Some(&options) {
            self.workspace.set_option(options);
        }
        self.workspace.set_option(progress.clone());
        self.check();
    }
}

/// Migrates the code for each step in turn, and adds the releases that it needs to `progress`. Returns the
/// [`UpgradeOutcome::default_notes`].
fn apply_steps(
    steps: &[UpgradeStep],
    progress: &mut UpgradeProgress,
    fixer: &mut ProjectFixer<'_>,
) -> BTreeSet<String> {
    let mut default_notes = BTreeSet::new();
    for step in steps {
        let preview = fixer.project.preview_step(step, progress);
        default_notes.extend(preview.default_notes);
        needs::record(&preview.needs, progress, fixer.project.workspace.files());
        fixer.apply_rounds();
    }
    default_notes
}

/// Returns the versions that the roots of the `modules` have now. Raising the constraints changes them.
fn find_root_versions(
    modules: &BTreeSet<PathBuf>,
    upgrades: &[ProviderUpgrade],
    files: Files<'_>,
) -> HashMap<ModuleProvider, Vec<RootVersion>> {
    let mut versions: HashMap<_, Vec<_>> = HashMap::default();
    for directory in modules {
        // An installed module has no known callers, so it gets the roots of the modules that call it here.
        let module = files.get::<Module>(directory);
        let installed = InstalledModule::all_of(&module, files);
        let mut directories: BTreeSet<PathBuf> =
            installed.iter().flat_map(|it| it.directories(files)).collect();
        directories.insert(directory.clone());

        for ProviderUpgrade { address, .. } in upgrades {
            let roots = LazyCell::new(|| RootVersion::in_all_roots(directory, address, files));
            for user in directories.iter().filter(|it| uses_provider(&files.get(it), address)) {
                versions
                    .entry((user.clone(), address.clone()))
                    .or_default()
                    .extend_from_slice(&roots);
            }
        }
    }
    versions
}

/// Returns the [`UpgradeRun::null_inputs`] for the calls in the `modules`.
fn find_null_inputs(
    modules: &BTreeSet<PathBuf>,
    files: Files<'_>,
) -> HashMap<PathBuf, HashSet<String>> {
    let mut inputs: HashMap<_, HashSet<_>> = HashMap::default();
    for directory in modules {
        let module = files.get::<Module>(directory);
        for (directory, names) in
            InstalledModule::all_of(&module, files).iter().filter_map(|it| it.null_inputs(files))
        {
            inputs.entry(directory).or_default().extend(names);
        }
    }
    inputs
}

/// Returns the providers that a requested root still locks at the old version: for `aws=5..6`, at version 5 or earlier.
fn find_providers_with_old_lock(upgrades: &[ProviderUpgrade], run: &UpgradeRun) -> HashSet<String> {
    let mut addresses = HashSet::default();
    for upgrade in upgrades {
        let Some(old_major) = upgrade.old_major else { continue };

        let mut roots = run.requested_roots(upgrade);
        if roots.any(|root| root.locked.is_some() && root.is_before(old_major + 1)) {
            addresses.insert(upgrade.address.clone());
        }
    }
    addresses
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
    for file in project.reported() {
        for (_, diagnostic) in &file.diagnostics {
            if diagnostic.lint == changed_default::NAME
                && let Some(fix) = &diagnostic.fix
                && let Some(advice) = &diagnostic.help
            {
                notes.push(format!(
                    "to keep the current behavior, the fixes {} ({advice})",
                    fix.message
                ));
            }
        }
    }
    notes
}
