//! Reads and evaluates units and stacks.
//!
//! The modules in this directory call each other, because Terragrunt itself is recursive: reading a [`mod@unit`] takes
//! the [`evaluation`] of its includes, evaluation reads other units, and [`stacks`] generate units.
//!
//! The signatures of functions are in [`functions`], and their known results in `evaluation/functions.rs`.

pub(super) mod deep_merge;
pub(super) mod dependency_outputs;
pub(super) mod evaluation;
pub(super) mod experiments;
pub(super) mod functions;
pub(super) mod merge_strategy;
pub(super) mod merged_blocks;
pub(super) mod missing_paths;
pub(super) mod objects;
pub(super) mod placement;
pub(super) mod possible_names;
pub(super) mod readers;
pub(super) mod reads;
pub(super) mod secrets;
pub(super) mod settings;
pub(super) mod stacks;
pub(super) mod unit;
pub(super) mod unit_module;
