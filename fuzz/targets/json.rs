//! Fuzz target for the `json` property.
#![no_main]

rf_lint_fuzz::target!(json::assert_json_follows_rfc);
