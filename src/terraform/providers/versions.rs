//! The versions of providers that a module is run with.
//!
//! Terraform selects one version for a root module and everything that it calls. A module therefore
//! has a version for each root module and Terragrunt unit that reaches it.

use super::Locks;
use super::requirements::Requirements;
use crate::config::FILE_NAME;
use crate::db::{Derived, Files};
use crate::providers::{CORE, Catalog, NoSchema, Provider, Use};
use crate::terraform::{Callers, Calls, Definition, Details, ModuleFile, ModuleFiles};
use crate::terragrunt::Units;
use crate::version::{Constraint, Operator, Version};
use foldhash::{HashMap, HashSet};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// A root module with everything that it calls, and its lock file.
#[derive(PartialEq, Eq)]
struct Run {
    modules: Vec<Arc<Requirements>>,
    locks: Arc<Locks>,
}

impl Run {
    /// Adds the locked version of a provider, and the constraint if no locked version satisfies it.
    fn versions(&self, address: &str, out: &mut Vec<Constraint>) {
        let mut allowed = Constraint::default();
        for module in &self.modules {
            module.constrain(address, &mut allowed);
        }
        let locked =
            self.locks.versions.iter().filter(|lock| lock.0 == address).map(|lock| &lock.1);
        let is_locked =
            locked.clone().flat_map(|it| &it.clauses).any(|it| allowed.allows(&it.version));
        for version in locked.chain((!is_locked).then_some(&allowed)) {
            if !out.contains(version) {
                out.push(version.clone());
            }
        }
    }
}

/// Returns `start`, followed by the directories that `next` leads to from it.
pub(super) fn reachable(start: &Path, next: impl Fn(&Path) -> Vec<PathBuf>) -> Vec<PathBuf> {
    let (mut all, mut seen, mut at) = (vec![start.to_owned()], HashSet::default(), 0);
    while let Some(directory) = all.get(at) {
        all.extend(next(directory).into_iter().filter(|it| it != start && seen.insert(it.clone())));
        at += 1;
    }
    all
}

/// The ways in which a module is run as a root module. Searches the repository.
#[derive(PartialEq, Eq)]
struct Runs(Vec<Run>);

impl Derived for Runs {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let (units, locks) = (Units::around(directory, files), files.get::<Locks>(directory));
        let mut units = units.running(directory).peekable();
        if units.peek().is_none()
            && locks.versions.is_empty()
            && !files.get::<Callers>(directory).0.is_empty()
        {
            return Self(Vec::new());
        }
        let modules = reachable(directory, |it| files.get::<Calls>(it).0.clone());
        let modules: Vec<Arc<Requirements>> = modules.iter().map(|it| files.get(it)).collect();
        if units.peek().is_none() {
            return Self(vec![Run { modules, locks }]);
        }
        let runs = units.map(|unit| {
            let mut modules = modules.clone();
            let root = Arc::make_mut(&mut modules[0]);
            root.add_files(&files.get::<ModuleFiles>(&unit.directory).files);
            for file in unit.generated.iter().filter(|file| file.text.contains("version")) {
                root.add(&ModuleFile::generated(file, files).parsed);
            }
            let own = files.get::<Locks>(&unit.directory);
            Run { modules, locks: if own.versions.is_empty() { Arc::clone(&locks) } else { own } }
        });
        Self(runs.collect())
    }
}

/// The providers of a module, by their local names.
pub(crate) struct Providers<'m> {
    module: &'m ModuleFiles,
    files: Files<'m>,
    pub(super) requirements: Arc<Requirements>,
    pub(super) catalog: Arc<Catalog>,
    chosen: HashMap<String, Result<Arc<Provider>, NoSchema>>,
}

impl<'m> Providers<'m> {
    pub(crate) fn new(module: &'m ModuleFiles, files: Files<'m>) -> Self {
        let mut requirements = files.get::<Requirements>(&module.directory);
        if module.files.iter().any(|file| file.is_generated) {
            Arc::make_mut(&mut requirements).add_files(&module.files);
        }
        let catalog = Catalog::of(&module.directory.join(FILE_NAME), files);
        Self { module, files, requirements, catalog, chosen: HashMap::default() }
    }

