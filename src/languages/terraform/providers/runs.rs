//! The ways in which a root module is run, and the versions of providers that each of them selects.

use super::{LockedProviders, ProviderLock};
use crate::db::{Derived, Files};
use crate::languages::terraform::deployment::unit_files::UnitFiles;
use crate::languages::terraform::deployment::{Deployment, orchestrator};
use crate::languages::terraform::model::{
    FileReferences, Module, ModuleFile, ModuleRequirements, VersionDemand, child_directories,
    has_callers, has_installed_modules, local_calls, reachable_directories,
};
use crate::source::file_types::Role;
use crate::version::VersionConstraint;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// One way to run a root module: the module, all modules that it calls, and the lock file that applies.
#[derive(PartialEq, Eq)]
pub(crate) struct RootRun {
    /// The directory of the root module, or of the Terragrunt unit that runs it.
    pub(super) directory: PathBuf,
    /// The requirements of each module, starting with the root module.
    modules: Vec<Arc<ModuleRequirements>>,
    pub(super) locks: Arc<LockedProviders>,
}

/// What a locked version means if the constraints refuse it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum RefusedLocks {
    /// It can't run the code.
    Ignore,
    /// It's the version that an upgrade starts from, after the user has raised the constraints.
    Keep,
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

    /// Returns the run of the module in `directory` without Terragrunt.
    fn direct(directory: &Path, files: Files<'_>) -> Self {
        let modules = reachable_directories(directory, |caller| local_calls(caller, files));
        Self {
            directory: directory.to_owned(),
            modules: modules.map(|module| ModuleRequirements::of(&module, files)).collect(),
            locks: files.get(directory),
        }
    }

    pub(crate) fn of_unit(UnitFiles { unit, module, files }: UnitFiles<'_>) -> Self {
        Self::direct(module, files).for_deployment(&files.get(module), unit, files)
    }

    pub(crate) fn requirements_of_root(&self) -> &Arc<ModuleRequirements> {
        &self.modules[0]
    }

    /// Returns the version constraints in all modules of the run.
    pub(crate) fn demands(&self) -> impl Iterator<Item = &VersionDemand> {
        self.modules.iter().flat_map(|module| &module.demands)
    }

    pub(super) fn has_unknown_constraint(&self) -> bool {
        self.modules.iter().any(|module| module.has_unknown_constraint)
    }

    /// Checks whether the constraint for a provider is computed from something unknown, and no lock file decides.
    pub(super) fn has_unknown_version(&self, address: &str) -> bool {
        let from_callers = self.modules[1..].iter().flat_map(|child| &child.with_default_version);
        let mut computed =
            self.modules.iter().flat_map(|module| &module.with_unknown_version).chain(from_callers);
        computed.any(|other| other == address) && self.locks_of(address).next().is_none()
    }

    /// Returns the versions of a provider that all modules of the run allow.
    pub(super) fn allowed_versions(&self, address: &str) -> VersionConstraint {
        allowed_by_all(&self.modules, address)
    }

    /// Returns the entries for a provider in the lock file.
    pub(super) fn locks_of(&self, address: &str) -> impl Iterator<Item = &ProviderLock> {
        self.locks.providers.iter().filter(move |lock| lock.address == address)
    }

    /// Adds the versions of a provider that this run can select to `constraints`, without duplicates.
    ///
    /// A lock file selects one version. If there is no lock, or the modules do not allow the locked version, `init`
    /// has to select again, so the constraints of the modules are added instead.
    pub(super) fn add_versions(
        &self,
        address: &str,
        refused_locks: RefusedLocks,
        constraints: &mut Vec<VersionConstraint>,
    ) {
        let allowed = self.allowed_versions(address);
        for lock in self.locks_of(address) {
            let applies = refused_locks == RefusedLocks::Keep || allowed.allows(&lock.version);
            if applies && !constraints.contains(&lock.exact) {
                constraints.push(lock.exact.clone());
            }
        }

        let has_valid_lock = self.locks_of(address).any(|lock| allowed.allows(&lock.version));
        if !has_valid_lock && !constraints.contains(&allowed) {
            constraints.push(allowed);
        }
    }

    /// Returns the run of the same modules from a deployment, which adds files to `root`.
    fn for_deployment(&self, root: &Module, deployment: &Deployment, files: Files<'_>) -> Self {
        // Terragrunt copies the files of the unit into the root module, and generates others.
        let copy = UnitFiles { unit: deployment, module: &root.directory, files };
        let mut added_files = copy.copied_files();

        // This search only skips work: each block or setting with a requirement contains one of these words.
        let requiring_files = copy.generated_in_module().filter(|file| {
            file.text.contains("provider") || file.text.contains("required_version")
        });
        added_files.extend(requiring_files.map(|file| ModuleFile::generated(&file, files)));

        // A unit whose source is not known may run another module, so it replaces nothing here.
        let is_certain = deployment.modules.contains(&root.directory);
        let kept_files = root.files.iter().filter(|file| !is_certain || !copy.lacks(&file.path));

        let mut modules = self.modules.clone();
        modules[0] = Arc::new(ModuleRequirements::new(kept_files.chain(&added_files)));

        let unit_locks = files.get::<LockedProviders>(deployment.home());
        let locks =
            if unit_locks.providers.is_empty() { Arc::clone(&self.locks) } else { unit_locks };
        Self { directory: deployment.home().to_owned(), modules, locks }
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
        if deployments.is_empty() && locks.providers.is_empty() && has_callers(directory, files) {
            return Self { runs: Vec::new() };
        }

        let direct_run = RootRun::direct(directory, files);
        if deployments.is_empty() {
            return Self { runs: vec![direct_run] };
        }

        let root = files.get::<Module>(directory);
        let runs = deployments
            .iter()
            .map(|deployment| direct_run.for_deployment(&root, deployment, files));
        Self { runs: runs.collect() }
    }
}

/// The modules that a [`RootRun`] leaves out, although `init` obeys their constraints: the installed ones, and those that
/// tests run.
#[derive(PartialEq, Eq)]
pub(super) struct FurtherModules(Vec<Arc<ModuleRequirements>>);

impl Derived for FurtherModules {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let mut starts =
            Vec::from_iter(has_installed_modules(directory, files).then(|| directory.to_owned()));
        for test in
            files.get::<Module>(directory).files.iter().filter(|file| file.role == Role::Test)
        {
            let references = files.get::<FileReferences>(&test.path);
            starts.extend(
                references.runs.iter().filter_map(|run| files.directory(directory, &*run.source)),
            );
        }
        starts.sort_unstable();
        starts.dedup();

        let children = |caller: &Path| child_directories(caller, files);
        let modules = starts.iter().flat_map(|start| reachable_directories(start, children));
        Self(modules.map(|module| ModuleRequirements::of(&module, files)).collect())
    }
}

impl FurtherModules {
    pub(super) fn allowed_versions(&self, address: &str) -> VersionConstraint {
        allowed_by_all(&self.0, address)
    }
}

fn allowed_by_all(modules: &[Arc<ModuleRequirements>], address: &str) -> VersionConstraint {
    let mut allowed = VersionConstraint::default();
    for module in modules {
        module.add_clauses_to(address, &mut allowed);
    }
    allowed
}
