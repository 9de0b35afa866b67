//! Fuzz target for the `syntax` property.
#![no_main]

rf_lint_fuzz::target!("syntax");
