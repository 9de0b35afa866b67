//! Fuzz target for the `schema` property.
#![no_main]

rf_lint_fuzz::target!("schema");
