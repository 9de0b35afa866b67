//! Reads texts in native syntax into reusable buffers.

use super::duplicates::{ObjectKeys, duplicate_attributes};
use super::lexer::lex_into;
use super::outline::{Outline, Outliner};
use super::token::{Token, TokenKind};
use super::validator::{Vocabulary, check, check_with};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::full::FullDiagnostic;
use crate::span::Span;

/// Tokens and outline of the last text that was read. A reader can be reused for many texts.
#[derive(Default)]
pub struct Reader {
    /// Tokens of the text.
    pub tokens: Vec<Token>,
    /// Attributes and blocks. Only complete if there are no syntax errors.
    pub outline: Outline,
}

impl Reader {
    /// Reads `text` and returns its syntax errors.
    pub fn read(&mut self, text: &str) -> Vec<Diagnostic> {
        lex_into(text, &mut self.tokens);
        check(text, &self.tokens, &mut Outliner::new(&mut self.outline, &self.tokens))
    }

    /// Returns the duplicate attributes in `text`, which must be the last text that was read. They
    /// are errors in the reference implementation too.
    pub fn duplicate_attributes(&self, text: &str) -> Vec<Diagnostic> {
        duplicate_attributes(text, &self.tokens, &self.outline)
    }

    /// Reads `text` and returns all diagnostics that depend only on its syntax, unsorted.
    pub fn lint(&mut self, text: &str) -> Vec<Diagnostic> {
        self.lint_with(text, Vocabulary::Full).into_iter().map(FullDiagnostic::into_text).collect()
    }

    /// Like [`Self::lint`], with helps that stay within a `vocabulary`.
    pub(crate) fn lint_with(&mut self, text: &str, vocabulary: Vocabulary) -> Vec<FullDiagnostic> {
        lex_into(text, &mut self.tokens);
        let outliner = Outliner::new(&mut self.outline, &self.tokens);
        let mut events = (outliner, ObjectKeys::new(text, &self.tokens));
        let errors = check_with(text, &self.tokens, &mut events, vocabulary);

        let (_, object_keys) = events;
        let mut diagnostics: Vec<_> = errors.into_iter().map(FullDiagnostic::from).collect();
        diagnostics.extend(object_keys.full_diagnostics());
        diagnostics.extend(self.duplicate_attributes(text).into_iter().map(FullDiagnostic::from));
        diagnostics
    }

    /// Returns the spans of heredoc text, where line breaks are part of a value.
    pub fn heredoc_texts(&self) -> Vec<Span> {
        let texts = self.tokens.iter().filter(|token| token.kind == TokenKind::HeredocText);
        texts.map(|token| token.span).collect()
    }
}
