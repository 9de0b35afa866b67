//! Fuzz target for the `tree` property.
#![no_main]

rf_lint_fuzz::target!(tree::assert_trees_fit_text);
