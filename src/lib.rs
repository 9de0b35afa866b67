#![doc = include_str!("../docs/library.md")]
#![cfg_attr(not(target_family = "wasm"), forbid(unsafe_code))]
// The playground's build doesn't use much of the engine, and its smaller types change what some lints say.
#![cfg_attr(
    target_family = "wasm",
    allow(
        dead_code,
        unused_imports,
        clippy::unnecessary_box_returns,
        unfulfilled_lint_expectations
    )
)]

// The layers, from the top. A module only imports those below it. Start with `docs/dev/architecture.md`, which follows
// a file through them.

// The clients: the command line, the language server, and the playground.
#[cfg(not(target_family = "wasm"))]
#[doc(hidden)]
pub mod cli;

#[cfg(not(target_family = "wasm"))]
#[doc(hidden)]
pub mod server;

#[cfg(target_family = "wasm")]
mod playground;

// The engine, which finds, checks, fixes, and formats files, and the formats of its output.
pub mod project;
pub mod report;

// The linter: the lints with a folder each, the migrations that some of them offer, and what runs them.
#[path = "../lints/mod.rs"]
mod lints;

mod migration;

mod lint;

// The formatter: layout, canonical form, and the full style.
pub mod fmt;

// What `rf` knows about each language, and about Terraform's providers.
pub mod languages;
mod providers;

// A cache of files and of everything computed from them.
mod db;

// What code means in any language: schemas, and the types and values of expressions.
mod schema;
mod semantic;

// Reading the input: `rf-lint.toml`, files, and their tokens and trees.
mod config;
mod source;
mod syntax;

// Diagnostics and their fixes.
pub mod diagnostic;

// Helpers for every layer.
mod id;
mod quoting;
pub mod span;
mod suggest;
mod sync;
mod text;
mod version;

// Any layer may use the messages of a lint.
use lints::messages;

/// Changes to a text: an [`Edit`](edit::Edit) replaces a range of bytes, and a [`Fix`](edit::Fix) has several edits.
pub mod edit {
    pub use crate::diagnostic::edit::{Edit, Fix, Safety};
}

// The rest is only for tests and fuzzing.

#[cfg(test)]
#[path = "../tests/it/helpers/properties.rs"]
mod properties;
#[cfg(any(test, fuzzing))]
mod tests;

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
