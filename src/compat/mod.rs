//! The released public items that the engine does not use, as views of the types that it does use.
//!
//! Their shapes cannot change, so they would be in the way of the engine. Nothing imports this module,
//! except to export its items at their public paths.

#![allow(deprecated, reason = "these items are built from each other")]

pub(crate) mod checks;
mod conversions;
pub(crate) mod file_index;
pub(crate) mod lint;
pub(crate) mod linter;
pub(crate) mod module;
mod renamed;
#[cfg(test)]
mod tests;

pub(crate) use lint::{public_check, public_lint};
