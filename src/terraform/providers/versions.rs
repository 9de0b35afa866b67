//! The versions of providers that a module is run with.
//!
//! Terraform selects one version for a root module and everything that it calls. A module therefore
//! has a version for each root module and Terragrunt unit that reaches it. Each of these is a *run* of the module.
//!
//! The module is first checked against a schema that accepts whatever any run accepts. If some runs have a
//! stricter schema, the module is checked again for each [`SingleVersion`].

use super::runs::{RootRun, RootRuns};
use super::{LockedProviders, SchemaFit};
use crate::config::FILE_NAME;
use crate::db::Files;
use crate::providers::{
    CORE, DefinitionKind, NoSchema, ProviderCatalog, ProviderSchema, UsedProvider,
};
use crate::terraform::model::{Module, ModuleRequirements, callers, reachable_directories};
use crate::version::{Version, VersionConstraint, VersionOperator};
use foldhash::HashMap;
use smol_str::SmolStr;
use std::collections::BTreeSet;
use std::sync::Arc;

/// The providers of a module, by their local names.
pub(crate) struct ModuleProviders<'m> {
    module: &'m Module,
    files: Files<'m>,
    pub(super) catalog: Arc<ProviderCatalog>,
    /// The providers that have been looked up so far.
    resolved: HashMap<String, ResolvedProvider>,
    /// The version that replaces all versions in use of its provider, in a repeated check.
    single_version: Option<&'m SingleVersion>,
    /// The versions whose schemas reject more than the schema for all runs does.
    pub(crate) stricter_single_versions: Vec<SingleVersion>,
}

/// The version of a provider in one of several ways to run a module.
#[derive(Clone)]
pub(crate) struct SingleVersion {
    address: String,
    pub(crate) constraint: VersionConstraint,
    schema: Arc<ProviderSchema>,
}

/// The schema that is selected for a local name.
struct ResolvedProvider {
    schema: Result<Arc<ProviderSchema>, NoSchema>,
    /// The schema of the version in use, if `--provider-version` replaces that version.
    before_upgrade: Option<Arc<ProviderSchema>>,
    /// The version that `--provider-version` names.
    upgrade: Option<Arc<Version>>,
    address: SmolStr,
}

impl<'m> ModuleProviders<'m> {
    pub(crate) fn new(module: &'m Module, files: Files<'m>) -> Self {
        let catalog = ProviderCatalog::for_file(&module.directory.join(FILE_NAME), files);
        Self {
            module,
            files,
            catalog,
            resolved: HashMap::default(),
            single_version: None,
            stricter_single_versions: Vec::new(),
        }
    }

    /// Uses a single version for its provider, in place of all versions in use.
    pub(crate) fn with_single_version(self, single_version: Option<&'m SingleVersion>) -> Self {
        Self { single_version, ..self }
    }

    /// Returns the schema of the provider with a local name.
    pub(crate) fn get(&mut self, name: &str) -> Option<Arc<ProviderSchema>> {
        self.resolve(name).schema.clone().ok()
    }

    /// Returns the schema for the definitions of a kind in the provider with a local name, or why there is none.
    pub(crate) fn schema_fit(
        &mut self,
        name: &str,
        kind: DefinitionKind,
    ) -> Result<SchemaFit, NoSchema> {
        let ResolvedProvider { schema, upgrade, address, .. } = self.resolve(name);
        Ok(SchemaFit {
            provider: schema.clone()?,
            kind,
            upgrade: upgrade.clone(),
            address: address.clone(),
        })
    }

    /// Returns the schema that the provider with a local name has without `--provider-version`.
    pub(super) fn before_upgrade(&mut self, name: &str) -> Option<Arc<ProviderSchema>> {
        self.resolve(name).before_upgrade.clone()
    }

