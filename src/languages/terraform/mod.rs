//! Terraform and OpenTofu.
//!
//! The files of a directory are read into one model of their module. The grammar, the types, the
//! providers, all other checks, the lints and the editor read that model.

pub(crate) mod analyzer;
mod checks;
pub(crate) mod constructs;
pub(crate) mod deployment;
pub(crate) mod edges;
pub(crate) mod editor;
pub(crate) mod environments;
pub(crate) mod evaluation;
pub(crate) mod example_calls;
pub(crate) mod feature_uses;
pub(crate) mod grammar;
pub(crate) mod guards;
pub(crate) mod model;
pub(crate) mod origins;
pub(crate) mod overview;
pub(crate) mod pass;
pub(crate) mod providers;
pub(crate) mod purpose;
pub(crate) mod scripts;
pub(crate) mod tool;
pub(crate) mod typing;
pub(crate) mod upgrade;
