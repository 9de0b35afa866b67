//! The providers of a module, and the checks of its blocks against their schemas.
//!
//! [`SchemaBinder`] checks the structure of the blocks, and records the definition of each resource and
//! argument. Their values and the references to them are checked when types are inferred.

mod bindings;
mod bodies;
mod deprecations;
mod faults;
mod functions;
mod lock_file;
mod matches;
mod paths;
mod runs;
pub(crate) mod save;
mod schema_fit;
mod secret_arguments;
mod usage;
mod versions;

pub(super) use bindings::SchemaBinder;
pub(crate) use bodies::meta_arguments;
pub(super) use functions::check_call;
pub(crate) use lock_file::{LOCK_FILE, LockedProviders, ProviderLock};
pub(crate) use matches::BoundMember;
pub(super) use matches::SchemaBindings;
pub(crate) use runs::RootVersion;
pub(crate) use schema_fit::SchemaFit;
pub(crate) use secret_arguments::{SecretArgument, SecretParts, secret_arguments};
pub(super) use usage::is_used;
pub(crate) use versions::provider_usage;
pub(super) use versions::{ModuleProviders, SingleVersion};
