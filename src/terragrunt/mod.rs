//! Terragrunt: which Terraform module a unit runs, which files it reads, and which it adds to the module.

pub(crate) mod analyzer;
pub(crate) mod checks;
pub(crate) mod readers;
mod stacks;
pub(crate) mod strings;
mod symbols;
mod unit;

pub(crate) use readers::{Readers, Reads};
pub(crate) use stacks::{STACK_FILE, Stacks};
pub(crate) use symbols::{inputs, occurrences};
pub(crate) use unit::{Generated, UNKNOWN_NAME, Unit, Units};
