//! The lines of a document, and which of them must not get another line break.

use crate::fmt::document::TokenDocument;
use crate::syntax::directives::applies_to_next_line;
use crate::syntax::literal::is_trivia;
use crate::syntax::token::{Token, TokenKind};
use std::ops::Range;

/// A line of code. All lines of a heredoc or a string belong to the line in which it starts.
pub(super) struct CodeLine {
    /// Its tokens, including the line break.
    pub(super) tokens: Range<usize>,
    /// Whether no line break may be added to it, because it has a comment, a heredoc or a string over
    /// several lines, or because it is skipped or another directive applies to it.
    pub(super) is_pinned: bool,
    /// Whether a directive of another tool applies to the line after it.
    pub(super) pins_next: bool,
}

impl CodeLine {
    pub(super) fn is_blank(&self, tokens: &[Token]) -> bool {
        tokens[self.tokens.start].kind == TokenKind::Newline
    }

    fn has_only_comments(&self, tokens: &[Token]) -> bool {
        !self.is_blank(tokens)
            && tokens[self.tokens.clone()].iter().all(|token| is_trivia(token.kind))
    }
}

/// Returns all lines of `doc`.
pub(super) fn read_lines(doc: &TokenDocument) -> Vec<CodeLine> {
    let mut lines = Vec::new();
    let mut start = 0;
    let mut follows_directive = false;
    while start < doc.tokens.len() {
        let mut line = read_line(doc, start);
        if follows_directive {
            line.is_pinned = true;
            line.pins_next |= line.has_only_comments(doc.tokens);
        }

        start = line.tokens.end;
        follows_directive = line.pins_next;
        lines.push(line);
    }
    lines
}

/// Returns the line that starts with the token `start`, without regard to the lines above it.
fn read_line(doc: &TokenDocument, start: usize) -> CodeLine {
    let mut is_pinned = false;
    let mut pins_next = false;

    let mut end = start;
    while let Some(token) = doc.tokens.get(end) {
        let next = skip_template(doc.tokens, end);
        let is_template = next > end + 1;
        if token.kind.is_comment() {
            is_pinned = true;
            pins_next |= applies_to_next_line(token.text(doc.text));
        } else if is_template {
            is_pinned |= has_comment_or_line_break(&doc.tokens[end..next]);
        }

        end = next;
        if token.kind.ends_line() {
            break;
        }
    }

    is_pinned |= doc.has_skipped_token(start..end);
    CodeLine { tokens: start..end, is_pinned, pins_next }
}

fn has_comment_or_line_break(template: &[Token]) -> bool {
    template.iter().any(|token| is_trivia(token.kind) || token.kind == TokenKind::OpenHeredoc)
}

/// Returns the index after the string or heredoc that starts with the token `start`. For any other token,
/// returns the index of the next token.
#[inline]
pub(super) fn skip_template(tokens: &[Token], start: usize) -> usize {
    if !matches!(tokens[start].kind, TokenKind::OpenQuote | TokenKind::OpenHeredoc) {
        return start + 1;
    }

    let mut depth = 0;
    for (index, token) in tokens.iter().enumerate().skip(start) {
        match token.kind {
            TokenKind::OpenQuote | TokenKind::OpenHeredoc => depth += 1,
            TokenKind::CloseQuote | TokenKind::CloseHeredoc if depth == 1 => return index + 1,
            TokenKind::CloseQuote | TokenKind::CloseHeredoc => depth -= 1,
            _ => {}
        }
    }
    tokens.len()
}
