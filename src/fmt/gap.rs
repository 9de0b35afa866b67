//! Gaps: the comments and blank lines between the items of a body.
//!
//! ```hcl
//! a = 1 # This comment is in the last line of `a`, and not in a gap.
//! # This comment is in the gap before `b`, but belongs to `a`.
//!
//! # This comment is in the same gap, and stands alone.
//!
//! # This comment is in the same gap, and attached to `b`.
//! b = 2
//! ```

use super::document::TokenDocument;
use crate::syntax::directives::{applies_to_next_item, applies_to_next_line};
use crate::syntax::token::TokenKind;
use std::ops::Range;

/// An iterator over the items of a body, each with the gap before it.
pub(super) struct BodyItems<'a> {
    doc: &'a TokenDocument<'a>,
    /// The part of the outline that has not been visited.
    remaining: Range<usize>,
    /// The tokens of the body, from its first whole line up to its `}` or the end of the file.
    body: Range<usize>,
    /// The first token of the next gap.
    gap_start: usize,
}

/// An attribute or a block, with the gap before it.
pub(super) struct BodyItem {
    /// Its index in the outline.
    pub(super) index: usize,
    pub(super) gap: ItemGap,
    /// The token after its last line.
    pub(super) end: usize,
}

/// The comments and blank lines before an item, or after the last item of a body. A gap may be empty.
pub(super) struct ItemGap {
    pub(super) tokens: Range<usize>,
    /// Whether no item comes before the gap.
    pub(super) starts_body: bool,
    /// Whether no item comes after the gap.
    pub(super) ends_body: bool,
}

impl<'a> BodyItems<'a> {
    pub(super) fn of_file(doc: &'a TokenDocument<'a>) -> Self {
        Self { doc, remaining: 0..doc.outline.len(), body: 0..doc.tokens.len(), gap_start: 0 }
    }

    /// Returns `None` if the body starts in the line of its brace, as in `a { b = 1 }`. Such a body has no gaps.
    pub(super) fn of_block(doc: &'a TokenDocument<'a>, block: usize) -> Option<Self> {
        let item = doc.outline.item(block);
        let start = line_end(doc, item.brace? + 1);
        if !doc.tokens[start - 1].kind.ends_line() {
            return None;
        }

        let remaining = block + 1..doc.outline.after(block);
        Some(Self { doc, remaining, body: start..item.end - 1, gap_start: start })
    }

    /// Returns the gap after the last item. All items must have been visited.
    pub(super) fn last_gap(&self) -> ItemGap {
        ItemGap { ends_body: true, ..self.gap_up_to(self.body.end) }
    }

    /// Returns the gap after the item that was visited last.
    pub(super) fn next_gap(&self) -> ItemGap {
        match self.remaining.clone().next() {
            Some(next) => self.gap_up_to(self.doc.outline.item(next).name),
            None => self.last_gap(),
        }
    }

    fn gap_up_to(&self, end: usize) -> ItemGap {
        let starts_body = self.gap_start == self.body.start;
        ItemGap { tokens: self.gap_start..end, starts_body, ends_body: false }
    }
}

impl Iterator for BodyItems<'_> {
    type Item = BodyItem;

    fn next(&mut self) -> Option<BodyItem> {
        let index = self.remaining.next()?;
        let item = self.doc.outline.item(index);
        let gap = self.gap_up_to(item.name);
        let end = line_end(self.doc, item.end);

        self.remaining.start = self.doc.outline.after(index);
        self.gap_start = end;
        Some(BodyItem { index, gap, end })
    }
}

impl ItemGap {
    /// Returns the line break of each blank line.
    pub(super) fn blank_lines(&self, doc: &TokenDocument) -> impl Iterator<Item = usize> {
        self.tokens.clone().filter(|&token| {
            doc.tokens[token].kind == TokenKind::Newline
                && (token == self.tokens.start || doc.tokens[token - 1].kind.ends_line())
        })
    }

    pub(super) fn has_blank_line(&self, doc: &TokenDocument) -> bool {
        self.blank_lines(doc).next().is_some()
    }

