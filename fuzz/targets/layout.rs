//! Fuzz target for the `layout` property.
#![no_main]

rf_lint_fuzz::target!("layout");
