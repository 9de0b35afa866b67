//! The version constraints of a module, for Terraform and for its providers.
//!
//! A module refers to a provider by a local name, such as `aws`. Constraints from different modules can only be
//! compared by the address of the provider, which comes from its `source`.
//!
//! ```hcl
//! required_providers {
//!   aws = { source = "hashicorp/aws", version = "~> 5.0" }
//! }
//! ```

use super::file_definitions::ProviderSource;
use super::{
    ConstantScope, FileAudience, Module, ModuleFile, ModuleSources, VersionText, WrittenDefinition,
};
use crate::db::{Derived, Files};
use crate::id::{FileId, Id};
use crate::providers::{CORE, address};
use crate::source::file_types::Role;
use crate::span::Span;
use crate::version::{Version, VersionConstraint, VersionOperator};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The providers and versions that a module requires, with override files applied.
#[derive(Clone, Default, PartialEq, Eq)]
pub(crate) struct ModuleRequirements {
    /// The addresses of the required providers by their local names. `None` if the `source` is not known.
    pub(crate) provider_addresses: BTreeMap<String, Option<String>>,
    /// The version constraints that are known and valid.
    pub(crate) demands: Vec<VersionDemand>,
    /// Whether another constraint is computed or invalid, or may be in a file with a syntax error.
    pub(crate) has_unknown_constraint: bool,
    /// The addresses of the providers whose constraints are computed from something unknown.
    pub(crate) with_unknown_version: Vec<String>,
    /// The addresses of the providers whose constraints may come from a default, which a caller can override.
    pub(crate) with_default_version: Vec<String>,
    /// The constraints in `compatible_with`, which only OpenTofu 1.12 and later read.
    pub(crate) compatible_with: VersionConstraint,
    /// The local names in called modules to which a call passes a provider with a different name, such as
    /// `google` in `providers = { google = google-beta }`.
    pub(crate) remapped_names: Vec<String>,
}

/// The key of providers whose `source` is not known. No schema and no lock has it.
const UNKNOWN_ADDRESS: &str = "";

/// A version constraint for a provider, or for Terraform itself if the address is [`CORE`].
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct VersionDemand {
    pub(crate) address: String,
    pub(crate) constraint: VersionConstraint,
    /// The file that contains the constraint.
    pub(crate) path: PathBuf,
    pub(crate) span: Span,
    pub(crate) audience: FileAudience,
}

impl VersionDemand {
    pub(crate) fn is_for_known_provider(&self) -> bool {
        self.address != UNKNOWN_ADDRESS
    }

    /// Checks for a `required_version` in a `*.tf` file, which OpenTofu ignores since 1.12.
    pub(crate) fn is_only_for_terraform(&self) -> bool {
        let name = self.path.file_name().unwrap_or_default().to_string_lossy();
        let extension = name.trim_end_matches(".json").rsplit('.').next();
        self.address == CORE && extension != Some("tofu")
    }

    /// Checks whether it is compared with other constraints. The grammar reports one that contradicts itself.
    pub(crate) fn can_conflict(&self) -> bool {
        self.is_for_known_provider() && !self.constraint.is_contradictory()
    }

    /// Checks whether two constraints are for the same provider, and no version satisfies both.
    pub(crate) fn excludes(&self, other: &Self) -> bool {
        if self.address != other.address || self.constraint == other.constraint {
            return false;
        }

        let mut clauses = [&self.constraint.clauses[..], &other.constraint.clauses].concat();
        // `is_contradictory` gives up on `~> 5`, because tools disagree about its meaning. For a provider, it
        // certainly means `~> 5.0`.
        if self.address != CORE {
            for clause in &mut clauses {
                if clause.operator == VersionOperator::Pessimistic {
                    clause.precision = clause.precision.max(2);
                }
            }
        }
        VersionConstraint { clauses }.is_contradictory()
    }
}

/// The requirements of the module in a directory. They are cached separately, because they change less
/// often than the module.
#[derive(PartialEq)]
struct CachedRequirements {
    requirements: Arc<ModuleRequirements>,
}

impl Derived for CachedRequirements {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        Self { requirements: Arc::clone(&files.get::<Module>(directory).requirements) }
    }
}

/// A constraint whose provider is only known by its local name.
struct LocalConstraint<'a> {
    name: &'a str,
    version: &'a VersionText,
    file: &'a ModuleFile,
}

