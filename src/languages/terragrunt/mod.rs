//! Terragrunt: which Terraform module a unit runs, which files it reads and adds to the module, and the
//! checks of its configurations.
//!
//! A configuration is a file that Terragrunt evaluates. A unit is a directory with a `terragrunt.hcl`,
//! which is called its unit file. A unit file can include other configurations, such as a shared `root.hcl`.
//! A stack is a `terragrunt.stack.hcl`, whose blocks copy units and other stacks to new directories.
//!
//! # Layers
//!
//! From bottom to top. Of its siblings, a module may only import those listed before it. `docs/dev/architecture.md` says
//! what it may import from the rest of the crate, and a test enforces both.
//!
//! | Layer | Job |
//! | --- | --- |
//! | `mod.rs` | Names Terragrunt's files |
//! | `model` | Reads and evaluates units and stacks, and knows Terragrunt's functions |
//! | `arguments` | Finds the variables and variable files that a unit passes besides its `inputs` |
//! | `input_keys` | Finds the keys of `inputs` without evaluating them |
//! | `known_inputs` | Finds the values of `inputs`, merged with those of included files |
//! | `planning` | Decides whether a unit or a stack is planned in its own directory |
//! | `symbols` | Finds the references to a module's variables and outputs |
//! | `unit_values` | Collects the values with which a unit's module is evaluated |
//! | `checks` | Reports the mistakes in configurations and stacks, and has their grammar |
//! | `edges` | Lists what a configuration's check reads, for `rf lint --affected`, and what its plan may read, for `rf environments --affected` |
//! | `rename` | Refuses to rename a local value or a label if a use may be missed |
//! | `module_rename` | Does the same for a variable or an output of a module |
//! | `analyzer` | Is the engine's entry point |
//! | `editor` | Is the language server's entry point |
//! | `orchestrator` | Is the entry point for the Terraform code, which asks about the units that run a module |

mod analyzer;
mod arguments;
mod checks;

pub(crate) mod edges;
mod editor;
mod input_keys;
mod known_inputs;
mod model;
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

/// The file that lists the units and the nested stacks of a stack.
const STACK_FILE: &str = "terragrunt.stack.hcl";

/// The file in which a stack gives a generated unit its `values`.
pub(crate) const VALUES_FILE: &str = "terragrunt.values.hcl";
