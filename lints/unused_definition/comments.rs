//! Decides which comments are removed with a definition. A comment stays if it may be about anything else.
//!
//! If `zone` is unused, the second comment is removed with it. The banner stays, since its section has another item.
//!
//! ```hcl
//! # ----- Network -----
//! # The zone of the server.
//! variable "zone" {}
//!
//! # The region of the server.
//! variable "region" {}
//! ```

use crate::span::Span;
use crate::syntax::comments::{FILE_HEADER_WORDS, is_ruler, looks_like_code, with_comments};
use crate::syntax::directives::belongs_to_item;
use crate::syntax::literal::is_trivia;
use crate::syntax::token::{Token, TokenKind};
use crate::text::is_name_part;
use std::ops::Range;

/// Returns the indices of the tokens of the definition of `name` at `span`, with the comments that are only
/// about this definition.
pub(super) fn with_own_comments(
    text: &str,
    tokens: &[Token],
    span: Span,
    name: &str,
) -> Range<usize> {
    let definition = CommentedDefinition::new(text, tokens, span, name);
    definition.first_removed_token()..definition.range.end
}

/// A definition with the comments directly above it and on its last line.
struct CommentedDefinition<'a> {
    /// The text of the file.
    text: &'a str,
    /// The tokens of the file.
    tokens: &'a [Token],
    name: &'a str,
    /// The index of the first token of the definition itself.
    start: usize,
    /// The indices of the tokens of the definition and its comments.
    range: Range<usize>,
    /// The text of the comments above the definition, in lower case.
    comments_above: String,
    /// Whether it is the first item of the file.
    is_first_item: bool,
}

impl<'a> CommentedDefinition<'a> {
    fn new(text: &'a str, tokens: &'a [Token], span: Span, name: &'a str) -> Self {
        let range = with_comments(tokens, span);
        let comments_start = tokens[range.start].span.start;

        Self {
            text,
            tokens,
            name,
            start: tokens.partition_point(|token| token.span.start < span.start),
            comments_above: text[comments_start as usize..span.start as usize].to_lowercase(),
            is_first_item: tokens[..range.start].iter().all(|token| is_trivia(token.kind)),
            range,
        }
    }

    /// Returns the index of the first token that is removed with the definition.
    fn first_removed_token(&self) -> usize {
        // # Copyright 2024 Acme
        if self.is_first_item && is_about_file(&self.comments_above) {
            return self.start;
        }
        if let Some(banner_start) = self.banner_of_own_section() {
            return banner_start;
        }

        // Only the comments below the last comment that has to stay are removed.
        let Some(last_kept) = self.last_kept_comment() else { return self.range.start };

        // The line break after a block comment stays with it.
        let next = last_kept + 1;
        if self.tokens[next].kind == TokenKind::Newline { next + 1 } else { next }
    }

    /// Returns the index of the last comment above the definition that has to stay.
    fn last_kept_comment(&self) -> Option<usize> {
        let is_heading = self.comments_are_heading();

        (self.range.start..self.start).rfind(|&index| {
            let token = self.tokens[index];
            if !token.kind.is_comment() {
                return false;
            }

            let comment = token.text(self.text);
            (is_heading && !belongs_to_item(comment))
                || is_ruler(comment)
                || looks_like_code(comment)
        })
    }

    /// Checks whether the comments above the definition are the heading of a group of items, or of the file.
    fn comments_are_heading(&self) -> bool {
        match next_item(self.tokens, self.range.end) {
            Some(NextItem::Adjacent) => !is_sentence_about(self.name, &self.comments_above),
            // The first comment of a file often describes the whole file.
            _ if self.is_first_item => !self.comments_mention_name(),
            // Blocks of the same type, such as `variable`, form a group even with blank lines between them.
            Some(NextItem::AfterBlankLine(keyword)) => {
                keyword.text(self.text) == self.tokens[self.start].text(self.text)
                    && !self.comments_mention_name()
            }
            None => false,
        }
    }

