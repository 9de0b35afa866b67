//! The fix for a block that is an exact copy of an earlier block.

use super::block::label_texts;
use crate::diagnostic::edit::Edit;
use crate::span::Span;
use crate::syntax::document::{Block, BodyRef, Document};
use crate::syntax::edit::Comments;
use crate::syntax::json::{Kind, Property, Value};
use crate::syntax::token::{Token, TokenKind};

/// Returns the edit that removes `block`, if it is identical to `original` and nothing is lost.
pub(super) fn removal_of_copy(
    document: Document<'_>,
    original: &Block<'_>,
    block: &Block<'_>,
) -> Option<Edit> {
    if !is_copy(document, original, block) {
        return None;
    }

    let item = match document {
        Document::Native { .. } => document.edit(block.span),
        Document::Json { value, .. } => document.edit(outermost_span(value, block)?),
    };

    // A comment on its line may say why it's there.
    if item.shares_line() { None } else { item.remove(Comments::TakeInside) }
}

/// Checks whether two blocks are identical. A native block with comments is not a copy.
fn is_copy(document: Document<'_>, original: &Block<'_>, block: &Block<'_>) -> bool {
    if label_texts(original).ne(label_texts(block)) {
        return false;
    }

    match (document, original.body, block.body) {
        (
            Document::Native { text, tokens, outline },
            BodyRef::Native(Some(original_index)),
            BodyRef::Native(Some(block_index)),
        ) => {
            let original_tokens = &tokens[outline.item(original_index).tokens()];
            let block_tokens = &tokens[outline.item(block_index).tokens()];

            !block_tokens.iter().any(|token| token.kind.is_comment())
                && spellings(text, original_tokens).eq(spellings(text, block_tokens))
        }
        (Document::Json { text, .. }, BodyRef::Json(original_body), BodyRef::Json(body)) => {
            is_same_json(text, original_body, body)
        }
        _ => false,
    }
}

/// Returns the kind and the text of each token, except for line breaks.
fn spellings<'t>(text: &'t str, tokens: &'t [Token]) -> impl Iterator<Item = (TokenKind, &'t str)> {
    tokens
        .iter()
        .filter(|token| token.kind != TokenKind::Newline)
        .map(|token| (token.kind, token.text(text)))
}

/// Checks whether two JSON values in `text` are the same except for whitespace.
fn is_same_json(text: &str, left: &Value, right: &Value) -> bool {
    let name = |property: &Property| property.name.raw(text);

    let mut pending = vec![(left, right)];
    while let Some((left, right)) = pending.pop() {
        match (&left.kind, &right.kind) {
            (Kind::Object(left), Kind::Object(right)) => {
                if left.iter().map(name).ne(right.iter().map(name)) {
                    return false;
                }
                pending.extend(
                    left.iter().zip(right).map(|(left, right)| (&left.value, &right.value)),
                );
            }
            (Kind::Array(left), Kind::Array(right)) => {
                if left.len() != right.len() {
                    return false;
                }
                pending.extend(left.iter().zip(right));
            }
            _ => {
                if left.spelling(text) != right.spelling(text) {
                    return false;
                }
            }
        }
    }
    true
}

/// Returns the span of the largest part of a JSON document that contains only `block`. To remove
/// the block with the port 443, this is the whole property `"https"`:
///
/// ```json
/// { "listener": { "http": { "port": 80 }, "https": [{ "port": 443 }] } }
/// ```
fn outermost_span(root: &Value, block: &Block<'_>) -> Option<Span> {
    let mut outermost = None;
    let mut value = root;

    while value.span != block.span {
        let child = JsonChild::around(value, block.span)?;

        // The objects above the property of the block type belong to enclosing blocks, and stay.
        let is_block_type = child.name == Some(block.block_type.span);
        let is_below_block_type = outermost.is_some();
        if is_block_type || (is_below_block_type && child.has_siblings) {
            outermost = Some(child.span);
        }

        if child.span == block.span {
            break;
        }
        value = child.value;
    }
    outermost
}

/// A property of a JSON object, or an element of an array.
struct JsonChild<'v> {
    span: Span,
    /// Span of the name of a property.
    name: Option<Span>,
    value: &'v Value,
    has_siblings: bool,
}

impl<'v> JsonChild<'v> {
    /// Returns the child of `parent` that contains `span`.
    fn around(parent: &'v Value, span: Span) -> Option<Self> {
        if let Some(properties) = parent.as_object() {
            let property = properties.iter().find(|property| property.span().covers(span))?;
            return Some(Self {
                span: property.span(),
                name: Some(property.name.span),
                value: &property.value,
                has_siblings: properties.len() > 1,
            });
        }

        let elements = parent.as_array()?;
        let element = elements.iter().find(|element| element.span.covers(span))?;
        Some(Self {
            span: element.span,
            name: None,
            value: element,
            has_siblings: elements.len() > 1,
        })
    }
}
