//! Errors in an `rf-lint.toml`, with their spans. [`crate::report`] prints them with the source;
//! `Display` only prints one line.

use crate::source::text::{LineIndex, Position};
use crate::span::Span;
use crate::text::PathText;
use std::fmt;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// An error in a configuration file.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ConfigError {
    /// The path of the configuration file, as it is shown.
    pub path: PathBuf,
    /// Its text; empty if it could not be read.
    pub(crate) text: Arc<str>,
    /// The span of the error; `None` if it concerns the whole file.
    pub(crate) span: Option<Span>,
    /// The message: one sentence in lower case without a period, with source in backticks.
    pub(crate) message: String,
    /// The help, in the same form.
    pub(crate) help: Option<String>,
}

impl ConfigError {
    /// Creates an error at `span` of the configuration `text` at `path`.
    pub(crate) fn new(
        path: &Path,
        text: &Arc<str>,
        span: Span,
        message: impl Into<String>,
    ) -> Self {
        Self {
            path: path.to_owned(),
            text: Arc::clone(text),
            span: Some(span),
            message: message.into(),
            help: None,
        }
    }

    /// Creates an error for a configuration file at `path` that could not be read.
    pub(crate) fn unreadable(path: &Path, message: impl Into<String>) -> Self {
        Self {
            path: path.to_owned(),
            text: Arc::from(""),
            span: None,
            message: message.into(),
            help: None,
        }
    }

    /// Returns an error that only names the file and the line, for a file that must not be quoted.
    pub(crate) fn without_source(&self) -> Self {
        let path = self.path.with_slashes();
        let message = match self.position() {
            Some(position) => format!("`{path}` has an error in line {}", position.line),
            None => format!("`{path}` has an error"),
        };
        let help = "files outside the repository or in `.git` are not shown; \
             copy this one into the repository to see the error";
        Self::unreadable(&self.path, message).help(help)
    }

    /// Returns the position at which the error starts.
    fn position(&self) -> Option<Position> {
        let span = self.span?;
        Some(LineIndex::new(&self.text).position(span.start))
    }

    /// Sets the help.
    #[must_use]
    pub(crate) fn help(mut self, help: impl Into<String>) -> Self {
        self.help = Some(help.into());
        self
    }
}

impl fmt::Display for ConfigError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(Position { line, column }) = self.position() {
            write!(f, "{}:{line}:{column}: ", self.path.with_slashes())?;
        }
        f.write_str(&self.message)?;
        match &self.help {
            Some(help) => write!(f, "; {help}"),
            None => Ok(()),
        }
    }
}

impl std::error::Error for ConfigError {}
