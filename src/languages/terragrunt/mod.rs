//! Terragrunt: which Terraform module a unit runs, which files it reads and adds to the module, and the
//! checks of its configurations.
//!
//! A configuration is a file that Terragrunt evaluates. A unit is a directory with a `terragrunt.hcl`,
//! which is called its unit file. A unit file can include other configurations, such as a shared `root.hcl`.
//! A stack is a `terragrunt.stack.hcl`, whose blocks copy units and other stacks to new directories.

mod analyzer;
mod arguments;
mod checks;

pub(crate) mod edges;
mod editor;
mod input_keys;
mod known_inputs;
pub(crate) mod model;
mod module_rename;
mod orchestrator;
mod planning;
mod rename;
mod symbols;
mod unit_values;

pub(crate) use analyzer::Terragrunt;
pub(crate) use checks::{STACK, TERRAGRUNT, files_with_failures_of, tool_of};
pub(crate) use model::readers::ConfigReaders;
use model::stacks::StackIndex;
use model::unit::{TerragruntUnit, UnitIndex};

/// The name of a unit file in native syntax.
pub(crate) const UNIT_FILE: &str = "terragrunt.hcl";

/// The file that lists the units and the nested stacks of a stack.
const STACK_FILE: &str = "terragrunt.stack.hcl";

/// The file in which a stack gives a generated unit its `values`.
const VALUES_FILE: &str = "terragrunt.values.hcl";
