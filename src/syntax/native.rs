//! Reads texts in native syntax into reusable buffers.

use super::duplicates::{ObjectKeys, duplicate_attributes};
use super::lexer::lex_into;
use super::outline::{Outline, Outliner};
use super::token::{Token, TokenKind};
use super::validator::{Vocabulary, check, check_with};
use crate::diagnostic::Diagnostic;
use crate::span::Span;

/// Tokens and outline of the last text that was read. A reader can be reused for many texts.
#[derive(Default)]
pub(crate) struct Reader {
    /// Tokens of the text.
    pub(crate) tokens: Vec<Token>,
    /// Attributes and blocks. Only complete if there are no syntax errors.
    pub(crate) outline: Outline,
}

impl Reader {
    /// Reads `text` and returns its syntax errors.
    pub(crate) fn read(&mut self, text: &str) -> Vec<Diagnostic> {
        lex_into(text, &mut self.tokens);
        check(text, &self.tokens, &mut Outliner::new(&mut self.outline, &self.tokens))
    }

    /// Returns the duplicate attributes in `text`, which must be the last text that was read. They
    /// are errors in the reference implementation too.
    pub(crate) fn duplicate_attributes(&self, text: &str) -> Vec<Diagnostic> {
        duplicate_attributes(text, &self.tokens, &self.outline)
    }

    /// Reads `text` and returns all diagnostics that depend only on its syntax, unsorted. Their helps stay within a
    /// `vocabulary`.
    pub(crate) fn lint(&mut self, text: &str, vocabulary: Vocabulary) -> Vec<Diagnostic> {
        lex_into(text, &mut self.tokens);
        let outliner = Outliner::new(&mut self.outline, &self.tokens);
        let mut events = (outliner, ObjectKeys::new(text, &self.tokens));
        let errors = check_with(text, &self.tokens, &mut events, vocabulary);

        let (_, object_keys) = events;
        let mut diagnostics: Vec<_> = errors;
        diagnostics.extend(object_keys.full_diagnostics());
        diagnostics.extend(self.duplicate_attributes(text));
        diagnostics
    }

    /// Returns the spans of heredoc text, where line breaks are part of a value.
    pub(crate) fn heredoc_texts(&self) -> Vec<Span> {
        let texts = self.tokens.iter().filter(|token| token.kind == TokenKind::HeredocText);
        texts.map(|token| token.span).collect()
    }
}
