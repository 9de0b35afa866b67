//! Reads single constructs of the language, such as an address or a provisioner, for the checks that share them.

pub(crate) mod abbreviation;
pub(crate) mod address;
pub(crate) mod identifiers;
pub(crate) mod ignore_changes;
pub(crate) mod needed_paths;
pub(crate) mod nested_blocks;
pub(crate) mod provider_functions;
pub(crate) mod provisioners;
