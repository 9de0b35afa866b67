//! Fuzz target for the `config` property.
#![no_main]

rf_lint_fuzz::target!("config");
