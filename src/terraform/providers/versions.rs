//! The versions of providers that a module is run with.
//!
//! Terraform selects one version for a root module and everything that it calls. A module therefore
//! has a version for each root module and Terragrunt unit that reaches it.

use super::{Locks, SchemaFit};
use crate::config::FILE_NAME;
use crate::db::{Derived, Files};
use crate::providers::{CORE, Catalog, Kind, NoSchema, Provider, Use};
use crate::terraform::analyzer::Roots;
use crate::terraform::deployment::{Deployment, orchestrator};
use crate::terraform::model::{Module, ModuleFile, Requirements, callers, local_calls, reachable};
use crate::version::{Constraint, Operator, Version};
use foldhash::HashMap;
use smol_str::SmolStr;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// A root module with everything that it calls, and its lock file.
#[derive(PartialEq, Eq)]
struct Run {
    /// The directory of the root module, or of the Terragrunt unit that runs it.
    directory: PathBuf,
    /// The requirements of each module, starting with the root module.
    modules: Vec<Arc<Requirements>>,
    locks: Arc<Locks>,
}

impl Run {
    /// Returns the versions of a provider that all of its modules allow.
    fn allowed(&self, address: &str) -> Constraint {
        let mut allowed = Constraint::default();
        for module in &self.modules {
            module.constrain(address, &mut allowed);
        }
        allowed
    }

    /// Adds the locked versions of a provider to `out`. If none of them satisfies the constraints of the
    /// modules, also adds these constraints.
    fn add_versions(&self, address: &str, out: &mut Vec<Constraint>) {
        let allowed = self.allowed(address);
        let mut add = |constraint: &Constraint| {
            if !out.contains(constraint) {
                out.push(constraint.clone());
            }
        };
        let locks = || self.locks.providers.iter().filter(|lock| lock.address == address);
        for lock in locks() {
            add(&lock.exact);
        }
        if !locks().any(|lock| allowed.allows(&lock.version)) {
            add(&allowed);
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
        // Only files with a `provider` or a `required_providers` block matter, and both contain this word.
        let with_providers =
            deployment.generated.iter().filter(|file| file.text.contains("provider"));
        added.extend(with_providers.map(|file| ModuleFile::generated(file, files)));

        let mut modules = self.modules.clone();
        modules[0] = Arc::new(Requirements::new(root.files.iter().chain(&added)));

        let unit_locks = files.get::<Locks>(&deployment.directory);
        let locks =
            if unit_locks.providers.is_empty() { Arc::clone(&self.locks) } else { unit_locks };
        Self { directory: deployment.directory.clone(), modules, locks }
    }
}

/// The ways in which a module is run as a root module: once for each deployment, or else directly.
/// Deriving them searches the repository.
#[derive(PartialEq, Eq)]
struct Runs {
    runs: Vec<Run>,
}

impl Derived for Runs {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let deployments = orchestrator(files).deployments_of(directory, files);
        let locks = files.get::<Locks>(directory);

        // A called module only counts as a root module if it is also deployed or has a lock file.
        if deployments.is_empty()
            && locks.providers.is_empty()
            && !callers(directory, files).is_empty()
        {
            return Self { runs: Vec::new() };
        }

        let modules = reachable(directory, |caller| local_calls(caller, files));
        let direct = Run {
            directory: directory.to_owned(),
            modules: modules.map(|module| Requirements::of(&module, files)).collect(),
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
    pub(crate) locked: Option<Version>,
    allowed: Constraint,
}

impl RootVersion {
    /// Returns the versions in all roots that run the module in `directory`. Searches the repository.
    pub(crate) fn all(directory: &Path, address: &str, files: Files<'_>) -> Vec<Self> {
        let roots = Roots::in_directory(directory, files);
        let users = reachable(directory, |called| callers(called, files));

        let mut all = Vec::new();
        for root in users.filter(|user| roots.root(user.clone()).is_some()) {
            for run in &files.get::<Runs>(&root).runs {
                let lock = run.locks.providers.iter().find(|lock| lock.address == address);
                all.push(Self {
                    directory: run.directory.clone(),
                    locked: lock.map(|lock| lock.version.clone()),
                    allowed: run.allowed(address),
                });
            }
        }
        all
    }

    /// Checks whether the state is known to be from a version before this major one.
    pub(crate) fn is_before(&self, major: u64) -> bool {
        match &self.locked {
            Some(locked) => locked.major < major,
            None => self.allowed.lowest_from(&Version::start_of(major)).is_none(),
        }
    }

    /// Checks whether nothing is locked, and a constraint starts before this major version.
    pub(crate) fn may_be_before(&self, major: u64) -> bool {
        self.locked.is_none() && self.allowed.oldest().is_some_and(|oldest| oldest.major < major)
    }

    pub(crate) fn is_after(&self, major: u64) -> bool {
        self.allowed.oldest().is_some_and(|oldest| oldest.major > major)
    }

