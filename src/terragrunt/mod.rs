//! Terragrunt: which Terraform module a unit runs, which files it reads and adds to the module, and the
//! checks of its configurations.
//!
//! A configuration is a file that Terragrunt evaluates. A unit is a directory with a `terragrunt.hcl`,
//! which is its own configuration. It can include others, such as a shared `root.hcl`.

mod analyzer;
mod checks;
mod components;
pub(crate) mod edges;
mod editor;
mod evaluation;
mod known_inputs;
mod module_rename;
mod orchestrator;
mod readers;
mod rename;
mod secrets;
mod settings;
mod stacks;
mod symbols;
mod unit;

pub(crate) use analyzer::Terragrunt;
pub(crate) use checks::{STACK, TERRAGRUNT, tool_of};
pub(crate) use readers::Readers;
use stacks::{STACK_FILE, Stacks};
use unit::{Unit, Units};

/// The file in which a stack gives a generated unit its `values`.
const VALUES_FILE: &str = "terragrunt.values.hcl";