    pub(super) fn starts_with_blank_line(&self, doc: &TokenDocument) -> bool {
        !self.tokens.is_empty() && doc.tokens[self.tokens.start].kind == TokenKind::Newline
    }

    pub(super) fn comments(&self, doc: &TokenDocument) -> impl DoubleEndedIterator<Item = usize> {
        doc.comments(self.tokens.clone())
    }

    pub(super) fn has_comment(&self, doc: &TokenDocument) -> bool {
        self.comments(doc).next().is_some()
    }

    /// Returns the end of its whole lines. Any comments after that share a line with the next item.
    pub(super) fn lines_end(&self, doc: &TokenDocument) -> usize {
        let last = self.tokens.clone().rfind(|&token| doc.tokens[token].kind.ends_line());
        last.map_or(self.tokens.start, |last| last + 1)
    }

    /// Returns the end of the lines that continue the comment at the end of the line above. Without such lines, this is
    /// the start of the gap.
    ///
    /// ```hcl
    /// version = "2.1.0" # Pinned, because 2.2 drops
    ///                   # the dead-letter queue.
    /// ```
    pub(super) fn continuation_end(&self, doc: &TokenDocument) -> usize {
        let is_line_comment = |token: &usize| doc.tokens[*token].kind == TokenKind::LineComment;
        let start = self.tokens.start;
        let Some(first) = start.checked_sub(1).filter(is_line_comment) else { return start };

        let continues = |comment: &usize| {
            let text = doc.token_text(*comment);
            doc.column(*comment) == doc.column(first)
                && !applies_to_next_item(text)
                && !applies_to_next_line(text)
        };
        start + self.tokens.clone().take_while(is_line_comment).take_while(continues).count()
    }

    /// Returns the token after the last blank line, where the comments start that are attached to the next item.
    pub(super) fn attached_start(&self, doc: &TokenDocument) -> usize {
        self.blank_lines(doc).last().map_or(self.tokens.start, |blank_line| blank_line + 1)
    }

    /// Returns the first token of the comments that must stay with the next item. These are its attached comments, or
    /// everything from the paragraph of the first suppression, since a suppression applies across blank lines.
    pub(super) fn bound_start(&self, doc: &TokenDocument) -> usize {
        self.before(self.first_suppression(doc).unwrap_or(self.tokens.end)).attached_start(doc)
    }

    /// Returns the token after the comments that belong to the item above the gap: they touch that item, and have a
    /// blank line or the end of the file below them. Without such comments, this is the start of the gap.
    pub(super) fn trailing_end(&self, doc: &TokenDocument) -> usize {
        let end = match self.blank_lines(doc).next() {
            Some(blank_line) => blank_line,
            None if self.tokens.end == doc.tokens.len() => self.tokens.end,
            None => return self.tokens.start,
        };

        if self.starts_body || self.before(end).first_suppression(doc).is_some() {
            return self.tokens.start;
        }
        end
    }

    pub(super) fn has_trailing_comments(&self, doc: &TokenDocument) -> bool {
        self.trailing_end(doc) > self.tokens.start
    }

    /// Returns the gap without the comments that belong to the item above it.
    pub(super) fn without_trailing_comments(&self, doc: &TokenDocument) -> Self {
        Self { tokens: self.trailing_end(doc)..self.tokens.end, ..*self }
    }

    fn first_suppression(&self, doc: &TokenDocument) -> Option<usize> {
        self.comments(doc).find(|&comment| applies_to_next_item(doc.tokens[comment].text(doc.text)))
    }

    /// Returns the part of the gap before `token`.
    pub(super) fn before(&self, token: usize) -> Self {
        Self { tokens: self.tokens.start..token, ..*self }
    }
}

/// Skips the comments and the line break that start with the token `start`. Returns the first token of the next
/// line, or the next token of code if the line goes on.
pub(super) fn line_end(doc: &TokenDocument, start: usize) -> usize {
    let mut end = start;
    while let Some(token) = doc.tokens.get(end) {
        match token.kind {
            TokenKind::BlockComment => end += 1,
            kind if kind.ends_line() => return end + 1,
            _ => break,
        }
    }
    end
}
