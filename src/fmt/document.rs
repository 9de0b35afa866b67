//! The text that a step of the formatter reads.

use super::{gap, skip};
use crate::source::text::{line_break, strip_bom};
use crate::syntax::literal::{is_trivia, trimmed};
use crate::syntax::outline::Outline;
use crate::syntax::token::{Token, TokenKind};
use std::ops::Range;

/// A text with its tokens, outline and line breaks.
pub(super) struct Document<'a> {
    pub(super) text: &'a str,
    pub(super) tokens: &'a [Token],
    pub(super) outline: &'a Outline,
    pub(super) line_break: &'static str,
}

impl<'a> Document<'a> {
    pub(super) fn new(text: &'a str, tokens: &'a [Token], outline: &'a Outline) -> Self {
        Self { text, tokens, outline, line_break: line_break(text) }
    }

    /// Returns the start of the text, after a byte order mark.
    pub(super) fn start(&self) -> usize {
        self.text.len() - strip_bom(self.text).len()
    }

    /// Returns the start of the line that begins with this token, in bytes.
    pub(super) fn line_start(&self, token: usize) -> usize {
        self.tokens[..token].last().map_or_else(|| self.start(), |before| before.span.end as usize)
    }

    /// Returns the name or the type of the item of this index.
    pub(super) fn name(&self, index: usize) -> &'a str {
        self.tokens[self.outline.item(index).name].text(self.text)
    }

    /// Returns the tokens of the value of this attribute, without comments around it.
    pub(super) fn value(&self, index: usize) -> &'a [Token] {
        trimmed(&self.tokens[self.outline.item(index).inside(self.tokens)])
    }

    /// Returns those of `items`, a range of the outline, that are not skipped or in a skipped item.
    pub(super) fn unskipped(&self, items: Range<usize>) -> impl Iterator<Item = usize> {
        let mut next = items.start;
        std::iter::from_fn(move || {
            while next < items.end && skip::is_skipped(self.text, self.tokens, self.outline, next) {
                next = self.outline.after(next);
            }
            next += 1;
            (next <= items.end).then_some(next - 1)
        })
    }

    /// Whether the items of this block are in the line of its brace.
    pub(super) fn is_one_line(&self, block: usize) -> bool {
        let Some(brace) = self.outline.item(block).brace else { return true };
        !self.tokens[gap::line_end(self.tokens, brace + 1) - 1].kind.ends_line()
    }

    /// Whether this item is a block that spans lines.
    pub(super) fn spans_lines(&self, index: usize) -> bool {
        let item = self.outline.item(index);
        item.is_block()
            && self.tokens[item.tokens()].iter().any(|t| match t.kind {
                TokenKind::Newline | TokenKind::LineComment | TokenKind::OpenHeredoc => true,
                TokenKind::BlockComment => t.text(self.text).contains('\n'),
                _ => false,
            })
    }

    /// Returns the index of the last token before `token` in its line, except for comments.
    pub(super) fn previous_in_line(&self, token: usize) -> Option<usize> {
        let previous = (0..token).rfind(|&n| self.tokens[n].kind != TokenKind::BlockComment)?;
        if self.tokens[previous].kind.ends_line() { None } else { Some(previous) }
    }

    /// Returns the index of the first token after `token` in its line, except for comments.
    pub(super) fn next_in_line(&self, token: usize) -> Option<usize> {
        let mut following = token + 1..self.tokens.len();
        let next = following.find(|&n| self.tokens[n].kind != TokenKind::BlockComment)?;
        if self.tokens[next].kind.ends_line() { None } else { Some(next) }
    }

    /// Returns the index of the first token after `token` that is neither a comment nor a line break.
    pub(super) fn next_code(&self, token: usize) -> Option<usize> {
        (token + 1..self.tokens.len()).find(|&n| !is_trivia(self.tokens[n].kind))
    }
}
