//! Fuzz target for the `fix` property.
#![no_main]

rf_lint_fuzz::target!("fix");
