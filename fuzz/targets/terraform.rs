//! Fuzz target for the `terraform` property.
#![no_main]

rf_lint_fuzz::target!("terraform");
