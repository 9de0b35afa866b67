//! The providers of a module, and the checks of its blocks against their schemas.
//!
//! [`SchemaBinder`] checks the structure of the blocks, and records the definition of each resource and
//! argument. Their values and the references to them are checked when types are inferred.
//!
//! The schema of a release comes from one of two sources. An *export* is the output of `terraform providers
//! schema -json`. *CDK bindings* are generated from the provider, and lack some of its names and flags.

mod binder;
mod bodies;
mod bound_members;
mod configuration_use;
mod constraints;
mod deprecations;
mod faults;
mod functions;
mod lock_file;
mod paths;
mod root_version;
mod runs;
pub(crate) mod save;
mod schema_fit;
mod secret_arguments;
mod secret_definitions;
mod suggestions;
mod unknown_names;
mod usage;
mod versions;

pub(super) use binder::SchemaBinder;
pub(crate) use bodies::meta_arguments;
pub(crate) use bound_members::BoundMember;
pub(super) use bound_members::SchemaBindings;
pub(crate) use configuration_use::{ConfigurationUse, find_configuration_use};
pub(super) use functions::check_provider_call;
pub(crate) use lock_file::{LockedProviders, ProviderLock};
pub(crate) use paths::{PathEnd, PathOutcome, PathStart};
pub(crate) use root_version::RootVersion;
pub(crate) use runs::RootRun;
pub(crate) use schema_fit::SchemaFit;
pub(crate) use secret_arguments::{SecretArgument, SecretParts, find_secret_arguments};
pub(crate) use usage::is_provider_used;
pub(crate) use versions::provider_usage;
pub(super) use versions::{ModuleProviders, SingleVersion};

/// The name under which a schema stores the definition of the `provider` block, which has no type.
pub(super) const PROVIDER_BLOCK: &str = "";
