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
#[doc(hidden)]
pub mod cli;
mod config;
mod db;
pub mod diagnostic;
pub mod fmt;
mod id;
pub mod languages;
mod lint;
#[path = "../lints/mod.rs"]
mod lints;
mod migration;
#[cfg(target_family = "wasm")]
mod playground;
pub mod project;
mod providers;
mod quoting;
pub mod report;
mod schema;
mod semantic;
#[cfg(not(target_family = "wasm"))]
#[doc(hidden)]
pub mod server;
mod source;
pub mod span;
mod suggest;
mod sync;
mod syntax;
#[cfg(any(test, fuzzing))]
mod tests;
mod text;
mod version;

/// Changes to a text: an [`Edit`](edit::Edit) replaces a range of bytes, and a [`Fix`](edit::Fix) has several edits.
pub mod edit {
    pub use crate::diagnostic::edit::{Edit, Fix, Safety};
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
