//! Values of attributes: runs passes over their trees, joins lines, and checks the meaning.
//!
//! A value stays unchanged if one of its lines is skipped, if hcl-edit rejects it, or if its meaning would change.

use super::meaning::{Equivalence, ParsedValue};
use crate::diagnostic::edit::Edit;
use crate::fmt::apply_if_any;
use crate::fmt::document::TokenDocument;
use crate::span::Span;
use crate::syntax::lexer::lex;
use crate::syntax::literal::{breaks_line, is_trivia};
use crate::syntax::token::{Token, TokenKind};
use crate::syntax::unwrap::starts_below_delimiter;

/// The value of an attribute that is rewritten.
pub(super) struct AttributeValue<'a> {
    pub(super) doc: &'a TokenDocument<'a>,
    /// The index of the attribute in the outline.
    pub(super) attribute: usize,
    pub(super) equivalence: Equivalence<'a>,
    pub(super) joining: LineJoining,
}

/// The treatment of the line breaks that a value still has after its wrapper is removed.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum LineJoining {
    /// The value only gets parentheses if it would be invalid without them.
    Minimal,
    /// Like `Minimal`, but if the expression starts on a line of its own, the parentheses keep that shape.
    KeepingShape,
    /// `terraform fmt` adds parentheses to more values than necessary, and leaves a blank line after a comment that
    /// ends the value.
    LikeTerraform,
}

impl AttributeValue<'_> {
    /// Runs `pass` on the value and adds its edits to `edits`, unless they would change the meaning.
    pub(super) fn rewrite(
        &self,
        pass: impl FnOnce(&ParsedValue, &mut Vec<Edit>),
        edits: &mut Vec<Edit>,
    ) {
        // A pass can join lines, which would change the code that a `rf-fmt: skip` in the value applies to.
        let tokens = self.doc.outline.item(self.attribute).tokens();
        if self.doc.has_skipped_token(tokens.clone()) || self.doc.has_skip_comment(tokens) {
            return;
        }

        let Some(span) = span_if_any(self.doc.value(self.attribute)) else { return };
        let Some(value) = ParsedValue::parse(&self.doc.text[span.range()]) else { return };

        let mut value_edits = Vec::new();
        pass(&value, &mut value_edits);
        let Some(rewritten) = apply_if_any(value.text, &value_edits) else { return };
        if !self.equivalence.holds(&value, &rewritten) {
            return;
        }

        for edit in value_edits {
            edits.push(Edit::replace(edit.span.shifted(span.start), edit.text));
        }
        self.join_lines(span, &rewritten, edits);
    }

    /// Adds the edits that keep the attribute valid if the value at `span` has line breaks once it is `rewritten`.
    fn join_lines(&self, span: Span, rewritten: &str, edits: &mut Vec<Edit>) {
        let is_like_terraform = self.joining == LineJoining::LikeTerraform;
        let tokens = lex(rewritten);
        let next_token = self.doc.tokens.get(self.doc.outline.item(self.attribute).end);

        // A comment or a heredoc at the end takes the rest of the line, so anything after the value, such as the
        // `}` of a block in one line, would move to the next line.
        let ends_line = rewritten.ends_with('\n');
        let displaces_next_token =
            ends_line && next_token.is_some_and(|next| next.kind != TokenKind::Newline);
        let inner_tokens = if ends_line { &tokens[..tokens.len() - 1] } else { &tokens[..] };

        if displaces_next_token
            || breaks_line(inner_tokens)
            || (is_like_terraform && gets_parentheses_in_terraform(&tokens))
        {
            let (opening, closing) = self.parentheses(ends_line);
            edits.extend(Edit::around(span, &opening, &closing));
            return;
        }

        // If the value brings its own line break, the line break of the attribute would become a blank line.
        let ends_in_comment = tokens.last().is_some_and(|last| last.kind.is_comment());
        if ends_line
            && !(is_like_terraform && ends_in_comment)
            && let Some(line_break) = next_token
        {
            edits.push(Edit::delete(Span { start: span.end, end: line_break.span.end }));
        }
    }

    /// Returns the texts that replace the delimiters of a wrapper. The layout indents them later.
    fn parentheses(&self, ends_line: bool) -> (String, String) {
        let wrapper = self.doc.value(self.attribute);
        if self.joining != LineJoining::KeepingShape || !starts_below_delimiter(wrapper) {
            return ("(".to_owned(), ")".to_owned());
        }

        // A comment after `"${` stays on that line.
        let first_trivia = wrapper.iter().find(|token| is_trivia(token.kind));
        let has_comment = first_trivia.is_some_and(|token| token.kind.is_comment());
        let line_break = |is_there: bool| if is_there { "" } else { self.doc.line_break };
        (format!("({}", line_break(has_comment)), format!("{})", line_break(ends_line)))
    }
}

/// Returns the span from the first to the last of `tokens`.
pub(super) fn span_if_any(tokens: &[Token]) -> Option<Span> {
    Some(tokens.first()?.span.to(tokens.last()?.span))
}

/// Checks whether `terraform fmt` adds parentheses to a value with these tokens. It does if the value contains a
/// line break, unless the first token is `(` and the last is `)`, even if these do not match.
pub(super) fn gets_parentheses_in_terraform(tokens: &[Token]) -> bool {
    let [first, between @ .., last] = tokens else { return false };
    let looks_parenthesized =
        first.kind == TokenKind::OpenParen && last.kind == TokenKind::CloseParen;
    !looks_parenthesized && between.iter().any(|token| token.kind == TokenKind::Newline)
}
