//! Fuzz target for the `lint` property.
#![no_main]

rf_lint_fuzz::target!("lint");
