//! The input of a step of the formatter.

use super::markers::MarkerExtents;
use super::skip;
use crate::source::text::strip_bom;
use crate::syntax::directives::applies_to_next_line;
use crate::syntax::edit::line_break;
use crate::syntax::literal::{is_trivia, trimmed};
use crate::syntax::native::Reader;
use crate::syntax::outline::Outline;
use crate::syntax::token::{Token, TokenKind};
use std::cell::OnceCell;
use std::mem;
use std::ops::Range;

/// A text with its tokens and its outline.
///
/// Its methods identify a token by its index in `tokens`, and an item by its index in `outline`.
pub(super) struct TokenDocument<'a> {
    pub(super) text: &'a str,
    pub(super) tokens: &'a [Token],
    pub(super) outline: &'a Outline,
    /// The line break of the first line, which new lines also get.
    pub(super) line_break: &'static str,
    /// See [`Self::skipped_lines`].
    skipped_lines: OnceCell<Vec<Range<usize>>>,
    /// See [`Self::has_skip_comment`].
    skip_comments: OnceCell<Vec<usize>>,
    /// See [`Self::marker_extents`].
    marker_extents: OnceCell<Box<MarkerExtents>>,
}

impl<'a> TokenDocument<'a> {
    /// Creates the document for the last `text` that `reader` has read.
    pub(super) fn new(text: &'a str, reader: &'a Reader) -> Self {
        Self::of_parts(text, &reader.tokens, &reader.outline)
    }

    pub(super) fn of_parts(text: &'a str, tokens: &'a [Token], outline: &'a Outline) -> Self {
        Self {
            text,
            tokens,
            outline,
            line_break: line_break(text),
            skipped_lines: OnceCell::new(),
            skip_comments: OnceCell::new(),
            marker_extents: OnceCell::new(),
        }
    }

    /// Returns the offset at which the text starts, after a byte order mark.
    pub(super) fn start(&self) -> usize {
        self.text.len() - strip_bom(self.text).len()
    }

    /// Returns the offset of the line that begins with `token`, before its indentation.
    pub(super) fn line_start(&self, token: usize) -> usize {
        match self.tokens[..token].last() {
            Some(previous) => previous.span.end as usize,
            None => self.start(),
        }
    }

