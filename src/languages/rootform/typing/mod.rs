//! Type checks of expressions by position: conditions, assertions, references, traversals and
//! constant strings.
//!
//! Each error is reported once: the parts of an unsupported expression are not checked. Names are
//! resolved elsewhere, except those of the built-in dialect.

mod assertion;
mod chain;
mod form;
mod habits;
mod limits;
mod operand;
mod path;
mod predicate;
mod punctuation;
mod reference;
mod reference_mistakes;
mod statics;
mod symbol;
#[cfg(test)]
mod tests;

pub(crate) use assertion::{Assertion, assertion};
pub(crate) use limits::{MAX_BYTES, MAX_DEPTH, MAX_NODES};
pub(crate) use path::{PATH_ROOTS, Path, PathPosition, path};
pub(crate) use predicate::predicate;
pub(crate) use punctuation::{Expected, as_json};
pub(crate) use reference::is_reference;
pub(crate) use reference::{Position, reference};
pub(crate) use statics::refers_to_name;
pub(crate) use statics::{Static, Written, static_json, static_native};
pub(crate) use symbol::{Symbol, SymbolKind};

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Edit;
use crate::span::Span;
use crate::syntax::lexer::lex;
use crate::text::shorten;

/// Collected diagnostics, with the text of the file that their spans refer to.
pub(crate) struct Report<'a> {
    /// Text of the file.
    pub(crate) text: &'a str,
    /// Diagnostics reported so far.
    pub(crate) diagnostics: &'a mut Vec<Diagnostic>,
}

impl<'a> Report<'a> {
    /// Adds a diagnostic. If its fix would delete a comment, the fix is replaced by a description.
    #[cold]
    pub(crate) fn push(&mut self, mut diagnostic: Diagnostic) {
        let changes_comments =
            |edit: &Edit| comments(self.source(edit.span)) != comments(&edit.text);
        if diagnostic.fix.iter().flat_map(|fix| &fix.edits).any(changes_comments) {
            diagnostic.replace_fix_with_help();
        }
        self.diagnostics.push(diagnostic);
    }

    /// Returns the source at `span`.
    pub(crate) fn source(&self, span: Span) -> &'a str {
        self.text.get(span.range()).unwrap_or_default()
    }

    /// Returns the source at `span` for a message, shortened and on one line.
    pub(crate) fn quote(&self, span: Span) -> String {
        shorten(self.source(span))
    }
}

/// Returns the comments in `source`, concatenated.
fn comments(source: &str) -> String {
    // This only saves the work of the lexer.
    if !source.contains(['#', '/']) {
        return String::new();
    }

    lex(source)
        .into_iter()
        .filter(|token| token.kind.is_comment())
        .map(|token| token.text(source).trim_end())
        .collect()
}