    /// Selects the schema for a local name, or returns the cached result.
    fn resolve(&mut self, name: &str) -> &ResolvedProvider {
        if !self.resolved.contains_key(name) {
            let provider = self.resolve_uncached(name);
            self.resolved.insert(name.to_owned(), provider);
        }
        &self.resolved[name]
    }

    fn resolve_uncached(&mut self, name: &str) -> ResolvedProvider {
        let address = self.module.requirements.address(name);
        let schema = match self.single_version {
            Some(version) if version.address == address => Ok(Arc::clone(&version.schema)),
            _ => self.choose_schema_for_all_runs(name, &address),
        };

        let upgrade = self.catalog.upgrade(&address).map(|upgrade| Arc::clone(&upgrade.version));
        let before_upgrade = if upgrade.is_some() {
            let constraints = || self.find_constraints(name);
            let directory = &self.module.directory;
            self.catalog.choose_without_upgrade(&address, directory, self.files, constraints).ok()
        } else {
            None
        };

        ResolvedProvider { schema, before_upgrade, upgrade, address: address.into() }
    }

    /// Returns a schema that accepts what any version in use does. Records the versions that accept less.
    fn choose_schema_for_all_runs(
        &mut self,
        name: &str,
        address: &str,
    ) -> Result<Arc<ProviderSchema>, NoSchema> {
        // Finding the constraints can search the repository, so it only happens if the catalog asks for them.
        let mut constraints = Vec::new();
        let common_schema = self.choose_schema(address, || {
            constraints = self.find_constraints(name);
            constraints.clone()
        });

        // With a single constraint, the common schema is already as strict as possible.
        if constraints.len() < 2 {
            return common_schema;
        }

        for constraint in constraints {
            let Ok(schema) = self.choose_schema(address, || vec![constraint.clone()]) else {
                continue;
            };

            let mut earlier_schemas = self
                .stricter_single_versions
                .iter()
                .map(|version| &version.schema)
                .chain(&common_schema);
            if !earlier_schemas.any(|earlier| Arc::ptr_eq(earlier, &schema)) {
                let address = address.to_owned();
                self.stricter_single_versions.push(SingleVersion { address, constraint, schema });
            }
        }
        common_schema
    }

    fn choose_schema(
        &self,
        address: &str,
        constraints: impl FnOnce() -> Vec<VersionConstraint>,
    ) -> Result<Arc<ProviderSchema>, NoSchema> {
        self.catalog.choose(address, &self.module.directory, self.files, constraints)
    }

    /// Returns the local names that the module declares or uses.
    pub(crate) fn names(&self) -> BTreeSet<String> {
        let used_names =
            self.module.declarations.iter().filter_map(|declaration| declaration.provider_name());
        let declared_names = self.module.requirements.provider_addresses.keys().cloned();
        used_names.map(str::to_owned).chain(declared_names).collect()
    }

    /// Returns the distinct constraints for a provider in all the ways in which the module is run.
    fn find_constraints(&self, name: &str) -> Vec<VersionConstraint> {
        let address = self.module.requirements.address(name);

        // Each tool can have a constraint of its own, and OpenTofu counts its releases differently.
        if address == CORE && self.module.has_tofu_files() {
            return vec![VersionConstraint::default()];
        }

        let standalone_run = RootRun::standalone(self.module, self.files);
        let mut module_constraints = Vec::new();
        standalone_run.add_versions(&address, &mut module_constraints);

        // Skip the search of the repository if no caller or deployment can change the version.
        if address == CORE || self.is_pinned(&module_constraints, &standalone_run.locks) {
            return module_constraints;
        }

        let Some(run_constraints) = self.constraints_in_runs(name, &address) else {
            // Nothing is known about the version.
            return vec![VersionConstraint::default()];
        };
        let constraints =
            if run_constraints.is_empty() { module_constraints } else { run_constraints };

        let allows_any_version = constraints.iter().all(|constraint| constraint.clauses.is_empty());
        if allows_any_version
            && let Some(guessed_constraints) = self.guess_constraints_from_ancestor(&address)
        {
            return guessed_constraints;
        }
        constraints
    }

