//! Checks arguments against provider schemas and the rules learned from providers.

pub(crate) mod body_rules;
mod primitive_rules;
mod provider_body;
pub(super) mod provider_schemas;
mod size_limit;
pub(super) mod unknown_arguments;
pub(super) mod value_rules;

pub(crate) use size_limit::{SizeLimit, USER_DATA};
