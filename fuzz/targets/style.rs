//! Fuzz target for the `style` property.
#![no_main]

rf_lint_fuzz::target!(style::assert_full_style_is_stable);
