//! The other places and files that a diagnostic refers to.

use crate::span::{Span, merged};
use std::path::PathBuf;
use std::sync::{Arc, OnceLock};

/// Another place that a diagnostic refers to, such as the first of two definitions.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Related {
    /// The file, unless it is the file of the diagnostic.
    pub file: Option<Arc<RelatedFile>>,
    /// The span in that file.
    pub span: Span,
    /// The label, such as "first set here".
    pub message: String,
}

/// A place in the file of a diagnostic or in another file.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Location {
    /// The file, unless it is the file of the diagnostic.
    pub(crate) file: Option<Arc<RelatedFile>>,
    /// The span in that file.
    pub(crate) span: Span,
}

impl From<Span> for Location {
    /// Returns a location in the file of the diagnostic.
    fn from(span: Span) -> Self {
        Self { file: None, span }
    }
}

/// Another file that a diagnostic refers to, with the text that its spans refer to.
#[derive(PartialEq, Eq, Debug)]
pub struct RelatedFile {
    /// The path, as it is shown.
    pub path: PathBuf,
    /// The text.
    pub text: String,
    /// The spans of sensitive values, in order. They are set later, because diagnostics may refer
    /// to a file before all of it was read.
    hidden: OnceLock<Vec<Span>>,
}

impl RelatedFile {
    /// Creates a file without sensitive values.
    pub(crate) fn new(path: impl Into<PathBuf>, text: impl Into<String>) -> Self {
        Self { path: path.into(), text: text.into(), hidden: OnceLock::new() }
    }

    /// Sets the spans of sensitive values, unless they were set before.
    pub(crate) fn hide(&self, spans: Vec<Span>) {
        // If they were set before, it was from the same text.
        let _ = self.hidden.set(merged(spans));
    }

    /// Returns the spans of sensitive values, in order.
    pub(crate) fn hidden(&self) -> &[Span] {
        self.hidden.get().map_or_default(Vec::as_slice)
    }
}
