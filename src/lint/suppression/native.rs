//! Suppressions in the comments of native syntax.
//!
//! A suppression on its own line, or before any code on its line, covers the next item or, inside a
//! value, the next element. In the middle of an element, it covers the next line. After code, it covers
//! its line, and each value or block that starts or ends in that line.
//!
//! An item is an attribute or a block, and the covered span is called the cover.
//!
//! ```hcl
//! # rf-lint: allow(NAME) covers the whole attribute
//! ports = [
//!   # rf-lint: allow(NAME) covers only the element `80`
//!   80,
//!   443, # rf-lint: allow(NAME) covers only this line
//!   { # rf-lint: allow(NAME) covers the object
//!     from = 8000
//!   },
//! ] # rf-lint: allow(NAME) covers the whole attribute
//! ```

use super::cursor::TokenCursor;
use super::format::{self, SkipPlacement};
use super::parse::AllowScope;
use super::removal::remove_comment;
use super::{Cover, Directives, parse, tflint};
use crate::fmt::skip::{AppliedSkip, applied_skips};
use crate::span::Span;
use crate::syntax::comments::strip_delimiters;
use crate::syntax::directives::{CommentPosition, SkipScope};
use crate::syntax::outline::{Item, Outline};
use crate::syntax::token::Token;
use std::cell::OnceCell;
use std::ops::Range;

