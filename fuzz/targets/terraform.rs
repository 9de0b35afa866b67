//! Fuzz target for the `terraform` property.
#![no_main]

rf_lint_fuzz::target!(terraform::assert_modules_are_checked);
