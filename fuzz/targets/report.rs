//! Fuzz target for the `report` property.
#![no_main]

rf_lint_fuzz::target!("report");