    /// Checks whether the comments above contain all words of the name, as `# Zone of the server` for `server_zone`.
    fn comments_mention_name(&self) -> bool {
        self.name.to_lowercase().split(['_', '-']).all(|word| self.comments_above.contains(word))
    }

    /// Returns the index of the first token of a banner, if the definition is the only item in its section. A banner
    /// is a heading with a [ruler](is_ruler).
    fn banner_of_own_section(&self) -> Option<usize> {
        let Self { text, tokens, .. } = *self;
        let is_ruler_comment =
            |token: &Token| token.kind.is_comment() && is_ruler(token.text(text));

        // The section has to end with the definition: at another banner, or at the end of the body.
        let after = &tokens[self.range.end..];
        if let Some(next) = after.iter().find(|token| token.kind != TokenKind::Newline)
            && !is_ruler_comment(next)
            && next.kind != TokenKind::CloseBrace
        {
            return None;
        }

        // The banner can be a paragraph of its own above the definition and its comments.
        let banner_start = if self.comments_above.lines().any(is_ruler) {
            self.range.start
        } else {
            start_of_comments_before(tokens, self.range.start)?
        };

        // A comment at the end of a line belongs to the previous item.
        if banner_start > 0 && !tokens[banner_start - 1].kind.ends_line() {
            return None;
        }

        let banner = &tokens[banner_start..self.start];
        let is_about_other_code = |token: &Token| {
            let comment = token.text(text).to_lowercase();
            looks_like_code(&comment) || is_about_file(&comment)
        };
        if !banner.iter().any(is_ruler_comment) || banner.iter().any(is_about_other_code) {
            return None;
        }
        Some(banner_start)
    }
}

/// Skips the blank lines before the token at `index`, and returns the index of the first comment directly above them.
fn start_of_comments_before(tokens: &[Token], index: usize) -> Option<usize> {
    let end = tokens[..index].iter().rposition(|token| token.kind != TokenKind::Newline)? + 1;
    let comment_count =
        tokens[..end].iter().rev().take_while(|token| token.kind.is_comment()).count();
    Some(end - comment_count)
}

/// Checks whether `comments` are a sentence about `name`. It is not enough that they contain the name, since a
/// heading such as `# Network` can consist of it.
fn is_sentence_about(name: &str, comments: &str) -> bool {
    let mut words = comments.split(|c| !is_name_part(c)).filter(|word| !word.is_empty());
    let is_name = |word: &str| word.eq_ignore_ascii_case(name);

    // A name such as `server_zone` is not an ordinary word.
    if name.contains(['_', '-']) {
        return words.any(is_name);
    }

    // # Selects the `zone`.
    if comments.contains(&format!("`{name}`")) {
        return true;
    }

    // # Zone of the server.
    words.next().is_some_and(is_name) && words.count() > 2
}

/// Checks whether comments in lower case are about the whole file.
fn is_about_file(comments: &str) -> bool {
    FILE_HEADER_WORDS.iter().any(|word| comments.contains(word))
}

/// An item that follows the definition, and has no comment of its own.
enum NextItem {
    /// An item on the next line.
    Adjacent,
    /// An item after a blank line, with its first token.
    AfterBlankLine(Token),
}

/// Returns the item that follows a definition, where `end` is the index of the token after the definition.
/// Returns `None` if a comment or the end of the body comes first.
fn next_item(tokens: &[Token], end: usize) -> Option<NextItem> {
    let line_breaks =
        tokens[end..].iter().take_while(|token| token.kind == TokenKind::Newline).count();
    let next = tokens.get(end + line_breaks)?;
    if next.kind != TokenKind::Identifier {
        return None;
    }

    // A line comment contains its line break.
    let ends_with_line_break = usize::from(tokens[end - 1].kind.ends_line());
    Some(match line_breaks + ends_with_line_break {
        1 => NextItem::Adjacent,
        _ => NextItem::AfterBlankLine(*next),
    })
}
