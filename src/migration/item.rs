//! The names, the comments and the extent of an attribute or a block in the text.

use crate::span::Span;
use crate::syntax::comments::with_comments;
use crate::syntax::document::{Document, Node};
use crate::syntax::selections::{SelectionChain, selections};
use crate::syntax::token::{Token, TokenKind};
use std::borrow::Cow;
use std::ops::Range;

/// Returns the name of an item, or the type that a `dynamic` block generates.
pub(crate) fn setting_name(item: Node<'_>) -> Cow<'_, str> {
    match item.dynamic_blocks().next() {
        Some(dynamic) => dynamic.label.text,
        None => item.name(),
    }
}

/// Returns the span of the name of an item, or of the label of a `dynamic` block.
pub(super) fn name_span(item: Node<'_>) -> Span {
    match item.dynamic_blocks().next() {
        Some(dynamic) => dynamic.label_span(),
        None => item.name_span(),
    }
}

/// Returns the span of an item without its name: ` = 1` in `a = 1`.
pub(super) fn span_after_name(item: Node<'_>) -> Span {
    Span { start: item.name_span().end, end: item.extent().end }
}

/// Returns the span between the braces of a block that has neither labels nor comments before them.
pub(super) fn span_between_braces(block: Node<'_>) -> Option<Span> {
    let after_type = tokens_in(block, block.extent()).nth(1)?;
    if after_type.kind != TokenKind::OpenBrace {
        return None;
    }
    Some(Span { start: after_type.span.end, end: block.extent().end - 1 })
}

/// Returns the tokens of the file of a node. A file in JSON has none, and is never rewritten.
fn file_tokens(node: Node<'_>) -> &[Token] {
    match node.document() {
        Document::Native { tokens, .. } => tokens,
        Document::Json { .. } => &[],
    }
}

fn tokens_in(node: Node<'_>, span: Span) -> impl Iterator<Item = &Token> {
    let tokens = file_tokens(node);
    let first = tokens.partition_point(|token| token.span.start < span.start);
    tokens[first..].iter().take_while(move |token| token.span.start < span.end)
}

/// Returns the comments at a span in the file of a node, without their line breaks.
pub(super) fn comments_in(node: Node<'_>, span: Span) -> Vec<&str> {
    tokens_in(node, span)
        .filter(|token| token.kind.is_comment())
        .map(|comment| node.text(comment.span).trim_end())
        .collect()
}

pub(super) fn has_comments_in_value(attribute: Node<'_>) -> bool {
    tokens_in(attribute, attribute.value_span()).any(|token| token.kind.is_comment())
}

/// Returns the span of an item with the comments directly above and after it, without the last line break.
pub(super) fn extent_with_comments(item: Node<'_>) -> Span {
    let tokens = file_tokens(item);
    let range = with_comments(tokens, item.extent());
    let span = tokens[range.start].span.to(tokens[range.end - 1].span);

    let length = item.text(span).trim_end_matches(['\r', '\n']).len();
    Span { start: span.start, end: span.start + length as u32 }
}

/// Returns the heading of an item: the comments that a blank line separates from it, with that blank line.
///
/// ```hcl
/// # This is the heading.
///
/// # This comment belongs to the item.
/// port = 80
/// ```
pub(super) fn heading_of(item: Node<'_>) -> &str {
    item.text(Span { end: extent_with_comments(item).start, ..extent_with_heading(item) })
}

/// Returns the span of an item with its comments and its [heading](heading_of).
pub(super) fn extent_with_heading(item: Node<'_>) -> Span {
    let tokens = file_tokens(item);
    let Range { start, end } = with_comments(tokens, item.extent());
    let previous_code = tokens[..start]
        .iter()
        .rposition(|token| token.kind != TokenKind::Newline && !token.kind.is_comment())
        .unwrap_or(0);

    // A comment in the last line of the previous item belongs to the previous item.
    let first_comment = (previous_code..start)
        .skip_while(|&index| !tokens[index].kind.ends_line())
        .skip(1)
        .find(|&index| tokens[index].kind.is_comment());

    tokens[first_comment.unwrap_or(start)].span.to(tokens[end - 1].span)
}

/// Returns the selections in all values of a block, unless a value cannot be parsed.
pub(super) fn selections_in(block: Node<'_>) -> Option<Vec<SelectionChain>> {
    let mut in_block = Vec::new();
    for item in block.items().iter() {
        if item.is_block() {
            in_block.extend(selections_in(item)?);
        } else {
            in_block.extend(selections(&item.tree()?));
        }
    }
    Some(in_block)
}