    pub(crate) fn get(&mut self, name: &str) -> Option<Arc<Provider>> {
        self.schema(name).ok()
    }

    /// Returns the schema of the provider with a local name, or why there is none.
    pub(super) fn schema(&mut self, name: &str) -> Result<Arc<Provider>, NoSchema> {
        if !self.chosen.contains_key(name) {
            let provider =
                self.catalog.choose(&self.requirements.address(name), || self.versions(name));
            self.chosen.insert(name.to_owned(), provider);
        }
        self.chosen[name].clone()
    }

    /// Returns the lower bound of the constraints that the module itself has for a provider.
    pub(super) fn oldest(&self, name: &str) -> Option<Version> {
        let mut own = Constraint::default();
        self.requirements.constrain(&self.requirements.address(name), &mut own);
        let is_upper_bound = |operator| {
            matches!(operator, Operator::Less | Operator::LessOrEqual | Operator::NotEqual)
        };
        let lower_bounds =
            own.clauses.into_iter().filter(|clause| !is_upper_bound(clause.operator));
        lower_bounds.map(|clause| clause.version).max()
    }

    /// Returns the local names that the module declares or uses.
    pub(crate) fn names(&self) -> BTreeSet<String> {
        let files =
            self.module.files.iter().filter(|file| file.index.names.role.is_configuration());
        let used = files.flat_map(|file| &file.index.names.definitions).filter_map(local_name);
        used.map(str::to_owned).chain(self.requirements.declared.keys().cloned()).collect()
    }

    /// Returns a constraint for each way in which the module is run.
    fn versions(&self, name: &str) -> Vec<Constraint> {
        let (files, directory) = (self.files, &self.module.directory);
        let (address, mut own, mut all) = (self.requirements.address(name), Vec::new(), Vec::new());
        let run =
            Run { modules: vec![Arc::clone(&self.requirements)], locks: files.get(directory) };
        run.versions(&address, &mut own);
        let is_exact =
            own.iter().all(|it| it.clauses.iter().any(|it| it.operator == Operator::Equal));
        // The lock file of a module has no effect on its callers.
        let is_final = run.locks.versions.is_empty()
            || self.module.files.iter().any(|file| file.index.names.backend.is_some());
        if address == CORE || (is_exact && is_final && !self.module.has_terragrunt_unit) {
            return own;
        }
        for root in reachable(directory, |it| files.get::<Callers>(it).0.clone()) {
            for run in &files.get::<Runs>(&root).0 {
                run.versions(&address, &mut all);
            }
            if root != *directory
                && !self.requirements.declared.contains_key(name)
                && files.get::<Requirements>(&root).replaced.iter().any(|other| other == name)
            {
                // It can be a variant of the provider, such as `google-beta`.
                return vec![Constraint::default()];
            }
        }
        if all.is_empty() { own } else { all }
    }
}

/// Returns the local name of the provider of a resource or a `provider` block.
pub(crate) fn local_name(definition: &Definition) -> Option<&str> {
    match &definition.details {
        Details::Resource { provider: Some(name), .. } => Some(name),
        Details::Resource { .. } => definition.symbol.type_name()?.split('_').next(),
        Details::Provider { .. } => definition.symbol.full_name().split('.').next(),
        _ => None,
    }
}

/// Returns the providers of a module.
pub(crate) fn usage(module: &ModuleFiles, files: Files<'_>) -> Vec<Use> {
    let providers = Providers::new(module, files);
    let describe = |name: String| {
        let (address, versions) =
            (providers.requirements.address(&name), providers.versions(&name));
        let schema = providers.catalog.choose(&address, || versions.clone());
        Use { address: if address.is_empty() { name } else { address }, versions, schema }
    };
    providers.names().into_iter().map(describe).collect()
}
