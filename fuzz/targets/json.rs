//! Fuzz target for the `json` property.
#![no_main]

rf_lint_fuzz::target!("json");
