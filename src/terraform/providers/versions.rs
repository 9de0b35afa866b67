//! The versions of providers that a module is run with.
//!
//! Terraform selects one version for a root module and everything that it calls. A module therefore
//! has a version for each root module and Terragrunt unit that reaches it.

use super::Locks;
use crate::config::FILE_NAME;
use crate::db::{Derived, Files};
use crate::providers::{CORE, Catalog, NoSchema, Provider, Use};
use crate::terraform::deployment::{Deployment, orchestrator};
use crate::terraform::model::{Module, ModuleFile, Requirements, callers, local_calls, reachable};
use crate::version::{Constraint, Operator, Version};
use foldhash::HashMap;
use std::collections::BTreeSet;
use std::path::Path;
use std::sync::Arc;

/// A root module with everything that it calls, and its lock file.
#[derive(PartialEq, Eq)]
struct Run {
    /// The first is that of the root module.
    modules: Vec<Arc<Requirements>>,
    locks: Arc<Locks>,
}

impl Run {
    /// Adds the locked version of a provider, and the constraint if no locked version satisfies it.
    fn add_versions(&self, address: &str, out: &mut Vec<Constraint>) {
        let mut allowed = Constraint::default();
        for module in &self.modules {
            module.constrain(address, &mut allowed);
        }
        let locks = || self.locks.providers.iter().filter(|lock| lock.address == address);
        let is_locked = locks().any(|lock| allowed.allows(&lock.version));
        for version in locks().map(|lock| &lock.exact).chain((!is_locked).then_some(&allowed)) {
            if !out.contains(version) {
                out.push(version.clone());
            }
        }
    }

    /// Returns the run of the same modules from a deployment, which adds files to `root`.
    fn deployed(&self, root: &Module, deployment: &Deployment, files: Files<'_>) -> Self {
        let beside = Some(files.get::<Module>(&deployment.directory))
            .filter(|own| own.directory != root.directory);
        let mut added: Vec<_> =
            beside.iter().flat_map(|module| &module.files).map(ModuleFile::copied).collect();
        let with_versions =
            deployment.generated.iter().filter(|file| file.text.contains("version"));
        added.extend(with_versions.map(|file| ModuleFile::generated(file, files)));
        let mut modules = self.modules.clone();
        modules[0] = Arc::new(Requirements::new(root.files.iter().chain(&added)));
        let own = files.get::<Locks>(&deployment.directory);
        Self {
            modules,
            locks: if own.providers.is_empty() { Arc::clone(&self.locks) } else { own },
        }
    }
}

/// The ways in which a module is run as a root module. Searches the repository.
#[derive(PartialEq, Eq)]
struct Runs {
    all: Vec<Run>,
}

impl Derived for Runs {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let deployments = orchestrator(files).deployments_of(directory, files);
        let locks = files.get::<Locks>(directory);
        if deployments.is_empty()
            && locks.providers.is_empty()
            && !callers(directory, files).is_empty()
        {
            return Self { all: Vec::new() };
        }
        let modules = reachable(directory, |caller| local_calls(caller, files));
        let direct =
            Run { modules: modules.iter().map(|module| files.get(module)).collect(), locks };
        if deployments.is_empty() {
            return Self { all: vec![direct] };
        }
        let root = files.get::<Module>(directory);
        Self {
            all: deployments
                .iter()
                .map(|deployment| direct.deployed(&root, deployment, files))
                .collect(),
        }
    }
}

/// The providers of a module, by their local names.
pub(crate) struct Providers<'m> {
    module: &'m Module,
    files: Files<'m>,
    pub(super) catalog: Arc<Catalog>,
    chosen: HashMap<String, Chosen>,
}

/// What was found out about a provider.
struct Chosen {
    schema: Result<Arc<Provider>, NoSchema>,
    /// The lower bound of the constraints of the module itself.
    oldest: Option<Version>,
}

impl<'m> Providers<'m> {
    pub(crate) fn new(module: &'m Module, files: Files<'m>) -> Self {
        let catalog = Catalog::of(&module.directory.join(FILE_NAME), files);
        Self { module, files, catalog, chosen: HashMap::default() }
    }

