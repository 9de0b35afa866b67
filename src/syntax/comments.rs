//! Comments that belong to an item: directly above it and on the same line.

use super::lexer::lex;
use super::token::{Token, TokenKind};
use crate::span::Span;
use crate::text::is_name_part;
use std::ops::Range;

/// Words which show that the first comments of a file are about the whole file, in lower case.
pub(crate) const FILE_HEADER_WORDS: [&str; 7] =
    ["allow-file", "copyright", "ignore-file", "licence", "license", "schema(", "spdx"];

/// The characters in the delimiters of comments. People also repeat them as decoration.
pub(crate) const SIGNS: [char; 3] = ['#', '/', '*'];

/// Returns the length of the opening delimiter of a comment, and its text without delimiters.
pub(crate) fn strip_delimiters(comment: &str) -> (usize, &str) {
    if let Some(block) = comment.strip_prefix("/*") {
        return ("/*".len(), block.trim_suffix("*/"));
    }

    let delimiter = if comment.starts_with('#') { "#" } else { "//" };
    (delimiter.len(), comment.get(delimiter.len()..).unwrap_or_default().trim_end())
}

/// Returns the text of a comment without its delimiters, even repeated ones like `##` and `/**`.
pub(crate) fn comment_text(comment: &str) -> &str {
    let (_, content) = strip_delimiters(comment);
    content.trim_start_matches(SIGNS)
}

/// Returns a text in native syntax without its comments. It may have syntax errors.
pub(crate) fn without_comments(text: &str) -> String {
    // A text without these characters has no comments, and does not have to be lexed.
    if memchr::memchr2(b'#', b'/', text.as_bytes()).is_none() {
        return text.to_owned();
    }

    let mut code = String::with_capacity(text.len());
    let mut start = 0;
    for comment in lex(text).iter().filter(|token| token.kind.is_comment()) {
        code.push_str(&text[start..comment.span.start as usize]);
        code.push(' ');
        start = comment.span.end as usize;
    }
    code + &text[start..]
}

/// Returns the tokens of the item at `span`, with the comment lines directly above it and the
/// comments after it on its last line.
pub(crate) fn with_comments(tokens: &[Token], span: Span) -> Range<usize> {
    let first = tokens.partition_point(|token| token.span.start < span.start);
    let mut end = tokens.partition_point(|token| token.span.end <= span.end);

    while let Some(token) = tokens.get(end)
        && token.kind.is_comment()
    {
        end += 1;
        if token.kind.ends_line() {
            break;
        }
    }
    above(tokens, first)..end
}

/// Returns the first token of the comments that belong to the item whose name is token `first`: the
/// comment lines directly above it, and the comments before it on the same line.
pub(crate) fn above(tokens: &[Token], first: usize) -> usize {
    let mut start = skip_block_comments_backwards(tokens, first);
    while let Some(line_start) = comment_line_before(tokens, start) {
        start = line_start;
    }
    start
}

/// Returns the first token of the line that ends right before the token `next`, if that line
/// contains comments and nothing else.
fn comment_line_before(tokens: &[Token], next: usize) -> Option<usize> {
    let last_comment = match &tokens[..next] {
        // # comment
        [.., last] if last.kind == TokenKind::LineComment => next - 1,
        // /* comment */
        [.., comment, last]
            if comment.kind == TokenKind::BlockComment && last.kind == TokenKind::Newline =>
        {
            next - 2
        }
        _ => return None,
    };

    let first_comment = skip_block_comments_backwards(tokens, last_comment);
    let starts_line = first_comment == 0 || tokens[first_comment - 1].kind.ends_line();
    starts_line.then_some(first_comment)
}

/// Returns the first of the block comments right before the token `index`, or `index` if there is none.
fn skip_block_comments_backwards(tokens: &[Token], mut index: usize) -> usize {
    while index > 0 && tokens[index - 1].kind == TokenKind::BlockComment {
        index -= 1;
    }
    index
}

/// Checks whether a comment is a line that sets off the heading of a section, such as `# -----`.
pub(crate) fn is_ruler(comment: &str) -> bool {
    let comment = comment.trim_end();
    (comment.len() > 2 && has_only_signs(comment))
        || ["#####", "-----", "=====", "*****"].iter().any(|line| comment.contains(line))
}

/// Checks whether a comment has no text, such as `#` or `# ===`.
pub(crate) fn has_only_signs(comment: &str) -> bool {
    comment.trim_end().chars().all(|c| " #*-/=".contains(c))
}

/// Checks whether a comment has a line that looks like HCL, such as `# port = 80`, `# locals {` or `# ]`.
pub(crate) fn looks_like_code(comment: &str) -> bool {
    comment.lines().any(is_line_of_code)
}

fn is_line_of_code(line: &str) -> bool {
    let line = line.trim_matches(|c: char| c.is_whitespace() || SIGNS.contains(&c));
    let is_attribute = line.split_once('=').is_some_and(|(name, _)| is_key(name.trim_end()));
    is_attribute || line.ends_with(['{', '[', '(', '}']) || line.starts_with(['}', ']', ')'])
}

/// Checks whether a text is a single name, with or without quotes.
fn is_key(text: &str) -> bool {
    !text.is_empty() && text.chars().all(|c| is_name_part(c) || c == '"')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn comments_belong_to_the_adjacent_item() {
        for (text, expected) in [
            ("# p\n\n# a\n/* b */\nx = 1 # c\n# d\n", "# a\n/* b */\nx = 1 # c\n"),
            ("y = 2 # p\nx = 1\n", "x = 1"),
            ("b { # p\n  /* a */ x = 1 /* b */ // c\r\n}\n", "/* a */ x = 1 /* b */ // c\r\n"),
            ("y { /* p */ }\nx = 1", "x = 1"),
        ] {
            let tokens = lex(text);
            let start = text.find("x = 1").expect("the item");
            let range = with_comments(&tokens, Span::new(start, start + 5));
            let first = tokens[range.start];
            let last = tokens[range.end - 1];
            assert_eq!(&text[first.span.to(last.span).range()], expected, "{text:?}");
        }
    }
}
