//! The lines of a document, and which of them must not get another line break.

use crate::fmt::document::Document;
use crate::syntax::token::{Token, TokenKind as T};
use std::ops::Range;

/// Comments for other tools that apply to the next line, but not to any further one.
const NEXT_LINE_DIRECTIVES: [&str; 5] =
    ["tflint-ignore:", "trivy:ignore", "tfsec:ignore", "nosemgrep", "renovate:"];

/// A line of code. All lines of a heredoc or a string belong to the line in which it starts.
pub(super) struct Line {
    /// Its tokens, including the line break.
    pub(super) tokens: Range<usize>,
    /// Whether no line break may be added to it, because it has a comment, a heredoc or a string over
    /// several lines, or because a directive applies to it.
    pub(super) is_pinned: bool,
    /// Whether one of the [`NEXT_LINE_DIRECTIVES`] applies to the line after it.
    pub(super) pins_next: bool,
}

impl Line {
    pub(super) fn is_blank(&self, tokens: &[Token]) -> bool {
        tokens[self.tokens.start].kind == T::Newline
    }

    fn has_only_comments(&self, tokens: &[Token]) -> bool {
        let mut kinds = tokens[self.tokens.clone()].iter().map(|token| token.kind);
        !self.is_blank(tokens) && kinds.all(|kind| kind.is_comment() || kind == T::Newline)
    }
}

/// Returns all lines of `doc`.
pub(super) fn of(doc: &Document) -> Vec<Line> {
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
fn read_line(doc: &Document, start: usize) -> Line {
    let mut is_pinned = false;
    let mut pins_next = false;

    let mut end = start;
    while let Some(token) = doc.tokens.get(end) {
        let next = skip_template(doc.tokens, end);
        if token.kind.is_comment() {
            is_pinned = true;
            let comment = token.text(doc.text);
            pins_next |= NEXT_LINE_DIRECTIVES.iter().any(|directive| comment.contains(directive));
        } else if next > end + 1 {
            let mut kinds = doc.tokens[end..next].iter().map(|token| token.kind);
            is_pinned |=
                kinds.any(|kind| kind.is_comment() || matches!(kind, T::Newline | T::OpenHeredoc));
        }

        end = next;
        if token.kind.ends_line() {
            break;
        }
    }
    Line { tokens: start..end, is_pinned, pins_next }
}

/// Returns the index after the string or heredoc that starts with the token `start`. For any other token,
/// returns the index of the next one.
#[inline]
pub(super) fn skip_template(tokens: &[Token], start: usize) -> usize {
    if !matches!(tokens[start].kind, T::OpenQuote | T::OpenHeredoc) {
        return start + 1;
    }

    let mut depth = 0;
    for (index, token) in tokens.iter().enumerate().skip(start) {
        match token.kind {
            T::OpenQuote | T::OpenHeredoc => depth += 1,
            T::CloseQuote | T::CloseHeredoc if depth == 1 => return index + 1,
            T::CloseQuote | T::CloseHeredoc => depth -= 1,
            _ => {}
        }
    }
    tokens.len()
}