    /// Checks whether the next `init` without `-upgrade` selects a version before this one.
    pub(crate) fn stays_before(&self, version: &Version) -> bool {
        match self.locked.as_ref().filter(|locked| self.allowed.allows(locked)) {
            Some(locked) => locked < version,
            None => self.allowed.lowest_from(version).is_none(),
        }
    }
}

/// The providers of a module, by their local names.
pub(crate) struct Providers<'m> {
    module: &'m Module,
    files: Files<'m>,
    pub(super) catalog: Arc<Catalog>,
    resolutions: HashMap<String, Resolution>,
    /// The one way of running the module that is checked, instead of all ways at once.
    only: Option<&'m SingleVersion>,
    /// The versions that reject more than all versions together do.
    pub(crate) stricter: Vec<SingleVersion>,
}

/// The version of a provider in one of several ways to run a module.
#[derive(Clone)]
pub(crate) struct SingleVersion {
    address: String,
    pub(crate) constraint: Constraint,
    schema: Arc<Provider>,
}

/// The schema that is selected for a local name.
struct Resolution {
    before_upgrade: Option<Arc<Provider>>,
    schema: Result<Arc<Provider>, NoSchema>,
    /// The version that `--provider-version` names.
    upgrade: Option<Arc<Version>>,
    address: SmolStr,
}

impl<'m> Providers<'m> {
    pub(crate) fn new(module: &'m Module, files: Files<'m>) -> Self {
        let catalog = Catalog::of(&module.directory.join(FILE_NAME), files);
        Self {
            module,
            files,
            catalog,
            resolutions: HashMap::default(),
            only: None,
            stricter: Vec::new(),
        }
    }

    /// Selects one version of a provider, if there is one.
    pub(crate) fn with_only(self, only: Option<&'m SingleVersion>) -> Self {
        Self { only, ..self }
    }

    pub(crate) fn get(&mut self, name: &str) -> Option<Arc<Provider>> {
        self.schema(name).ok()
    }

    /// Returns the schema of the provider with a local name, or why there is none.
    pub(super) fn schema(&mut self, name: &str) -> Result<Arc<Provider>, NoSchema> {
        self.resolve(name).schema.clone()
    }

    /// Like [`Self::schema`], for the definitions of a kind.
    pub(crate) fn schema_fit(&mut self, name: &str, kind: Kind) -> Result<SchemaFit, NoSchema> {
        let Resolution { schema, upgrade, address, .. } = self.resolve(name);
        Ok(SchemaFit {
            provider: schema.clone()?,
            kind,
            upgrade: upgrade.clone(),
            address: address.clone(),
        })
    }

    /// Returns the schema that the provider with a local name has without `--provider-version`.
    pub(super) fn before_upgrade(&mut self, name: &str) -> Option<Arc<Provider>> {
        self.resolve(name).before_upgrade.clone()
    }

    /// Selects the schema for a local name, or returns the cached result.
    fn resolve(&mut self, name: &str) -> &Resolution {
        if !self.resolutions.contains_key(name) {
            let address = self.module.requirements.address(name);
            let schema = match self.only.filter(|only| only.address == address) {
                Some(only) => Ok(Arc::clone(&only.schema)),
                None => self.choose_for_all_runs(name, &address),
            };
            let upgrade =
                self.catalog.upgrade(&address).map(|upgrade| Arc::clone(&upgrade.version));
            let before_upgrade = upgrade.as_ref().and_then(|_| {
                self.catalog
                    .choose_for(&address, None, &self.module.directory, self.files, || {
                        self.find_constraints(name)
                    })
                    .ok()
            });
            self.resolutions.insert(
                name.to_owned(),
                Resolution { before_upgrade, schema, upgrade, address: address.into() },
            );
        }
        &self.resolutions[name]
    }

    /// Returns a schema that accepts what any version in use does. Records the versions that accept less.
    fn choose_for_all_runs(
        &mut self,
        name: &str,
        address: &str,
    ) -> Result<Arc<Provider>, NoSchema> {
        let mut constraints = Vec::new();
        let common = self.choose(address, || {
            constraints = self.find_constraints(name);
            constraints.clone()
        });
        if constraints.len() < 2 {
            return common;
        }

        for constraint in constraints {
            let Ok(schema) = self.choose(address, || vec![constraint.clone()]) else { continue };
            let mut known = self.stricter.iter().map(|version| &version.schema).chain(&common);
            if !known.any(|known| Arc::ptr_eq(known, &schema)) {
                self.stricter.push(SingleVersion {
                    address: address.to_owned(),
                    constraint,
                    schema,
                });
            }
        }
        common
    }

    fn choose(
        &self,
        address: &str,
        uses: impl FnOnce() -> Vec<Constraint>,
    ) -> Result<Arc<Provider>, NoSchema> {
        self.catalog.choose(address, &self.module.directory, self.files, uses)
    }

