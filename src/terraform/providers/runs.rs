//! The ways in which a root module is run, and the versions of providers that each of them selects.

use super::{LockedProviders, ProviderLock};
use crate::db::{Derived, Files};
use crate::terraform::analyzer::RootModules;
use crate::terraform::deployment::{Deployment, orchestrator};
use crate::terraform::model::{
    Module, ModuleFile, ModuleRequirements, callers, local_calls, reachable,
};
use crate::version::{Version, VersionConstraint};
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// A root module with everything that it calls, and its lock file.
#[derive(PartialEq, Eq)]
pub(super) struct RootRun {
    /// The directory of the root module, or of the Terragrunt unit that runs it.
    directory: PathBuf,
    /// The requirements of each module, starting with the root module.
    modules: Vec<Arc<ModuleRequirements>>,
    pub(super) locks: Arc<LockedProviders>,
}

impl RootRun {
    /// Returns the run of a module by itself, without the modules that it calls.
    pub(super) fn standalone(module: &Module, files: Files<'_>) -> Self {
        Self {
            directory: module.directory.clone(),
            modules: vec![Arc::clone(&module.requirements)],
            locks: files.get(&module.directory),
        }
    }

    /// Returns the versions of a provider that all of its modules allow.
    fn allowed(&self, address: &str) -> VersionConstraint {
        let mut allowed = VersionConstraint::default();
        for module in &self.modules {
            module.constrain(address, &mut allowed);
        }
        allowed
    }

    fn locks_of(&self, address: &str) -> impl Iterator<Item = &ProviderLock> {
        self.locks.providers.iter().filter(move |lock| lock.address == address)
    }

    /// Adds the locked versions of a provider to the distinct `constraints`. If no locked version satisfies the
    /// constraints of the modules, also adds the constraints of the modules.
    pub(super) fn add_versions(&self, address: &str, constraints: &mut Vec<VersionConstraint>) {
        for lock in self.locks_of(address) {
            if !constraints.contains(&lock.exact) {
                constraints.push(lock.exact.clone());
            }
        }

        let allowed = self.allowed(address);
        let has_valid_lock = self.locks_of(address).any(|lock| allowed.allows(&lock.version));
        if !has_valid_lock && !constraints.contains(&allowed) {
            constraints.push(allowed);
        }
    }

    /// Returns the run of the same modules from a deployment, which adds files to `root`.
    fn for_deployment(&self, root: &Module, deployment: &Deployment, files: Files<'_>) -> Self {
        // Terragrunt copies the files of the unit into the root module, and generates others.
        let mut added = Vec::new();
        let unit = files.get::<Module>(&deployment.directory);
        if unit.directory != root.directory {
            added.extend(unit.files.iter().map(ModuleFile::copied));
        }

        // This search only skips work: only a `provider` or a `required_providers` block matters, and both
        // contain this word.
        let with_providers =
            deployment.generated.iter().filter(|file| file.text.contains("provider"));
        added.extend(with_providers.map(|file| ModuleFile::generated(file, files)));

        let mut modules = self.modules.clone();
        modules[0] = Arc::new(ModuleRequirements::new(root.files.iter().chain(&added)));

        let unit_locks = files.get::<LockedProviders>(&deployment.directory);
        let locks =
            if unit_locks.providers.is_empty() { Arc::clone(&self.locks) } else { unit_locks };
        Self { directory: deployment.directory.clone(), modules, locks }
    }
}

/// The ways in which a module is run as a root module: once for each deployment, or else directly.
/// Deriving them searches the repository.
#[derive(PartialEq, Eq)]
pub(super) struct RootRuns {
    pub(super) runs: Vec<RootRun>,
}

impl Derived for RootRuns {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let deployments = orchestrator(files).deployments_of(directory, files);
        let locks = files.get::<LockedProviders>(directory);

        // A child module only counts as a root module if it is also deployed or has a lock file.
        if deployments.is_empty()
            && locks.providers.is_empty()
            && !callers(directory, files).is_empty()
        {
            return Self { runs: Vec::new() };
        }

        let modules = reachable(directory, |caller| local_calls(caller, files));
        let direct = RootRun {
            directory: directory.to_owned(),
            modules: modules.map(|module| ModuleRequirements::of(&module, files)).collect(),
            locks,
        };
        if deployments.is_empty() {
            return Self { runs: vec![direct] };
        }

        let root = files.get::<Module>(directory);
        let runs =
            deployments.iter().map(|deployment| direct.for_deployment(&root, deployment, files));
        Self { runs: runs.collect() }
    }
}

/// The version of a provider in one root module or Terragrunt unit.
#[derive(Clone)]
pub(crate) struct RootVersion {
    pub(crate) directory: PathBuf,
    /// The version in the lock file.
    pub(crate) locked: Option<Version>,
    /// The versions that all modules of the run allow.
    allowed: VersionConstraint,
}

impl RootVersion {
    /// Returns the versions in all roots that run the module in `directory`. Searches the repository.
    pub(crate) fn in_all_roots(directory: &Path, address: &str, files: Files<'_>) -> Vec<Self> {
        let roots = RootModules::in_directory(directory, files);
        let module_and_callers = reachable(directory, |called| callers(called, files));

        let mut versions = Vec::new();
        for root in module_and_callers.filter(|caller| roots.root(caller.clone()).is_some()) {
            for run in &files.get::<RootRuns>(&root).runs {
                versions.push(Self {
                    directory: run.directory.clone(),
                    locked: run.locks_of(address).next().map(|lock| lock.version.clone()),
                    allowed: run.allowed(address),
                });
            }
        }
        versions
    }

    /// Checks whether the state is known to be from a version before this major version.
    pub(crate) fn is_before(&self, major: u64) -> bool {
        match &self.locked {
            Some(locked) => locked.major < major,
            None => self.allowed.lowest_from(&Version::start_of(major)).is_none(),
        }
    }

    /// Checks whether nothing is locked, and a constraint starts before this major version.
    pub(crate) fn may_be_before(&self, major: u64) -> bool {
        self.locked.is_none()
            && self.allowed.lower_bound().is_some_and(|oldest| oldest.major < major)
    }

    /// Checks whether the constraints only allow later major versions than this one.
    pub(crate) fn is_after(&self, major: u64) -> bool {
        self.allowed.lower_bound().is_some_and(|oldest| oldest.major > major)
    }

    /// Checks whether the next `init` without `-upgrade` selects a version before this one.
    pub(crate) fn stays_before(&self, version: &Version) -> bool {
        match &self.locked {
            Some(locked) if self.allowed.allows(locked) => locked < version,
            _ => self.allowed.lowest_from(version).is_none(),
        }
    }
}
