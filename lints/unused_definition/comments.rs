//! Decides which comments are removed with a definition. A comment stays if it may be about anything else.

use crate::span::Span;
use crate::syntax::comments::{looks_like_code, with_comments};
use crate::syntax::literal::is_trivia;
use crate::syntax::token::{Token, TokenKind};
use std::ops::Range;

/// Words which show that the first comments of a file are about the whole file, in lower case.
const ABOUT_FILE: [&str; 7] =
    ["allow-file", "copyright", "ignore-file", "licence", "license", "schema(", "spdx"];

/// Parts of the comments that tell a tool to ignore the next item. Such a comment must be removed with its
/// item, or it would apply to the item after it.
const DIRECTIVES: [&str; 5] = ["rf-lint:", "tflint-ignore:", ":ignore", ":skip", "nosemgrep"];

/// Returns the indices of the tokens of the definition of `name` at `span`, with the comments that are only
/// about this definition.
pub(super) fn with_own_comments(
    text: &str,
    tokens: &[Token],
    span: Span,
    name: &str,
) -> Range<usize> {
    let commented = with_comments(tokens, span);
    let definition_start = tokens.partition_point(|token| token.span.start < span.start);
    let comments_start = tokens[commented.start].span.start;
    let comments_above = text[comments_start as usize..span.start as usize].to_lowercase();

    let is_at_top = tokens[..commented.start].iter().all(|token| is_trivia(token.kind));
    if is_at_top && ABOUT_FILE.iter().any(|word| comments_above.contains(word)) {
        return definition_start..commented.end;
    }

    // The comments above stay if they are the heading of a group of items, or of the file.
    let mentions_name =
        name.to_lowercase().split(['_', '-']).all(|word| comments_above.contains(word));
    let is_heading = match next_item(tokens, commented.end) {
        Some(NextItem::Adjacent) => !is_sentence_about(name, &comments_above),
        // The first comment of a file often describes the whole file.
        _ if is_at_top => !mentions_name,
        // Blocks of the same type, such as `variable`, form a group even with blank lines between them.
        Some(NextItem::AfterBlankLine(keyword)) => {
            keyword.text(text) == tokens[definition_start].text(text) && !mentions_name
        }
        None => false,
    };

    let is_ruled = comments_above.lines().any(is_ruler);
    if let Some(start) =
        heading_of_only_item(text, tokens, commented.clone(), definition_start, is_ruled)
    {
        return start..commented.end;
    }

    // Only the comments below the last one that has to stay are removed.
    let mut indices_above = commented.start..definition_start;
    let Some(last_kept) = indices_above.rfind(|index| must_stay(tokens[*index], text, is_heading))
    else {
        return commented;
    };

    // The line break after a block comment stays with it.
    let line_break = usize::from(tokens[last_kept + 1].kind == TokenKind::Newline);
    last_kept + 1 + line_break..commented.end
}

/// Checks whether comments say something about `name`. A heading such as `# Network` can be that name too.
fn is_sentence_about(name: &str, comments: &str) -> bool {
    let mut words = comments
        .split(|c: char| !c.is_alphanumeric() && c != '_' && c != '-')
        .filter(|word| !word.is_empty());
    let is_name = |word: &str| word.eq_ignore_ascii_case(name);
    if name.contains(['_', '-']) {
        return words.any(is_name);
    }
    comments.contains(&format!("`{name}`"))
        || (words.next().is_some_and(is_name) && words.count() > 2)
}

/// Returns the first token of the heading of a section, if the item at `commented` is all that the section has.
/// Such a heading is set off by a ruler. `is_ruled` says whether that is in the item's own comments.
fn heading_of_only_item(
    text: &str,
    tokens: &[Token],
    commented: Range<usize>,
    definition_start: usize,
    is_ruled: bool,
) -> Option<usize> {
    let has_ruler = |token: &Token| token.kind.is_comment() && is_ruler(token.text(text));

    // The section has to end with the item: at another heading, or at the end of the body.
    let next = tokens[commented.end..].iter().find(|token| token.kind != TokenKind::Newline);
    if next.is_some_and(|next| !has_ruler(next) && next.kind != TokenKind::CloseBrace) {
        return None;
    }

    // The heading can be a paragraph of its own above the item.
    let mut start = commented.start;
    if !is_ruled {
        start = tokens[..start].iter().rposition(|token| token.kind != TokenKind::Newline)? + 1;
        start -= tokens[..start].iter().rev().take_while(|token| token.kind.is_comment()).count();
    }

    let heading = &tokens[start..definition_start];
    let starts_line = start == 0 || tokens[start - 1].kind.ends_line();
    let is_about_more = |token: &Token| {
        let comment = token.text(text).to_lowercase();
        looks_like_code(&comment) || ABOUT_FILE.iter().any(|word| comment.contains(word))
    };
    (starts_line && heading.iter().any(has_ruler) && !heading.iter().any(is_about_more))
        .then_some(start)
}

/// Checks whether a token above a removed definition is a comment that has to stay.
fn must_stay(token: Token, text: &str, is_in_heading: bool) -> bool {
    let comment = token.text(text);
    let is_directive = DIRECTIVES.iter().any(|part| comment.contains(part));
    token.kind.is_comment()
        && ((is_in_heading && !is_directive) || is_ruler(comment) || looks_like_code(comment))
}

/// An item that follows another one, and has no comment of its own.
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

/// Checks whether a comment is a line that sets off the heading of a section, such as `# -----`.
fn is_ruler(comment: &str) -> bool {
    let comment = comment.trim_end();
    let is_only_signs = comment.len() > 2 && comment.chars().all(|c| " #*-/=".contains(c));
    is_only_signs || ["#####", "-----", "=====", "*****"].iter().any(|line| comment.contains(line))
}
