//! Reads and evaluates units and stacks.
//!
//! The modules in this directory call each other, because Terragrunt itself is recursive: reading a [`mod@unit`] takes
//! the [`evaluation`] of its includes, evaluation reads other units, and [`stacks`] generate units.

pub(crate) mod deep_merge;
pub(crate) mod dependency_outputs;
pub(crate) mod evaluation;
pub(crate) mod functions;
pub(crate) mod merge_strategy;
pub(crate) mod merged_blocks;
pub(crate) mod missing_paths;
pub(crate) mod objects;
pub(crate) mod placement;
pub(crate) mod possible_names;
pub(crate) mod readers;
pub(crate) mod reads;
pub(crate) mod secrets;
pub(crate) mod settings;
pub(crate) mod stacks;
pub(crate) mod unit;
pub(crate) mod unit_module;
