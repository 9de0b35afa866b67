//! Fuzz target for the `style` property.
#![no_main]

rf_lint_fuzz::target!("style");
