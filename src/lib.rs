//! The engine of `rf`, a formatter and linter for Rootform sources and any HCL.
//!
//! [`source`] reads files, and [`syntax`] turns them into tokens, outlines and syntax errors.
//! [`fmt`] formats them. [`schema`] checks bodies against schemas, and [`rootform`] implements the
//! Rootform language, and [`terraform`] the modules of Terraform. [`lint`] runs the [`lints`], and
//! [`report`] prints their diagnostics. [`config`] reads the configuration, [`cli`] implements the
//! commands, and [`server`] is the language server for editors. All of them share the types in
//! [`diagnostic`], [`edit`] and [`span`].

// Lets code that is shared with integration tests refer to the crate by its name.
#[cfg(test)]
extern crate self as rf_lint;

#[cfg(test)]
#[path = "../tests/it/cases.rs"]
mod cases;

#[cfg(doctest)]
#[doc = include_str!("../docs/library.md")]
mod manual {}

mod analysis;
mod bake;
mod baseline;
pub mod cli;
mod compat;
pub mod config;
mod db;
pub mod diagnostic;
pub mod edit;
pub mod eval;
pub mod fmt;
pub mod languages;
pub mod lint;
#[path = "../lints/mod.rs"]
pub mod lints;
mod nomad;
mod omission;
mod packer;
mod path;
pub mod project;
mod providers;
pub mod report;
pub mod rootform;
pub mod schema;
pub mod server;
pub mod source;
pub mod span;
pub mod suggest;
pub mod symbol;
pub mod syntax;
mod table_checker;
pub mod terraform;
mod terragrunt;
pub mod text;
mod types;
mod version;

use lints::messages;