/// The constraints in the files that were read so far. Override files replace earlier constraints.
#[derive(Default)]
struct ConstraintCollector<'a> {
    /// The constraints in `required_providers`, by local name.
    required_providers: BTreeMap<&'a str, LocalConstraint<'a>>,
    required_versions: Vec<LocalConstraint<'a>>,
    provider_blocks: Vec<ProviderBlockConstraint<'a>>,
}

/// The `version` in a `provider` block.
struct ProviderBlockConstraint<'a> {
    /// The address of the block, such as `provider.aws.west`.
    block_address: &'a str,
    constraint: LocalConstraint<'a>,
}

impl<'a> ConstraintCollector<'a> {
    fn add_file(&mut self, file: &'a ModuleFile) {
        for provider in &file.required_providers {
            let name = &*provider.name.name;
            if let Some(written) = &provider.version {
                let mut computed = file.computed_versions.iter();
                let version = computed.find(|it| it.span == written.span).unwrap_or(written);
                self.required_providers.insert(name, LocalConstraint { name, version, file });
            } else {
                // A later entry replaces the whole earlier entry, including its version.
                self.required_providers.remove(name);
            }
        }

        if file.role == Role::Override && !file.required_versions.is_empty() {
            self.required_versions.clear();
        }
        for version in &file.required_versions {
            self.required_versions.push(LocalConstraint { name: "terraform", version, file });
        }

        for definition in &file.definitions {
            self.add_provider_block(definition, file);
        }
    }

    /// Adds the `version` of a definition, if it is a `provider` block that has one.
    fn add_provider_block(&mut self, definition: &'a WrittenDefinition, file: &'a ModuleFile) {
        let Some(provider) = definition.provider() else { return };
        let Some(version) = &provider.version else { return };
        let Some(name) = definition.provider_name() else { return };

        let block_address = &*definition.symbol.address;
        if file.role == Role::Override {
            self.provider_blocks.retain(|earlier| earlier.block_address != block_address);
        }
        self.provider_blocks.push(ProviderBlockConstraint {
            block_address,
            constraint: LocalConstraint { name, version, file },
        });
    }

    fn iter(&self) -> impl Iterator<Item = &LocalConstraint<'a>> {
        let block_constraints = self.provider_blocks.iter().map(|block| &block.constraint);
        self.required_providers.values().chain(&self.required_versions).chain(block_constraints)
    }
}

impl Module {
    /// Evaluates the versions like `version = local.aws_release`, which Terraform 1.17 accepts in `required_providers`.
    pub(super) fn compute_versions(&mut self, files: Files<'_>) {
        if self.requirements.with_unknown_version.is_empty() {
            return;
        }

        let sources = ModuleSources::new(self, files);
        let mut scope = ConstantScope::for_init(&sources, files);
        let mut compute = |file, written: &VersionText| {
            let entry = scope.value_of(sources.attribute_at(file, written.span)?);
            let text = entry.field("version")?.as_str()?;
            Some(VersionText { text: Some(text.into()), span: written.span })
        };

        let by_file: Vec<Box<[VersionText]>> = FileId::enumerate(&self.files)
            .map(|(id, file)| {
                let versions = file.required_providers.iter().filter_map(|it| it.version.as_ref());
                versions.filter(|it| it.text.is_none()).filter_map(|it| compute(id, it)).collect()
            })
            .collect();
        let with_default_version = if scope.has_used_default {
            self.requirements.with_unknown_version.clone()
        } else {
            Vec::new()
        };
        drop(sources);

        for (file, versions) in self.files.iter_mut().zip(by_file) {
            file.computed_versions = versions;
        }
        let requirements = ModuleRequirements::new(&self.files);
        self.requirements = Arc::new(ModuleRequirements { with_default_version, ..requirements });
    }
}

/// Returns the address of a provider without a `source`.
fn implied_address(name: &str) -> String {
    if name == "terraform" { CORE.to_owned() } else { address(name) }
}

impl ModuleRequirements {
    pub(crate) fn of(directory: &Path, files: Files<'_>) -> Arc<Self> {
        Arc::clone(&files.get::<CachedRequirements>(directory).requirements)
    }

