//! Integration tests in a single binary, with one directory for each subject.
//!
//! The tests run in parallel, so they must not change the current directory or the environment of
//! this process. Tests that need this start `rf` or this binary as a separate process.
//!
//! Tests that are slow, or need another program or root, are marked with `#[ignore]`. `.ci/run --all`
//! runs them, and the property tests with more cases.

#![expect(clippy::too_many_lines, reason = "tables of inputs are written as they stand in a file")]

mod commands;
mod config;
mod files;
mod fmt;
mod helpers;
mod lint;
mod properties;
mod real_tools;
mod released;
mod report;
mod repository;
mod rootform;
mod schema;
mod security;
mod server;
mod terraform;
mod tools;
