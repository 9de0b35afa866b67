//! A file before and after it was formatted or fixed.

use crate::span::Span;
use std::path::PathBuf;

/// A changed file.
#[derive(Debug)]
#[non_exhaustive]
pub struct Change {
    /// The path, as it is shown.
    pub path: PathBuf,
    /// The number of applied fixes.
    pub fixes: usize,
    /// The text before.
    pub before: Text,
    /// The text after.
    pub after: Text,
}

/// A file's contents, including any secrets.
#[derive(Clone, Debug)]
pub struct Text {
    /// The text.
    pub text: String,
    /// The spans, in order.
    pub(crate) sensitive: Vec<Span>,
}
