//! What an expression means, in any language.
//!
//! [`eval`] computes exact constants. [`types`] infers all that is known about any value, and [`condition`] finds the
//! parts of a condition that are constant or redundant.

pub(crate) mod condition;
pub(crate) mod eval;
pub(crate) mod types;
