//! The engine of `rf upgrade`: migrates the requested modules to new versions of providers, and finds what is left.

mod needs;
mod obstacles;
mod omissions;
mod readiness;

use super::file::Purpose;
use super::fix::fixer::Fixer;
use super::fix::write::UpgradedFile;
use super::fix::{FixSelection, FixSource};
use super::graph::modules_behind;
use super::{Fixes, FullDiagnostics, Project};
use crate::analysis::{Edge, Reason};
use crate::db::parent;
use crate::diagnostic::edit::Safety;
use crate::diagnostic::full::FullDiagnostic;
use crate::lint::{Level, is_error, is_of_error_lint};
use crate::lint_files::migrations::of_provider;
use crate::lints::{changed_default, invalid_value, wrong_identifier, wrong_type};
use crate::providers::{Options, Upgrade};
use crate::terraform::deployment::orchestrator;
use crate::terraform::model::{Directories, Module, callers, local_calls, module_paths, reachable};
use crate::terraform::providers::RootVersion;
use crate::terraform::upgrade::{UpgradeRun, is_about_upgrade, need_of};
use foldhash::{HashMap, HashSet};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// The lints that can report something about a new version. They run whatever their levels are.
pub(crate) const LINTS: [&str; 4] = ["correctness", "schema", "suspicious", "deprecated"];

/// What an upgrade has changed in memory, and what it knew before.
pub(crate) struct Upgraded {
    pub(crate) fixes: Fixes,
    /// The advice on the old defaults that were written.
    pub(crate) notes: BTreeSet<String>,
    upgrades: Vec<Upgrade>,
    run: UpgradeRun,
    /// The path, the lint and the message of each diagnostic with the old versions.
    earlier: HashSet<(PathBuf, &'static str, String)>,
}

impl Project {
    /// Applies the migrations to the versions that [`Self::load_providers`] has got, in memory.
    pub(crate) fn upgrade(&mut self, raises_constraints: bool) -> Upgraded {
        let upgrades = self.upgrades().to_vec();
        let directories = self.files.requested().map(|file| parent(&file.key).to_owned()).collect();
        let mut run = UpgradeRun { directories, raises_constraints, ..UpgradeRun::default() };

        let modules = self.add_dependencies(&run.directories);
        for directory in &modules {
            for Upgrade { address, .. } in &upgrades {
                let files = self.workspace.files();
                if uses(directory, address, self) {
                    let roots = RootVersion::all(directory, address, files);
                    run.roots_before.insert((directory.clone(), address.clone()), roots);
                }
            }
        }

        for upgrade in &upgrades {
            let Some(old) = upgrade.old_major else { continue };
            if roots_in_run(&run, upgrade)
                .any(|root| root.locked.is_some() && root.is_before(old + 1))
            {
                run.with_old_lock.insert(upgrade.address.clone());
            }
        }

        self.check_with(&[], &run);
        let mut earlier = HashSet::default();
        for file in self.full_diagnostics() {
            let all = file.diagnostics.into_iter();
            earlier.extend(
                all.map(|(_, found)| {
                    (file.path.to_owned(), found.lint, found.into_public().message)
                }),
            );
        }

        let steps = self.steps(&upgrades, &run);
        if raises_constraints {
            needs::record_newer_code(needs::rejected_code(self), &steps, &mut run, self);
            for upgrade in &upgrades {
                needs::record_migrated_code(upgrade, &mut run, self.workspace.files());
            }

            self.check_with(&upgrades, &run);
            readiness::find_waiting_roots(&modules, &mut run, self);
        }

        let mut notes = BTreeSet::new();
        let mut fixer =
            Fixer::new(self, FixSelection::in_all_files(FixSource::Upgrade, Safety::Unsafe));
        for step in steps {
            fixer.project.check_with(&step, &run);
            fixer.project.record_fixes(&step, &mut run, &mut notes);
            fixer.project.check_with(&step, &run);
            fixer.apply_rounds();
        }
        let applied = fixer.finish();
        if raises_constraints {
            self.write_groups.upgraded = self.group_by_calls(&applied);
        }

        obstacles::add(self, &run);
        Upgraded { fixes: applied, notes, upgrades, run, earlier }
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
            let roots = Edge::all(Reason::Runs, deployment.modules.iter().chain([directory]));
            let certain = modules_behind(roots, files).into_iter().filter(|edge| edge.is_certain);
            modules.extend(certain.filter_map(|edge| files.directory(directory, edge.to)));
        }
        paths.extend(modules.iter().flat_map(|module| module_paths(module, files)));

