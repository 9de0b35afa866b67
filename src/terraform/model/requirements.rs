//! What a module demands of the versions of Terraform and of providers.

use super::file_definitions::ProviderSource;
use super::{Audience, Module, ModuleFile, Role, VersionText};
use crate::db::{Derived, Files};
use crate::providers::{CORE, address};
use crate::span::Span;
use crate::version::{Constraint, Operator, Version};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

#[derive(Clone, Default, PartialEq, Eq)]
pub(crate) struct Requirements {
    /// The addresses of the required providers by their local names. An unknown address is empty.
    pub(crate) declared: BTreeMap<String, String>,
    pub(crate) demands: Vec<Demand>,
    /// Local names in called modules that get a provider with another name.
    pub(crate) replaced: Vec<String>,
}

/// A constraint for the version of a provider, or with the address [`CORE`] for that of Terraform.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct Demand {
    pub(crate) address: String,
    pub(crate) constraint: Constraint,
    pub(crate) path: PathBuf,
    pub(crate) span: Span,
    pub(crate) audience: Audience,
}

/// The requirements of the module in a directory. Unlike the module, they rarely change.
impl Derived for Requirements {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        Self::clone(&files.get::<Module>(directory).requirements)
    }
}

/// A constraint whose provider is only known by its local name.
struct Written<'a> {
    name: &'a str,
    version: &'a VersionText,
    file: &'a ModuleFile,
}

/// Returns the address of a provider without a `source`.
fn implied(name: &str) -> String {
    if name == "terraform" { CORE.to_owned() } else { address(name) }
}

impl Requirements {
    pub(crate) fn new<'a>(files: impl IntoIterator<Item = &'a ModuleFile>) -> Self {
        let mut files: Vec<_> =
            files.into_iter().filter(|file| file.role.is_configuration()).collect();
        files.sort_by_key(|file| (file.role == Role::Override, !file.is_own()));
        let mut requirements = Self::default();
        let mut of_providers: BTreeMap<&str, Written<'_>> = BTreeMap::new();
        let mut of_terraform = Vec::new();
        let mut in_blocks: Vec<(&str, Written<'_>)> = Vec::new();
        for file in files {
            for provider in &file.required_providers {
                let name = &*provider.name.name;
                let address = match &provider.source {
                    ProviderSource::Implied => implied(name),
                    ProviderSource::Written(source) => address(source),
                    ProviderSource::Unknown => String::new(),
                };
                requirements.declared.insert(name.to_owned(), address);
                match &provider.version {
                    Some(version) => of_providers.insert(name, Written { name, version, file }),
                    None => of_providers.remove(name),
                };
            }
            if file.role == Role::Override && !file.required_versions.is_empty() {
                of_terraform.clear();
            }
            of_terraform.extend(file.required_versions.iter().map(|version| Written {
                name: "terraform",
                version,
                file,
            }));
            for definition in &file.definitions {
                if let Some(call) = definition.call() {
                    requirements.replaced.extend(call.replaced_providers().map(str::to_owned));
                } else if let Some(version) =
                    definition.provider().and_then(|provider| provider.version.as_ref())
                    && let Some(name) = definition.provider_name()
                {
                    let block = &*definition.symbol.address;
                    if file.role == Role::Override {
                        in_blocks.retain(|(earlier, _)| *earlier != block);
                    }
                    in_blocks.push((block, Written { name, version, file }));
                }
            }
        }
        let in_blocks = in_blocks.into_iter().map(|(_, written)| written);
        for written in of_providers.into_values().chain(of_terraform).chain(in_blocks) {
            requirements.add(&written);
        }
        requirements
    }

    fn add(&mut self, Written { name, version, file }: &Written<'_>) {
        let Some(constraint) = version.constraint() else { return };
        self.demands.push(Demand {
            address: self.address(name),
            constraint,
            path: file.path.clone(),
            span: version.span,
            audience: file.audience(),
        });
    }

    /// Returns the address of the provider with a local name.
    pub(crate) fn address(&self, name: &str) -> String {
        self.declared.get(name).cloned().unwrap_or_else(|| implied(name))
    }

    /// Returns the lower bound of the constraints for a provider, if they have one.
    pub(crate) fn oldest(&self, address: &str) -> Option<Version> {
        let mut all = Constraint::default();
        self.constrain(address, &mut all);
        let is_upper_bound = |operator| {
            matches!(operator, Operator::Less | Operator::LessOrEqual | Operator::NotEqual)
        };
        let lower_bounds =
            all.clauses.into_iter().filter(|clause| !is_upper_bound(clause.operator));
        lower_bounds.map(|clause| clause.version).max()
    }

    /// Adds the clauses for a provider that `all` does not have yet.
    pub(crate) fn constrain(&self, address: &str, all: &mut Constraint) {
        let demands = self.demands.iter().filter(|demand| demand.address == address);
        for clause in demands.flat_map(|demand| &demand.constraint.clauses) {
            if !all.clauses.contains(clause) {
                all.clauses.push(clause.clone());
            }
        }
    }
}
