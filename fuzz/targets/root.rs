//! Fuzz target for the `root` property.
#![no_main]

rf_lint_fuzz::target!("root");