        let shown: Vec<_> = paths.iter().map(|path| files.shown(path).to_owned()).collect();
        for path in shown {
            self.discovery().add_found(path, Purpose::Dependency);
        }
        modules
    }

    /// Puts the changed files of all modules that calls connect into one group, so that no constraint is raised on the
    /// disk without the code that it is for.
    fn group_by_calls(&self, applied: &Fixes) -> HashMap<PathBuf, UpgradedFile> {
        let files = self.workspace.files();
        let neighbors = |module: &Path| -> Directories {
            callers(module, files)
                .iter()
                .chain(local_calls(module, files).iter())
                .cloned()
                .collect()
        };

        let mut group_of_module: HashMap<PathBuf, PathBuf> = HashMap::default();
        let mut upgraded = HashMap::default();
        for change in &applied.changes {
            let path = self.workspace.key(&change.path);
            let module = parent(&path);
            if !group_of_module.contains_key(module) {
                group_of_module
                    .extend(reachable(module, neighbors).map(|other| (other, module.to_owned())));
            }

            let demands = &files.get::<Module>(module).requirements.demands;
            let has_constraint = demands.iter().any(|demand| demand.path == path);
            upgraded.insert(
                change.path.clone(),
                UpgradedFile { group: group_of_module[module].clone(), has_constraint },
            );
        }
        upgraded
    }

    fn check_with(&mut self, upgrades: &[Upgrade], run: &UpgradeRun) {
        self.workspace.set_option(Options { upgrades: upgrades.to_vec(), ..Options::default() });
        self.workspace.set_option(run.clone());
        self.workspace.outdate_all();
        self.check();
    }

    /// Returns the versions to migrate to, in turn. A major version is a step if all roots are still before it.
    fn steps(&self, upgrades: &[Upgrade], run: &UpgradeRun) -> Vec<Vec<Upgrade>> {
        let mut steps = Vec::new();
        for upgrade in upgrades {
            let is_ahead = |major: &u64| match upgrade.old_major {
                Some(old) => old < *major,
                None => roots_in_run(run, upgrade).all(|root| root.is_before(*major)),
            };

            for major in (1..upgrade.first.major).filter(is_ahead) {
                let mut step = upgrade.stopping_at(major);
                let has_rows =
                    of_provider(&step.address).iter().any(|row| row.since.major == major);
                if has_rows && step.resolve(&self.any_directory(), self.workspace.files()).is_ok() {
                    steps.push(vec![step]);
                }
            }
        }
        steps.push(upgrades.to_vec());
        steps
    }

    /// Records what the diagnostics say about their fixes, since they are gone once these are applied.
    fn record_fixes(
        &self,
        upgrades: &[Upgrade],
        run: &mut UpgradeRun,
        notes: &mut BTreeSet<String>,
    ) {
        let files = self.workspace.files();
        for file in self.full_diagnostics() {
            let key = self.workspace.key(file.path);
            for (_, found) in &file.diagnostics {
                if let (changed_default::NAME, Some(fix), Some(help)) =
                    (found.lint, &found.fix, &found.help)
                {
                    notes.insert(format!("the fixes {}: {help}", fix.message));
                }

                for upgrade in upgrades {
                    if let Some(version) = need_of(found, upgrade) {
                        needs::record(parent(&key), &upgrade.address, version, run, files);
                    }
                }
            }
        }
    }
}

/// Checks whether the module in a directory declares or uses a provider.
fn uses(directory: &Path, address: &str, project: &Project) -> bool {
    let module = project.workspace.files().get::<Module>(directory);
    let used = module.declarations.iter().filter_map(|declaration| declaration.provider_name());
    let mut names = used.chain(module.requirements.declared.keys().map(String::as_str));
    names.any(|name| module.requirements.address(name) == address)
}

/// Returns the requested roots that use the provider of an upgrade. One can occur several times.
fn roots_in_run<'a>(
    run: &'a UpgradeRun,
    upgrade: &'a Upgrade,
) -> impl Iterator<Item = &'a RootVersion> {
    let of_provider =
        run.roots_before.iter().filter(|((_, address), _)| *address == upgrade.address);
    of_provider
        .flat_map(|(_, roots)| roots)
        .filter(|root| run.directories.contains(&root.directory))
}

