//! Fuzz target for the `canonical` property.
#![no_main]

rf_lint_fuzz::target!(canonical::assert_canonical_form_is_stable);