    /// Checks whether the module's own `constraints` for a provider select its version, whatever runs the
    /// module. `locks` is the lock file of the module.
    fn is_pinned(&self, constraints: &[VersionConstraint], locks: &LockedProviders) -> bool {
        let is_exact = |constraint: &VersionConstraint| {
            constraint.clauses.iter().any(|clause| clause.operator == VersionOperator::Equal)
        };

        // Callers ignore the lock file of a module, so it only decides if a backend shows that this is a root
        // module.
        let holds_for_callers = locks.providers.is_empty() || self.module.has_backend();
        constraints.iter().all(is_exact) && holds_for_callers && !self.module.is_deployed
    }

    /// Returns the distinct constraints for a provider in the [`RootRuns`] of the module and of its callers,
    /// direct or not. Searches the repository.
    ///
    /// Returns `None` if the module does not declare the local `name`, and a caller passes a different
    /// provider under it, as in `google = google-beta`.
    fn constraints_in_runs(&self, name: &str, address: &str) -> Option<Vec<VersionConstraint>> {
        let Self { module, files, .. } = *self;
        let is_declared = module.requirements.provider_addresses.contains_key(name);

        let mut constraints = Vec::new();
        for root in reachable_directories(&module.directory, |child| callers(child, files)) {
            // The versions of an excluded caller must not cause diagnostics.
            if root != module.directory && files.is_excluded(&root) {
                continue;
            }

            for run in &files.get::<RootRuns>(&root).runs {
                run.add_versions(address, &mut constraints);
            }

            let passes_other_provider = || {
                ModuleRequirements::of(&root, files)
                    .remapped_names
                    .iter()
                    .any(|replaced| replaced == name)
            };
            if !is_declared && root != module.directory && passes_other_provider() {
                return None;
            }
        }
        Some(constraints)
    }

    /// Guesses the constraints of a module that has none from the nearest directory above it with a constraint.
    /// That directory may call the module from code that a program generates.
    ///
    /// A guess must only turn checks off. So the constraint is only used if its version has no schema, or an
    /// outdated schema.
    fn guess_constraints_from_ancestor(&self, address: &str) -> Option<Vec<VersionConstraint>> {
        // A module with a backend is a root module, so nothing calls it.
        if self.module.has_backend() {
            return None;
        }

        let nearest = self.nearest_ancestor_constraint(address)?;
        match self.choose_schema(address, || vec![nearest.clone()]) {
            Err(NoSchema::Version { .. }) => Some(vec![nearest]),
            Ok(schema) if schema.is_outdated() => Some(vec![nearest, VersionConstraint::default()]),
            _ => None,
        }
    }

    /// Returns the constraint for a provider in the nearest directory above the module that has such a constraint.
    fn nearest_ancestor_constraint(&self, address: &str) -> Option<VersionConstraint> {
        for ancestor in self.files.ancestors(&self.module.directory).skip(1) {
            let mut constraint = VersionConstraint::default();
            ModuleRequirements::of(ancestor, self.files).add_clauses_to(address, &mut constraint);
            if !constraint.clauses.is_empty() {
                return Some(constraint);
            }
        }
        None
    }
}

/// Returns the address, the versions and the schema of each provider of a module.
pub(crate) fn provider_usage(module: &Module, files: Files<'_>) -> Vec<UsedProvider> {
    let providers = ModuleProviders::new(module, files);

    let mut used_providers = Vec::new();
    for name in providers.names() {
        let address = module.requirements.address(&name);
        let versions = providers.find_constraints(&name);
        let schema = providers.choose_schema(&address, || versions.clone());

        // A provider whose address is not known is listed under its local name.
        let address = if address.is_empty() { name } else { address };
        used_providers.push(UsedProvider { address, versions, schema });
    }
    used_providers
}
