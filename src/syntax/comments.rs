//! Comments that belong to an item: directly above it and on the same line.

use super::lexer::lex;
use super::token::{Token, TokenKind};
use crate::span::Span;
use std::ops::Range;

/// Returns a text in native syntax without its comments. It may have syntax errors.
pub(crate) fn without_comments(text: &str) -> String {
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
pub fn with_comments(tokens: &[Token], span: Span) -> Range<usize> {
    let first = tokens.partition_point(|token| token.span.start < span.start);
    let end = tokens.partition_point(|token| token.span.end <= span.end);
    let beside = tokens[end..].iter().take_while(|token| token.kind.is_comment()).count();
    // A line comment ends the line.
    let line = tokens[end..end + beside].iter().position(|t| t.kind == TokenKind::LineComment);
    above(tokens, first)..end + line.map_or(beside, |n| n + 1)
}

/// Returns the first token of the comments that belong to the item whose name is token `first`: the
/// comment lines directly above it, and the comments before it on the same line.
pub fn above(tokens: &[Token], first: usize) -> usize {
    let begins_line = |n: usize| n == 0 || tokens[n - 1].kind.ends_line();
    let mut start = first;
    while start > 0 && tokens[start - 1].kind == TokenKind::BlockComment {
        start -= 1;
    }

    while start > 0 && begins_line(start) {
        // Comments on the line above, if it contains nothing else.
        let mut line = start - 1;
        if tokens[line].kind == TokenKind::Newline {
            match line.checked_sub(1) {
                Some(n) if tokens[n].kind == TokenKind::BlockComment => line = n,
                _ => break,
            }
        }
        while line > 0 && tokens[line - 1].kind == TokenKind::BlockComment {
            line -= 1;
        }

        if !begins_line(line) {
            break;
        }
        start = line;
    }
    start
}

/// Checks whether a comment has a line that looks like HCL, such as `# port = 80`, `# locals {` or `# ]`.
pub(crate) fn looks_like_code(comment: &str) -> bool {
    comment.lines().any(|line| {
        let line = line.trim_matches(|c: char| c.is_whitespace() || "#/*".contains(c));
        let is_name = |name: &str| {
            !name.is_empty() && name.chars().all(|c| c.is_alphanumeric() || "_-\"".contains(c))
        };

        let is_attribute = line.split_once('=').is_some_and(|(name, _)| is_name(name.trim_end()));
        is_attribute || line.ends_with(['{', '[', '(', '}']) || line.starts_with(['}', ']', ')'])
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::syntax::lexer::lex;

    #[test]
    fn comments_belong_to_the_adjacent_item() {
        for (text, with) in [
            ("# p\n\n# a\n/* b */\nx = 1 # c\n# d\n", "# a\n/* b */\nx = 1 # c\n"),
            ("y = 2 # p\nx = 1\n", "x = 1"),
            ("b { # p\n  /* a */ x = 1 /* b */ // c\r\n}\n", "/* a */ x = 1 /* b */ // c\r\n"),
            ("y { /* p */ }\nx = 1", "x = 1"),
        ] {
            let tokens = lex(text);
            let at = text.find("x = 1").expect("the item");
            let found = &tokens[with_comments(&tokens, Span::new(at, at + 5))];
            let first = found[0];
            let last = found[found.len() - 1];
            assert_eq!(&text[first.span.to(last.span).range()], with, "{text:?}");
        }
    }
}
