//! Integration tests in a single binary, with one module for each subject.
//!
//! The tests run in parallel, so they must not change the current directory or the environment of
//! this process. Tests that need this start `rf` or this binary as a separate process.
//!
//! Slow tests are marked with `#[ignore]`. `.ci/run` runs them, and the property tests with more
//! cases.

// Helpers.
mod cases;
mod lint_sources;
mod program;
mod skipped_files;
mod snapshot;
mod to_json;
mod tools;
#[cfg(unix)]
mod units;

// Files.
mod adoption;
#[cfg(unix)]
mod atomic_write;
mod baseline;
mod config_extend;
mod config_json_schema;
mod config_lookup;
mod encodings;
#[cfg(unix)]
mod file_discovery;
mod file_selection;
mod file_types;
#[cfg(target_os = "linux")]
mod io_failures;

// Syntax and layout.
mod fmt_canonical;
mod fmt_command;
mod fmt_full;
mod fmt_layout;
mod fmt_order;
mod syntax_errors;
mod syntax_valid;
mod wrapped_values;

// Lints.
mod check_command;
mod custom_lints;
mod follow_on_errors;
mod json_parity;
mod lint_command;
mod lint_fix;
mod lint_fixtures;
mod lint_registry;
mod project;
mod safe_fixes;
mod server;
mod single_mistakes;
mod terraform;

// The Rootform language.
mod graph;
mod migrate;
mod rootform_command;
mod rootform_fixes;
mod rootform_limits;
mod rootform_links;
mod rootform_providers;
mod rootform_targets;
mod source_roots;

// Schemas.
mod schema_attributes;
mod schema_blocks;
mod schema_command;
mod schema_diagnostics;
mod schema_documents;
mod schema_manual;
mod schemas;

// Output.
mod report_files;
mod report_formats;
mod report_logs;
mod report_sarif;
mod report_text;
mod secrets;
mod sensitive_values;
mod unchecked_files;

// Whole program.
mod costly_inputs;
mod dependencies;
mod fuzz;
mod fuzz_corpus;
mod not_checked;
mod other_commands;
mod plain_english;
mod properties;
mod real_tools;
mod reference_data;
mod released;
#[cfg(target_os = "linux")]
mod resource_limits;
#[cfg(unix)]
mod security;
mod source_structure;
