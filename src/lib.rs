//! The engine of `rf`, a formatter and linter for Terraform, Rootform and any other HCL.
//!
//! A program that checks, fixes or formats files needs only these modules:
//!
//! - [`project`] does all of that for files on the disk or in memory, and [`fmt`] formats one text.
//! - [`diagnostic`], [`edit`] and [`span`] are the results, and [`report`] prints them.
//! - [`config`], [`lint`] and [`languages`] have the settings, the levels and the types of files.
//!
//! The other public modules are parts of the engine. Their items keep working, but new abilities only
//! appear in [`project`].
//!
#![doc = include_str!("../docs/library.md")]
#![cfg_attr(not(target_family = "wasm"), forbid(unsafe_code))]
// Much of the engine is only used by the command line and the server.
#![cfg_attr(target_family = "wasm", allow(dead_code, unused_imports))]
// Types are smaller with 32 bits, which changes what these lints say.
#![cfg_attr(
    target_family = "wasm",
    allow(clippy::unnecessary_box_returns, unfulfilled_lint_expectations)
)]

#[cfg(test)]
#[path = "../tests/it/helpers/properties.rs"]
mod properties;

#[cfg(not(target_family = "wasm"))]
pub mod cli;
mod compat;
pub mod config;
mod db;
pub mod diagnostic;
pub mod fmt;
mod id;
pub mod languages;
pub mod lint;
#[path = "../lints/mod.rs"]
pub mod lints;
#[cfg(target_family = "wasm")]
mod playground;
pub mod project;
mod providers;
mod quoting;
pub mod report;
pub mod schema;
mod semantic;
#[cfg(not(target_family = "wasm"))]
pub mod server;
mod sort;
pub mod source;
pub mod span;
pub mod suggest;
pub mod syntax;
#[cfg(any(test, fuzzing))]
mod tests;
pub mod text;
mod version;

// The released paths of items that are defined elsewhere.

pub use semantic::eval;

/// Changes to a text: an [`Edit`](edit::Edit) replaces a range of bytes, and a [`Fix`](edit::Fix) has several edits.
pub mod edit {
    pub use crate::diagnostic::edit::{Edit, Fix, Safety, apply};
}

/// Rootform language: schema, expressions, types and cross-file checks.
pub mod rootform {
    pub use crate::languages::rootform::{
        bodies, builtins, condition, condition_syntax, expression, grammar, graph, model, root,
        symbols, typing, value,
    };
}

/// Symbols as editors see them, in any language: which names in a file define or refer to a symbol.
pub mod symbol {
    pub use crate::languages::interface::symbols::{Occurrence, Role, Symbol};
}

/// Terraform and OpenTofu, seen from single files: see [`FileIndex`](terraform::FileIndex) and
/// [`Module`](terraform::Module).
pub mod terraform {
    #[allow(deprecated)]
    pub use crate::compat::file_index::{
        Call, Definition, Details, EmptyComparison, FileIndex, Requirement,
    };
    #[allow(deprecated)]
    pub use crate::compat::module::{Defined, LocalModules, Module, occurrences};
    pub use crate::languages::terraform::grammar::check_blocks;
    pub use crate::languages::terraform::model::{
        Place, Reference, Role, Symbol, SymbolKind, Usage, Variable,
    };
}

use lints::messages;

/// Returns the spans of the tokens of `text`, for tests that change code without breaking its tokens.
#[doc(hidden)]
pub fn token_spans(text: &str) -> Vec<span::Span> {
    syntax::lexer::lex(text).into_iter().map(|token| token.span).collect()
}

/// Panics if the property of the fuzz target with this name does not hold for `text`.
#[cfg(fuzzing)]
#[doc(hidden)]
pub fn assert_fuzz_property(target: &str, text: &str) {
    let property = tests::fuzz::PROPERTIES.iter().find(|(name, _)| *name == target);
    property.expect("each fuzz target has a property").1(text);
}