/// Collects the suppressions in `text`. `custom_names` are the names of the custom lints.
pub(super) fn collect(
    text: &str,
    tokens: &[Token],
    outline: &Outline,
    custom_names: &[&'static str],
) -> Directives {
    let mut directives = Directives::default();
    let mut locator = CoverLocator::new(text, tokens, outline);

    for (index, token) in tokens.iter().enumerate() {
        if token.kind.is_comment() {
            collect_in_comment(index, &mut locator, custom_names, &mut directives);
        }
        locator.cursor.advance(index);
    }
    directives
}

/// Adds the suppressions and the errors in the token with the index `comment` to `directives`.
fn collect_in_comment(
    comment: usize,
    locator: &mut CoverLocator<'_>,
    custom_names: &[&'static str],
    directives: &mut Directives,
) {
    let CoverLocator { text, tokens, .. } = *locator;
    let (delimiter_length, content) = strip_delimiters(tokens[comment].text(text));
    let content_start = tokens[comment].span.start + delimiter_length as u32;
    let to_span = |range: Range<usize>| Span::from(range).shifted(content_start);
    let position = match locator.cursor.previous_code_on_line() {
        Some(_) => CommentPosition::AfterCode,
        None => CommentPosition::OwnLine,
    };

    let placement = |skip| locator.skip_placement(skip, comment);
    directives.format_errors.extend(format::check(content, position, &to_span, placement));

    if let Some(ignore) = tflint::parse(content)
        && let Cover::Span(cover) = locator.tflint_cover(comment, ignore.scope)
    {
        directives.add_tflint_ignore(&ignore, to_span(0..content.trim_end().len()), cover);
    }

    for parsed in parse::parse_comment(content, position, &to_span, custom_names) {
        let find_cover = |scope| locator.find_cover(comment, scope);
        directives.add(parsed, &to_span, find_cover, || remove_comment(text, tokens, comment));
    }
}

/// Checks whether a `comment`, with its delimiters, is a suppression of the built-in `lint`.
pub(crate) fn comment_allows(comment: &str, lint: &str) -> bool {
    let (_, content) = strip_delimiters(comment);

    parse::parse_comment(content, CommentPosition::AfterCode, &Span::from, &[])
        .into_iter()
        .filter_map(|directive| directive.content.into_allow())
        .flat_map(|allow| allow.names)
        .filter_map(|name| name.target)
        .any(|target| target.includes(lint))
}

/// The state for finding the code that the comments of a file apply to.
///
/// The parameter `comment` of its methods is the index of the token that `cursor` is at.
struct CoverLocator<'a> {
    text: &'a str,
    tokens: &'a [Token],
    items: ItemCursor<'a>,
    cursor: TokenCursor<'a>,
    /// The offsets of all `\n`, which are computed on demand.
    line_breaks: OnceCell<Vec<usize>>,
    /// The `rf-fmt: skip` comments that have an effect, which are computed on demand.
    applied_skips: OnceCell<Vec<AppliedSkip>>,
}

impl<'a> CoverLocator<'a> {
    fn new(text: &'a str, tokens: &'a [Token], outline: &'a Outline) -> Self {
        Self {
            text,
            tokens,
            items: ItemCursor { outline, next: 0, stack: Vec::new() },
            cursor: TokenCursor::new(tokens),
            line_breaks: OnceCell::new(),
            applied_skips: OnceCell::new(),
        }
    }

    /// Returns the code that a suppression in `comment` covers.
    fn find_cover(&mut self, comment: usize, scope: AllowScope) -> Cover {
        if scope == AllowScope::File {
            return self.file_cover(comment);
        }

        match self.cursor.previous_code_on_line() {
            Some(previous) => self.line_cover(previous),
            None => self.following_code_cover(comment),
        }
    }

    /// Returns the code that a `tflint-ignore` in `comment` covers: its own line and the next line.
    fn tflint_cover(&self, comment: usize, scope: AllowScope) -> Cover {
        if scope == AllowScope::File {
            return self.file_cover(comment);
        }

        let line = self.line_of(comment);
        Cover::Span(self.span_of_lines(line, line + 1))
    }

    /// Returns the whole file, unless `comment` comes after the name of the first item.
    fn file_cover(&self, comment: usize) -> Cover {
        let outline = self.items.outline;
        if !outline.is_empty() && outline.item(0).name < comment {
            return Cover::TooLate;
        }
        Cover::Span(Span::new(0, self.text.len()))
    }

    /// Returns the cover of a comment that follows the token `code` on its line.
    fn line_cover(&mut self, code: usize) -> Cover {
        let Some(item) = self.items.innermost(code) else { return Cover::Nothing };
        let line = self.line_of(code);

        if line == self.line_of(item.name) || line == self.line_of(item.end - 1) {
            return self.cover_up_to(item.name, item.end);
        }

        // The line is in the middle of a value, but can be the first or the last line of a nested value.
        let opening = self.cursor.start_of_brackets_closed_on_line();
        let closing = self.cursor.end_of_brackets_opened_on_line();
        let first_line = opening.map_or(line, |bracket| self.line_of(bracket));
        let last_line = closing.map_or(line, |bracket| self.line_of(bracket));
        Cover::Span(self.span_of_lines(first_line, last_line))
    }

    /// Returns the span from `comment` to the end of the next item or element.
    fn following_code_cover(&mut self, comment: usize) -> Cover {
        let Some(next) = self.cursor.next_code(comment) else { return Cover::Nothing };

        if let Some(item) = self.items.starting_at(next) {
            return self.cover_up_to(comment, item.end);
        }

        // Without an item, only an element of a value can follow.
        if !self.items.is_in_attribute(comment) || self.tokens[next].kind.closes() {
            return Cover::Nothing;
        }

        if !self.cursor.is_at_start_of_element() {
            return self.next_line_cover(comment, next);
        }
        let end_of_element = self.cursor.end_of_element(next);
        self.cover_up_to(comment, end_of_element)
    }

    /// Returns the cover from the token `first` up to the token `end`, with the comments that follow in the
    /// last line.
    fn cover_up_to(&mut self, first: usize, end: usize) -> Cover {
        let start = self.tokens[first].span.start;
        let end = self.cursor.end_with_comments(end, self.text);
        Cover::Span(Span { start, end })
    }

    /// Returns the cover of a comment in the middle of an element: the line of the token `next`, and each
    /// value that starts in that line.
    fn next_line_cover(&mut self, comment: usize, next: usize) -> Cover {
        let last_token = self.cursor.end_of_line_with_brackets(next);
        Cover::Span(self.span_of_lines(self.line_of(comment), self.line_of(last_token)))
    }

    /// Returns whether a comment for the formatter has an effect.
    fn skip_placement(&self, skip: SkipScope, comment: usize) -> SkipPlacement {
        let has_effect = match skip {
            SkipScope::File => !matches!(self.file_cover(comment), Cover::TooLate),
            SkipScope::Item => {
                let skips =
                    self.applied_skips.get_or_init(|| applied_skips(self.text, self.tokens));
                skips.binary_search_by_key(&comment, |skip| skip.comment).is_ok()
            }
        };
        if has_effect { SkipPlacement::Valid } else { SkipPlacement::Misplaced }
    }

    /// Returns the index of the line in which the token with the index `token` starts.
    fn line_of(&self, token: usize) -> usize {
        let offset = self.tokens[token].span.start as usize;
        self.line_breaks().partition_point(|line_break| *line_break < offset)
    }

    /// Returns the span from the start of the line `first` to the end of the line `last`, with its line break.
    fn span_of_lines(&self, first: usize, last: usize) -> Span {
        let breaks = self.line_breaks();
        let start = breaks[..first].last().map_or(0, |line_break| line_break + 1);
        let end = breaks.get(last).map_or(self.text.len(), |line_break| line_break + 1);
        Span::new(start, end)
    }

    fn line_breaks(&self) -> &[usize] {
        self.line_breaks.get_or_init(|| memchr::memchr_iter(b'\n', self.text.as_bytes()).collect())
    }
}

/// A cursor for finding the items that enclose a token. Tokens must be looked up in order.
struct ItemCursor<'a> {
    outline: &'a Outline,
    /// The first item that begins after the last token that was looked up.
    next: usize,
    /// The items before `next` that may not have ended yet.
    stack: Vec<usize>,
}

impl<'a> ItemCursor<'a> {
    /// Returns the innermost item that contains the token with the index `token`.
    fn innermost(&mut self, token: usize) -> Option<&'a Item> {
        while self.next < self.outline.len() && self.outline.item(self.next).name <= token {
            self.stack.push(self.next);
            self.next += 1;
        }

        while let Some(&top) = self.stack.last() {
            let item = self.outline.item(top);
            if token < item.end {
                return Some(item);
            }
            self.stack.pop();
        }
        None
    }

    fn is_in_attribute(&mut self, token: usize) -> bool {
        self.innermost(token).is_some_and(|item| !item.is_block())
    }

    /// Returns the item whose name is the token with the index `token`, by binary search.
    fn starting_at(&self, token: usize) -> Option<&'a Item> {
        let item = self.outline.item(self.outline.last_starting_by(token)?);
        if item.name == token { Some(item) } else { None }
    }
}
