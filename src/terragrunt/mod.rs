//! Terragrunt: which Terraform module a unit runs, and which files it adds to the module.

mod strings;
mod symbols;
mod unit;

pub(crate) use symbols::occurrences;
pub(crate) use unit::{UNKNOWN_NAME, Unit, Units};