impl Upgraded {
    /// Returns the diagnostics that a person has to look at. Those that can stop the plan are errors.
    pub(crate) fn remaining<'p>(&self, project: &'p Project) -> Vec<FullDiagnostics<'p>> {
        let mut files: Vec<_> = project.full_diagnostics().collect();
        for file in &mut files {
            file.diagnostics.retain_mut(|(level, found)| {
                let is_new = !self.earlier.contains(&(
                    file.path.to_owned(),
                    found.lint,
                    found.message.clone(),
                ));
                if !is_new && !is_about_upgrade(found, project.workspace.files()) {
                    // Any error can hide old code.
                    return *level == Level::Deny && is_error(found);
                }

                // If a person raises the constraints, nothing shows that the module still needs its old default.
                let is_outside =
                    || !self.run.directories.contains(parent(&project.workspace.key(file.path)));
                if self.stops_plan(file.path, found)
                    || (found.lint == changed_default::NAME && is_outside())
                {
                    *level = Level::Deny;
                }
                explain_leftover(found);
                true
            });
        }
        files.retain(|file| !file.diagnostics.is_empty());
        files
    }

    /// Checks whether a diagnostic about the new version counts as an error, even if `rf lint` only warns about it.
    fn stops_plan(&self, path: &Path, found: &FullDiagnostic) -> bool {
        // The old schema gives the same warning about a value, so it is as doubtful as before.
        let is_from_old_schema = |(other_path, lint, message): &(PathBuf, &str, String)| {
            other_path == path
                && *lint == found.lint
                && *message != found.message
                && without_schema(message) == without_schema(&found.message)
        };
        let is_about_value = [wrong_type::NAME, invalid_value::NAME].contains(&found.lint);

        found.lint == wrong_identifier::NAME
            || (is_of_error_lint(found)
                && !(is_about_value && self.earlier.iter().any(is_from_old_schema)))
    }

    /// Checks whether a requested or called module uses the provider with an address.
    pub(crate) fn reaches(&self, address: &str) -> bool {
        self.run.roots_before.keys().any(|(_, used)| used == address)
    }

    /// Returns the requested roots whose lock files, if they have any, do not select a new version yet.
    pub(crate) fn roots_to_initialize(&self, project: &Project) -> BTreeSet<PathBuf> {
        let mut roots = BTreeSet::new();
        for upgrade in &self.upgrades {
            let old = roots_in_run(&self.run, upgrade).filter(|root| {
                self.run.upgrades(root)
                    && root.locked.as_ref().is_none_or(|locked| *locked < *upgrade.version)
            });
            roots.extend(
                old.map(|root| {
                    project.workspace.files().shown_directory(&root.directory).to_owned()
                }),
            );
        }
        roots
    }

    /// Returns the arguments with which a later run checks the same defaults, although the constraints are raised.
    pub(crate) fn with_old_versions(&self) -> Vec<String> {
        let argument = |upgrade: &Upgrade| {
            let is_after_all =
                |major: &u64| roots_in_run(&self.run, upgrade).all(|root| root.is_before(*major));
            let first_new =
                (1..=upgrade.first.major).find(is_after_all).filter(|major| *major > 1)?;
            let is_raised = roots_in_run(&self.run, upgrade).any(|root| self.run.upgrades(root));
            (is_raised && upgrade.old_major.is_none()).then(|| upgrade.written_with(first_new - 1))
        };
        self.upgrades.iter().filter_map(argument).collect()
    }

    /// Checks whether a requested root only allows later major versions than that of an upgrade.
    pub(crate) fn is_beyond(&self, upgrade: &Upgrade) -> bool {
        roots_in_run(&self.run, upgrade).any(|root| root.is_after(upgrade.first.major))
    }
}

/// Returns a message without the name of the schema at its end.
fn without_schema(message: &str) -> &str {
    message.rsplit_once(" (").map_or(message, |(start, _)| start)
}

/// Says why a diagnostic has not been fixed, unless it does so already.
fn explain_leftover(diagnostic: &mut FullDiagnostic) {
    if diagnostic.is_fix_refused() {
        return;
    }
    diagnostic.text_mut().fix_in_words();
    diagnostic.refuse_fix("no migration is known for it");
}