    pub(crate) fn new<'a>(files: impl IntoIterator<Item = &'a ModuleFile>) -> Self {
        let mut files: Vec<_> =
            files.into_iter().filter(|file| file.role.is_configuration()).collect();
        // A later file replaces the entries of earlier files, so override files come last.
        files.sort_by_key(|file| (file.role == Role::Override, !file.is_own()));

        let mut requirements = Self::default();
        let mut constraints = ConstraintCollector::default();
        for file in files {
            requirements.add_provider_names(file);
            requirements.has_unknown_constraint |= file.is_broken();
            constraints.add_file(file);

            for constraint in file.opentofu_versions.iter().filter_map(VersionText::constraint) {
                requirements.compatible_with.clauses.extend(constraint.clauses);
            }
        }

        // The address for a local name is only known after all files are read.
        for constraint in constraints.iter() {
            requirements.add_demand(constraint);
        }
        let computed =
            constraints.required_providers.values().filter(|it| it.version.text.is_none());
        requirements.with_unknown_version =
            computed.map(|it| requirements.address(it.name)).collect();
        requirements
    }

    /// Adds the local names in a file to [`Self::provider_addresses`] and [`Self::remapped_names`].
    fn add_provider_names(&mut self, file: &ModuleFile) {
        for provider in &file.required_providers {
            let name = &*provider.name.name;
            let address = match &provider.source {
                ProviderSource::Implied => Some(implied_address(name)),
                ProviderSource::Explicit(source) => Some(address(source)),
                ProviderSource::Unknown => None,
            };
            self.provider_addresses.insert(name.to_owned(), address);
        }

        for call in file.definitions.iter().filter_map(|definition| definition.call()) {
            self.remapped_names.extend(call.replaced_providers().map(str::to_owned));
        }
    }

    fn add_demand(&mut self, LocalConstraint { name, version, file }: &LocalConstraint<'_>) {
        let Some(constraint) = version.constraint() else {
            self.has_unknown_constraint = true;
            return;
        };
        self.demands.push(VersionDemand {
            address: self.address(name),
            constraint,
            path: file.path.clone(),
            span: version.span,
            audience: file.audience(),
        });
    }

    /// Returns the address of the provider with a local name, or `None` if its `source` is not known.
    pub(crate) fn known_address(&self, name: &str) -> Option<String> {
        self.provider_addresses.get(name).cloned().unwrap_or_else(|| Some(implied_address(name)))
    }

    /// Like [`Self::known_address`], as a key for schemas, locks and constraints.
    pub(crate) fn address(&self, name: &str) -> String {
        self.known_address(name).unwrap_or_else(|| UNKNOWN_ADDRESS.to_owned())
    }

    /// Returns how messages name a provider: by its address, or else by its local name.
    pub(crate) fn shown_name(&self, name: &str) -> String {
        self.known_address(name).unwrap_or_else(|| name.to_owned())
    }

    /// Returns the constraint on the version of Terraform itself.
    pub(crate) fn required_version(&self) -> VersionConstraint {
        let mut versions = VersionConstraint::default();
        self.add_clauses_to(CORE, &mut versions);
        versions
    }

    /// Like [`Self::required_version`], as OpenTofu 1.12 and later read it.
    pub(crate) fn required_opentofu_version(&self) -> VersionConstraint {
        let mut versions = self.compatible_with.clone();
        for demand in self
            .demands
            .iter()
            .filter(|demand| demand.address == CORE && !demand.is_only_for_terraform())
        {
            versions.clauses.extend_from_slice(&demand.constraint.clauses);
        }
        versions
    }

    /// Returns the lower bound of the constraints for a provider, if they have one.
    pub(crate) fn oldest_allowed_version(&self, address: &str) -> Option<Version> {
        let mut versions = VersionConstraint::default();
        self.add_clauses_to(address, &mut versions);
        versions.lower_bound().cloned()
    }

    /// Adds the clauses of the constraints for a provider to `versions`, without duplicates.
    pub(crate) fn add_clauses_to(&self, address: &str, versions: &mut VersionConstraint) {
        let demands = self.demands.iter().filter(|demand| demand.address == address);
        for clause in demands.flat_map(|demand| &demand.constraint.clauses) {
            if !versions.clauses.contains(clause) {
                versions.clauses.push(clause.clone());
            }
        }
    }
}
