//! Questions about the lines of a text, and the indentation of code.

use crate::span::Span;
use crate::syntax::lexer::{BYTE_ORDER_MARK, lex};
use crate::syntax::token::{Token, TokenKind};
use std::ops::Range;

/// Returns the line break of the first line, or `\n` if there is only one line.
pub(crate) fn line_break(text: &str) -> &'static str {
    match text.split_once('\n') {
        Some((first_line, _)) if first_line.ends_with('\r') => "\r\n",
        _ => "\n",
    }
}

/// Returns the spaces and tabs at the start of the line that contains `offset`.
pub(crate) fn indent_at(text: &str, offset: u32) -> &str {
    let start = text[..offset as usize].rfind('\n').map_or(0, |line_end| line_end + 1);
    let line = &text[start..];
    &line[..line.len() - line.trim_start_matches([' ', '\t']).len()]
}

/// Returns native `code` with `next_line`, a line break and an indentation, in place of each of its line breaks and the
/// `old_indent` after it. The lines of a heredoc are part of its value, so they stay as they are.
pub(super) fn reindent(code: &str, old_indent: &str, next_line: &str) -> String {
    // A heredoc at the end needs a line break.
    let code = format!("{}\n", code.trim_end());
    let tokens = lex(&code);

    let mut result = String::with_capacity(code.len());
    let mut start = 0;
    for [token, next] in tokens.array_windows().filter(|[token, _]| token.kind.ends_line()) {
        let end = token.span.end as usize;
        result += code[start..end].trim_end_matches(['\r', '\n']);
        if next.kind == TokenKind::Newline {
            result += next_line.trim_end_matches([' ', '\t']);
            start = next.span.start as usize;
        } else {
            result += next_line;
            start = if code[end..].starts_with(old_indent) { end + old_indent.len() } else { end };
        }
    }
    result + code[start..].trim_end()
}

/// Returns the indexes of the tokens that start in a span.
pub(crate) fn tokens_in(tokens: &[Token], span: Span) -> Range<usize> {
    let index_at = |offset| tokens.partition_point(|token| token.span.start < offset);
    index_at(span.start)..index_at(span.end)
}

/// Returns the index of the token after the innermost bracket that is open at `inner_index`, or 0.
pub(super) fn body_start(tokens: &[Token], inner_index: usize) -> usize {
    let mut depth = 0_i32;
    for index in (0..inner_index).rev() {
        depth += tokens[index].kind.nesting();
        if depth > 0 {
            return index + 1;
        }
    }
    0
}

pub(super) fn kind_at(tokens: &[Token], index: usize) -> Option<TokenKind> {
    tokens.get(index).map(|token| token.kind)
}

pub(super) fn starts_line(tokens: &[Token], index: usize) -> bool {
    index == 0 || tokens[index - 1].kind.ends_line()
}

/// Checks whether the token at `index` is a newline, or the file ends there.
pub(super) fn ends_at_newline(tokens: &[Token], index: usize) -> bool {
    kind_at(tokens, index).is_none_or(|kind| kind == TokenKind::Newline)
}

/// Returns the offset after the `leading` tokens of `text`. A byte order mark is always skipped.
pub(super) fn offset_after(text: &str, leading: &[Token]) -> usize {
    match leading.last() {
        Some(token) => token.span.end as usize,
        None => text.len() - text.trim_prefix(BYTE_ORDER_MARK).len(),
    }
}
