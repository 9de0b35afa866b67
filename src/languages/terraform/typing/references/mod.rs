//! Resolves references and explains the ones that don't resolve. Start at `resolution`.

mod bare_names;
pub(crate) mod block_references;
mod built_in_names;
mod instance_keys;
pub(super) mod instance_types;
mod loop_helps;
pub(super) mod named_attributes;
pub(super) mod resolution;
