//! Runs custom lints against the values of each scenario.

pub(super) mod checks;
pub(super) mod decisions;
pub(crate) mod default_tags;
