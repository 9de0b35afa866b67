//! Fuzz target for the `constant` property.
#![no_main]

rf_lint_fuzz::target!("constant");
