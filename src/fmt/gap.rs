//! Gaps: the comments and blank lines between the items of a body.

use super::document::Document;
use crate::syntax::token::{Token, TokenKind as T};
use std::ops::Range;

/// Returns the index after the token that ends the line of token `from`, if only comments follow in
/// that line.
pub(super) fn line_end(tokens: &[Token], from: usize) -> usize {
    let mut at = from;
    while let Some(token) = tokens.get(at) {
        match token.kind {
            T::BlockComment => at += 1,
            kind if kind.ends_line() => return at + 1,
            _ => break,
        }
    }
    at
}

/// Returns the line breaks of the blank lines in a gap, as indexes of tokens.
pub(super) fn blank_lines(tokens: &[Token], gap: Range<usize>) -> impl Iterator<Item = usize> + '_ {
    let start = gap.start;
    gap.filter(move |&n| is_blank(tokens, start, n))
}

/// Whether token `n` of a gap is a blank line. The gap starts with token `start`, which starts a
/// line.
fn is_blank(tokens: &[Token], start: usize, n: usize) -> bool {
    tokens[n].kind == T::Newline && (n == start || tokens[n - 1].kind.ends_line())
}

/// Whether a gap starts with a blank line.
pub(super) fn begins_blank(tokens: &[Token], gap: &Range<usize>) -> bool {
    !gap.is_empty() && tokens[gap.start].kind == T::Newline
}

/// Returns the start of the comments that end the gap, without a blank line after them.
pub(super) fn near(tokens: &[Token], gap: Range<usize>) -> usize {
    blank_lines(tokens, gap.clone()).last().map_or(gap.start, |blank| blank + 1)
}

/// Iterates over the items of a body with the gap before each.
pub(super) struct Gaps<'a> {
    doc: &'a Document<'a>,
    /// Start of the next gap.
    at: usize,
    /// End of the body: its `}`, or the end of the file.
    end: usize,
}

impl<'a> Gaps<'a> {
    /// Starts with the first item of `block`, or of the document. A one-line block has no gaps.
    pub(super) fn new(doc: &'a Document<'a>, block: Option<usize>) -> Option<Self> {
        let Some(block) = block else {
            return Some(Self { doc, at: 0, end: doc.tokens.len() });
        };
        if doc.is_one_line(block) {
            return None;
        }
        let item = doc.outline.item(block);
        let at = line_end(doc.tokens, item.brace? + 1);
        Some(Self { doc, at, end: item.end - 1 })
    }

    /// Returns the gap before the item of this index, which must be the next one of the body.
    pub(super) fn before(&mut self, index: usize) -> Range<usize> {
        let item = self.doc.outline.item(index);
        let gap = self.at..item.name;
        self.at = line_end(self.doc.tokens, item.end);
        gap
    }

    /// Returns the gap after the last item. Call it after [`Self::before`] for all items.
    pub(super) fn tail(&self) -> Range<usize> {
        self.at..self.end
    }

    /// Returns the index after the last line of the current item.
    pub(super) fn passed(&self) -> usize {
        self.at
    }
}