    pub(super) fn token_text(&self, token: usize) -> &'a str {
        self.tokens[token].text(self.text)
    }

    /// Returns the number of characters before `token` in its line.
    pub(super) fn column(&self, token: usize) -> usize {
        let before = &self.text[self.start()..self.tokens[token].span.start as usize];
        before.chars().rev().take_while(|character| *character != '\n').count()
    }

    /// Returns the name of an attribute, or the type of a block.
    pub(super) fn name(&self, item: usize) -> &'a str {
        self.tokens[self.outline.item(item).name].text(self.text)
    }

    /// Returns the labels of a block as they are written, without their quotes.
    pub(super) fn labels(&self, block: usize) -> impl Iterator<Item = &'a str> {
        let text = self.text;
        self.tokens[self.outline.item(block).labels()]
            .iter()
            .filter(|token| matches!(token.kind, TokenKind::Identifier | TokenKind::QuotedText))
            .map(move |token| token.text(text))
    }

    /// Returns the tokens of the value of an attribute, without the comments around it.
    pub(super) fn value(&self, attribute: usize) -> &'a [Token] {
        trimmed(&self.tokens[self.outline.item(attribute).inside(self.tokens)])
    }

    pub(super) fn is_block(&self, item: usize) -> bool {
        self.outline.item(item).is_block()
    }

    /// Checks whether an item is a block that spans lines.
    pub(super) fn is_multiline_block(&self, item: usize) -> bool {
        let has_line_break = |token: &Token| match token.kind {
            TokenKind::Newline | TokenKind::LineComment | TokenKind::OpenHeredoc => true,
            TokenKind::BlockComment => token.text(self.text).contains('\n'),
            _ => false,
        };

        let item = self.outline.item(item);
        item.is_block() && self.tokens[item.tokens()].iter().any(has_line_break)
    }

    /// Returns the tokens of each run of lines that `rf-fmt: skip` keeps unchanged, in the order of the text.
    pub(super) fn skipped_lines(&self) -> &[Range<usize>] {
        self.skipped_lines.get_or_init(|| skip::find_skipped_lines(self.text, self.tokens))
    }

    /// Checks whether all lines of an item are skipped.
    #[inline]
    pub(super) fn is_skipped(&self, item: usize) -> bool {
        let item = self.outline.item(item);
        self.skipped_lines_from(item.name)
            .is_some_and(|lines| lines.start <= item.name && item.end <= lines.end)
    }

    /// Checks whether one of `tokens` is in a skipped line.
    pub(super) fn has_skipped_token(&self, tokens: Range<usize>) -> bool {
        self.skipped_lines_from(tokens.start).is_some_and(|lines| lines.start < tokens.end)
    }

    /// Checks whether one of `tokens` is a `rf-fmt: skip`, whether it has an effect in its place or not.
    pub(super) fn has_skip_comment(&self, tokens: Range<usize>) -> bool {
        let comments =
            self.skip_comments.get_or_init(|| skip::find_skip_comments(self.text, self.tokens));
        let first = comments.partition_point(|&comment| comment < tokens.start);
        comments.get(first).is_some_and(|comment| tokens.contains(comment))
    }

    /// Returns the first run of skipped lines that contains `token` or comes after it.
    #[inline]
    fn skipped_lines_from(&self, token: usize) -> Option<&Range<usize>> {
        let runs = self.skipped_lines();
        runs.get(runs.partition_point(|lines| lines.end <= token))
    }

    /// Returns the `items` that are neither skipped nor inside of a skipped block.
    pub(super) fn unskipped(&self, items: Range<usize>) -> impl Iterator<Item = usize> {
        let has_skips = !self.skipped_lines().is_empty();
        let mut next = items.start;
        std::iter::from_fn(move || {
            while next < items.end {
                let item = next;
                if !has_skips || !self.is_skipped(item) {
                    next += 1;
                    return Some(item);
                }
                next = self.outline.after(item);
            }
            None
        })
    }

    /// Returns the comments among `tokens`.
    pub(super) fn comments(&self, tokens: Range<usize>) -> impl DoubleEndedIterator<Item = usize> {
        tokens.filter(|&token| self.tokens[token].kind.is_comment())
    }

    /// Returns the whole lines among `tokens` that aren't blank. `tokens` must only be comments and newlines.
    pub(super) fn comment_lines(&self, tokens: Range<usize>) -> impl Iterator<Item = Range<usize>> {
        let mut start = tokens.start;
        let line_ends = tokens.filter(|&token| self.tokens[token].kind.ends_line());
        line_ends
            .map(move |last| mem::replace(&mut start, last + 1)..last + 1)
            .filter(|line| self.tokens[line.start].kind.is_comment())
    }

    /// Returns where the markers of the file start and end, which is searched once.
    pub(super) fn marker_extents(&self) -> &MarkerExtents {
        self.marker_extents.get_or_init(|| Box::new(MarkerExtents::find(self)))
    }

    /// Checks whether the line above the one that starts with `token` has a directive that also covers the next line.
    pub(super) fn follows_next_line_directive(&self, token: usize) -> bool {
        let Some(last) = token.checked_sub(1) else { return false };
        let start = self.tokens[..last].iter().rposition(|earlier| earlier.kind.ends_line());
        self.comments(start.map_or(0, |line_end| line_end + 1)..token)
            .any(|comment| applies_to_next_line(self.token_text(comment)))
    }

    /// Checks whether the line above the one that starts with `token` ends with a comment.
    pub(super) fn follows_comment_line(&self, token: usize) -> bool {
        match &self.tokens[..token] {
            [.., last] if last.kind == TokenKind::LineComment => true,
            [.., comment, _newline] => comment.kind == TokenKind::BlockComment,
            _ => false,
        }
    }

    /// Returns the last token before `token` in its line that is not a comment.
    pub(super) fn previous_in_line(&self, token: usize) -> Option<usize> {
        let previous = (0..token).rfind(|&index| !self.is_block_comment(index))?;
        if self.tokens[previous].kind.ends_line() { None } else { Some(previous) }
    }

    /// Returns the first token after `token` in its line that is not a comment.
    pub(super) fn next_in_line(&self, token: usize) -> Option<usize> {
        let next = (token + 1..self.tokens.len()).find(|&index| !self.is_block_comment(index))?;
        if self.tokens[next].kind.ends_line() { None } else { Some(next) }
    }

    /// Returns the first token after `token` that is neither a comment nor a line break.
    pub(super) fn next_code(&self, token: usize) -> Option<usize> {
        (token + 1..self.tokens.len()).find(|&index| !is_trivia(self.tokens[index].kind))
    }

    fn is_block_comment(&self, token: usize) -> bool {
        self.tokens[token].kind == TokenKind::BlockComment
    }
}
