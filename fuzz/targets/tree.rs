//! Fuzz target for the `tree` property.
#![no_main]

rf_lint_fuzz::target!("tree");