    /// Returns the local names that the module declares or uses.
    pub(crate) fn names(&self) -> BTreeSet<String> {
        let used =
            self.module.declarations.iter().filter_map(|declaration| declaration.provider_name());
        used.map(str::to_owned).chain(self.module.requirements.declared.keys().cloned()).collect()
    }

    /// Returns the distinct constraints for a provider in all the ways in which the module is run.
    fn find_constraints(&self, name: &str) -> Vec<Constraint> {
        let address = self.module.requirements.address(name);

        // Each tool can have a constraint of its own, and OpenTofu counts its releases differently.
        if address == CORE && self.module.has_tofu_files() {
            return vec![Constraint::default()];
        }

        let standalone_run = Run {
            directory: self.module.directory.clone(),
            modules: vec![Arc::clone(&self.module.requirements)],
            locks: self.files.get(&self.module.directory),
        };
        let mut own_constraints = Vec::new();
        standalone_run.add_versions(&address, &mut own_constraints);

        // Skip the search of the repository if no caller or deployment can change the version.
        if address == CORE || self.is_pinned(&own_constraints, &standalone_run.locks) {
            return own_constraints;
        }

        let Some(in_runs) = self.constraints_in_runs(name, &address) else {
            // Nothing is known about the version.
            return vec![Constraint::default()];
        };
        let constraints = if in_runs.is_empty() { own_constraints } else { in_runs };

        let allows_any_version = constraints.iter().all(|constraint| constraint.clauses.is_empty());
        if allows_any_version && let Some(wider) = self.with_ancestor_constraint(&address) {
            return wider;
        }
        constraints
    }

    /// Checks whether the module's own `constraints` for a provider select its version, whatever runs the
    /// module. `locks` is the lock file of the module.
    fn is_pinned(&self, constraints: &[Constraint], locks: &Locks) -> bool {
        let is_exact = |constraint: &Constraint| {
            constraint.clauses.iter().any(|clause| clause.operator == Operator::Equal)
        };

        // Callers ignore the lock file of a module, so it only decides if a backend shows that this is a root
        // module.
        let holds_for_callers = locks.providers.is_empty() || self.module.has_backend();
        constraints.iter().all(is_exact) && holds_for_callers && !self.module.is_deployed
    }

    /// Returns the distinct constraints for a provider in the [`Runs`] of the module and of its callers,
    /// direct or not. Searches the repository.
    ///
    /// Returns `None` if the module does not declare the local `name`, and a caller passes a different
    /// provider under it, as in `google = google-beta`.
    fn constraints_in_runs(&self, name: &str, address: &str) -> Option<Vec<Constraint>> {
        let Self { module, files, .. } = *self;
        let is_declared = module.requirements.declared.contains_key(name);

        let mut constraints = Vec::new();
        for root in reachable(&module.directory, |called| callers(called, files)) {
            // The versions of an excluded caller must not cause diagnostics.
            if root != module.directory && files.is_excluded(&root) {
                continue;
            }

            for run in &files.get::<Runs>(&root).runs {
                run.add_versions(address, &mut constraints);
            }

            let passes_other_provider =
                || Requirements::of(&root, files).replaced.iter().any(|replaced| replaced == name);
            if !is_declared && root != module.directory && passes_other_provider() {
                return None;
            }
        }
        Some(constraints)
    }

    /// Returns the constraints for a module without any, if the nearest directory above it has one for an unknown
    /// or outdated version. That directory may call the module from code that a program generates. Since this is
    /// a guess, it only turns checks off.
    fn with_ancestor_constraint(&self, address: &str) -> Option<Vec<Constraint>> {
        if self.module.has_backend() {
            return None;
        }

        let nearest =
            self.files.ancestors(&self.module.directory).skip(1).find_map(|ancestor| {
                let mut constraint = Constraint::default();
                Requirements::of(ancestor, self.files).constrain(address, &mut constraint);
                (!constraint.clauses.is_empty()).then_some(constraint)
            })?;

        match self.choose(address, || vec![nearest.clone()]) {
            Err(NoSchema::Version { .. }) => Some(vec![nearest]),
            Ok(schema) if schema.is_outdated() => Some(vec![nearest, Constraint::default()]),
            _ => None,
        }
    }
}

/// Returns the address, the versions and the schema of each provider of a module.
pub(crate) fn usage(module: &Module, files: Files<'_>) -> Vec<Use> {
    let providers = Providers::new(module, files);
    let describe = |name: String| {
        let address = module.requirements.address(&name);
        let versions = providers.find_constraints(&name);
        let schema = providers.choose(&address, || versions.clone());
        Use { address: if address.is_empty() { name } else { address }, versions, schema }
    };
    providers.names().into_iter().map(describe).collect()
}