    pub(crate) fn get(&mut self, name: &str) -> Option<Arc<Provider>> {
        self.schema(name).ok()
    }

    /// Returns the schema of the provider with a local name, or why there is none.
    pub(super) fn schema(&mut self, name: &str) -> Result<Arc<Provider>, NoSchema> {
        self.chosen(name).schema.clone()
    }

    /// Returns the lower bound of the constraints that the module itself has for a provider.
    pub(super) fn oldest(&mut self, name: &str) -> Option<Version> {
        self.chosen(name).oldest.clone()
    }

    fn chosen(&mut self, name: &str) -> &Chosen {
        if !self.chosen.contains_key(name) {
            let address = self.module.requirements.address(name);
            let schema = self.catalog.choose(&address, || self.versions(name));
            let oldest = self.module.requirements.oldest(&address);
            self.chosen.insert(name.to_owned(), Chosen { schema, oldest });
        }
        &self.chosen[name]
    }

    /// Returns the local names that the module declares or uses.
    pub(crate) fn names(&self) -> BTreeSet<String> {
        let used =
            self.module.declarations.iter().filter_map(|declaration| declaration.provider_name());
        used.map(str::to_owned).chain(self.module.requirements.declared.keys().cloned()).collect()
    }

    /// Returns a constraint for each way in which the module is run.
    fn versions(&self, name: &str) -> Vec<Constraint> {
        let Self { module, files, .. } = *self;
        let address = module.requirements.address(name);
        let alone = Run {
            modules: vec![Arc::clone(&module.requirements)],
            locks: files.get(&module.directory),
        };
        let mut own = Vec::new();
        alone.add_versions(&address, &mut own);
        let is_exact = |constraint: &Constraint| {
            constraint.clauses.iter().any(|clause| clause.operator == Operator::Equal)
        };
        // The lock file of a module has no effect on its callers.
        let is_final = alone.locks.providers.is_empty() || module.has_backend();
        if address == CORE || (own.iter().all(is_exact) && is_final && !module.is_deployed) {
            return own;
        }
        let is_declared = module.requirements.declared.contains_key(name);
        let mut all = Vec::new();
        for root in reachable(&module.directory, |called| callers(called, files)) {
            for run in &files.get::<Runs>(&root).all {
                run.add_versions(&address, &mut all);
            }
            let passes_another = || {
                files.get::<Requirements>(&root).replaced.iter().any(|replaced| replaced == name)
            };
            if !is_declared && root != module.directory && passes_another() {
                // It can be a variant of the provider, such as `google-beta`.
                return vec![Constraint::default()];
            }
        }

        let all = if all.is_empty() { own } else { all };
        if all.iter().all(|constraint| constraint.clauses.is_empty())
            && let Some(above) = self.unsupported_version_above(&address)
        {
            return vec![above];
        }
        all
    }

    /// Returns the constraint of the nearest directory above the module that has one, if no schema fits it.
    /// That directory may call the module from code that a program generates. Since this is a guess, it
    /// only turns checks off.
    fn unsupported_version_above(&self, address: &str) -> Option<Constraint> {
        if self.module.has_backend() {
            return None;
        }

        let nearest = self.files.ancestors(&self.module.directory).skip(1).find_map(|above| {
            let mut constraint = Constraint::default();
            self.files.get::<Requirements>(above).constrain(address, &mut constraint);
            (!constraint.clauses.is_empty()).then_some(constraint)
        })?;
        let schema = self.catalog.choose(address, || vec![nearest.clone()]);
        matches!(schema, Err(NoSchema::Version(_))).then_some(nearest)
    }
}

/// Returns the providers of a module.
pub(crate) fn usage(module: &Module, files: Files<'_>) -> Vec<Use> {
    let providers = Providers::new(module, files);
    let describe = |name: String| {
        let address = module.requirements.address(&name);
        let versions = providers.versions(&name);
        let schema = providers.catalog.choose(&address, || versions.clone());
        Use { address: if address.is_empty() { name } else { address }, versions, schema }
    };
    providers.names().into_iter().map(describe).collect()
}
