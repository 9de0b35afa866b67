//! Terraform and OpenTofu.
//!
//! The files of a directory are read into one model of their module. The grammar, the types, the
//! providers, all other checks, the lints and the editor read that model.

pub(crate) mod abbreviation;
pub(crate) mod address;
pub(crate) mod analyzer;
mod assignments;
pub(crate) mod backend_settings;
mod checks;
pub(crate) mod copies;
pub(crate) mod deployment;
pub(crate) mod edges;
pub(crate) mod editor;
pub(crate) mod encoded_json;
pub(crate) mod environments;
pub(crate) mod evaluation;
pub(crate) mod example_calls;
pub(crate) mod feature_uses;
pub(crate) mod grammar;
pub(crate) mod guards;
pub(crate) mod identifiers;
pub(crate) mod ignore_changes;
pub(crate) mod model;
pub(crate) mod needed_paths;
pub(crate) mod nested_blocks;
pub(crate) mod origins;
pub(crate) mod pass;
pub(crate) mod policies;
pub(crate) mod provider_functions;
pub(crate) mod providers;
pub(crate) mod provisioners;
pub(crate) mod purpose;
pub(crate) mod reporter;
pub(crate) mod scripts;
mod test_run;
pub(crate) mod tool;
pub(crate) mod typing;
pub(crate) mod upgrade;
pub(crate) mod variable_setters;
