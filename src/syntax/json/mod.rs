//! JSON syntax of HCL and Rootform. [`parse`] returns a tree with the position of every value, or
//! the first error. [`duplicates()`] finds duplicate names. The schema decides what values mean
//! (blocks, expressions), and [`crate::fmt::json`] formats them.
//!
//! `serde_json` checks the syntax, exactly as RFC 8259 defines it, and finds the error. The
//! remaining work for a valid text is too small for another parser: `jsonc-parser` supports at most
//! 256 nested objects, rejects lone surrogates, and takes four times as long. A byte order mark at
//! the start is accepted. A lone surrogate (`\ud800`), which the grammar allows, becomes U+FFFD, as
//! in Go.

mod build;
mod duplicates;
mod embedded;
mod error;
mod string;
mod tokens;
mod tree;

#[cfg(test)]
mod tests;

pub(crate) use duplicates::{Dialect, duplicates};
pub(crate) use embedded::point_to_error;
pub(crate) use string::{Decoded, JsonString};
pub(crate) use tokens::visit_tokens;
pub(crate) use tree::{Document, Kind, Property, Value};

use crate::diagnostic::Diagnostic;

/// Parses `text`, or returns its first error. See `visit_tokens`.
pub(crate) fn parse(text: &str) -> Result<Document, Vec<Diagnostic>> {
    let mut builder = build::TreeBuilder::default();
    visit_tokens(text, |token| builder.add(text, token))?;
    Ok(Document { value: builder.finish() })
}
