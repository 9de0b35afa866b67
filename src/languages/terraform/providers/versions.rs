//! The versions of providers that a module is run with.
//!
//! Terraform selects one version for a root module and everything that it calls. A module therefore
//! has a version for each root module and Terragrunt unit that reaches it. Each of these is a *run* of the module.
//!
//! The module is first checked against a schema that accepts whatever any run accepts. If some runs have a
//! stricter schema, the module is checked again for each [`SingleVersion`].

use super::{RootRun, SchemaFit};
use crate::config::FILE_NAME;
use crate::db::Files;
use crate::languages::terraform::model::Module;
use crate::providers::{DefinitionKind, NoSchema, ProviderCatalog, ProviderSchema, UsedProvider};
use crate::version::{Version, VersionConstraint};
use foldhash::HashMap;
use smol_str::SmolStr;
use std::collections::BTreeSet;
use std::sync::Arc;

/// The providers of a module, by their local names.
pub(crate) struct ModuleProviders<'m> {
    pub(super) module: &'m Module,
    pub(super) files: Files<'m>,
    pub(super) catalog: Arc<ProviderCatalog>,
    /// The providers that have been looked up so far.
    resolved: HashMap<String, ResolvedProvider>,
    /// The version that replaces all versions in use of its provider, in a repeated check.
    single_version: Option<&'m SingleVersion>,
    /// The run that replaces all runs of the module, for code that only this run has.
    pub(super) only_run: Option<&'m RootRun>,
    /// The versions whose schemas reject more than the schema for all runs does. The first lookup of a provider
    /// adds its versions, so the list is only complete once the module is checked.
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
    /// See [`SchemaFit::constraints`].
    constraints: Arc<[VersionConstraint]>,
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
            only_run: None,
            stricter_single_versions: Vec::new(),
        }
    }

    /// Uses a single version for its provider, in place of all versions in use.
    pub(crate) fn with_single_version(self, version: &'m SingleVersion) -> Self {
        Self { single_version: Some(version), ..self }
    }

    /// Uses the versions of one run, in place of the versions of all runs.
    pub(crate) fn with_only_run(self, run: &'m RootRun) -> Self {
        Self { only_run: Some(run), ..self }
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
        let ResolvedProvider { schema, upgrade, address, constraints, .. } = self.resolve(name);
        Ok(SchemaFit {
            provider: schema.clone()?,
            kind,
            upgrade: upgrade.clone(),
            address: address.clone(),
            constraints: Arc::clone(constraints),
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
        let (schema, constraints) = match self.single_version {
            Some(version) if version.address == address => {
                (Ok(Arc::clone(&version.schema)), vec![version.constraint.clone()])
            }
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

        ResolvedProvider {
            schema,
            before_upgrade,
            upgrade,
            address: address.into(),
            constraints: constraints.into(),
        }
    }

    /// Returns a schema that accepts what any version in use does. Records the versions that accept less.
    fn choose_schema_for_all_runs(
        &mut self,
        name: &str,
        address: &str,
    ) -> (Result<Arc<ProviderSchema>, NoSchema>, Vec<VersionConstraint>) {
        // Finding the constraints can search the repository, so it only happens if the catalog asks for them.
        let mut constraints = Vec::new();
        let common_schema = self.choose_schema(address, || {
            constraints = self.find_constraints(name);
            constraints.clone()
        });

        if self.has_unknown_version(address, &constraints) {
            return (Err(NoSchema::ComputedVersion), constraints);
        }

        // With a single constraint, the common schema is already as strict as possible.
        if constraints.len() > 1 {
            self.record_stricter_versions(
                address,
                constraints.clone(),
                common_schema.as_ref().ok(),
            );
        }

        let with_deprecations = |schema: Arc<ProviderSchema>| {
            if schema.spans_majors() && self.catalog.upgrade(address).is_none() {
                schema
                    .with_selected_deprecations(|release| self.selects(name, release, &constraints))
            } else {
                schema
            }
        };
        (common_schema.map(with_deprecations), constraints)
    }

    /// Records a [`SingleVersion`] for each constraint whose schema is neither the common schema nor recorded yet.
    fn record_stricter_versions(
        &mut self,
        address: &str,
        constraints: Vec<VersionConstraint>,
        common_schema: Option<&Arc<ProviderSchema>>,
    ) {
        for constraint in constraints {
            // A version without a schema cannot reject anything.
            let Ok(schema) = self.choose_schema(address, || vec![constraint.clone()]) else {
                continue;
            };

            let recorded_schemas =
                self.stricter_single_versions.iter().map(|version| &version.schema);
            let is_covered =
                recorded_schemas.chain(common_schema).any(|earlier| Arc::ptr_eq(earlier, &schema));
            if !is_covered {
                let address = address.to_owned();
                self.stricter_single_versions.push(SingleVersion { address, constraint, schema });
            }
        }
    }

    /// Returns the schema for a provider that is run with each of the `constraints`.
    pub(super) fn choose_schema(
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
}

/// Returns the address, the versions and the schema of each provider of a module.
pub(crate) fn provider_usage(module: &Module, files: Files<'_>) -> Vec<UsedProvider> {
    let providers = ModuleProviders::new(module, files);

    let mut used_providers = Vec::new();
    for name in providers.names() {
        let address = module.requirements.address(&name);
        let versions = providers.find_constraints(&name);
        let schema = providers.choose_schema(&address, || versions.clone());

        let address = module.requirements.shown_name(&name);
        used_providers.push(UsedProvider { address, versions, schema });
    }
    used_providers
}
