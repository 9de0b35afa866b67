//! Fuzz target for the `canonical` property.
#![no_main]

rf_lint_fuzz::target!("canonical");
