//! Attributes and blocks as a schema reads them, with their names and labels. Only a schema can tell which properties
//! of JSON are blocks, so code without one uses [`Node`](super::Node).

use super::{BodyRef, ValueRef, json};
use crate::span::{Name, Span};
use crate::syntax::literal::unescape;
use crate::syntax::outline::Outline;
use crate::syntax::token::{Token, TokenKind};
use std::borrow::Cow;

/// Attribute or block in a document.
#[derive(Clone, Debug)]
pub(crate) enum Item<'t> {
    /// Attribute.
    Attribute(Attribute<'t>),
    /// Block.
    Block(Block<'t>),
}

/// Attribute in a document.
#[derive(Clone, Debug)]
pub(crate) struct Attribute<'t> {
    /// Name of the attribute. In JSON, its span includes the quotes.
    pub(crate) name: Name<'t>,
    /// Span from the name to the end of the value.
    pub(crate) span: Span,
    /// Value of the attribute.
    pub(crate) value: ValueRef<'t>,
}

/// Block in a document.
#[derive(Clone, Debug)]
pub(crate) struct Block<'t> {
    /// Type of the block. In JSON, its span includes the quotes.
    #[expect(clippy::struct_field_names, reason = "that is its name in HCL's specification")]
    pub(crate) block_type: Name<'t>,
    /// Labels of the block. Their spans include the quotes, if there are any.
    pub(crate) labels: Vec<Name<'t>>,
    /// Span from the type to the last label. In JSON, the name of the innermost property that
    /// contains the block, or the opening brace of the body if the property contains an array of
    /// several blocks.
    pub(crate) header: Span,
    /// Span of the whole block. In JSON, the innermost property that contains the block, or only
    /// the body if it is in an array.
    pub(crate) span: Span,
    /// Body of the block.
    pub(crate) body: BodyRef<'t>,
}

impl<'t> Item<'t> {
    /// Returns the name of an attribute or the type of a block.
    pub(crate) fn name(&self) -> &Name<'t> {
        match self {
            Self::Attribute(attribute) => &attribute.name,
            Self::Block(block) => &block.block_type,
        }
    }
}

impl Block<'_> {
    /// Checks whether the block is an empty JSON object without labels. If a label is missing, such
    /// an object does not contain a body.
    pub(crate) fn is_bare(&self, text: &str) -> bool {
        matches!(self.body, BodyRef::Json(value) if json::is_empty(text, value))
            && self.labels.is_empty()
    }
}

/// Reads the item with this `index` in the outline.
#[inline]
pub(crate) fn native_item<'t>(
    text: &'t str,
    tokens: &'t [Token],
    outline: &Outline,
    index: usize,
) -> Item<'t> {
    let item = outline.item(index);
    let token = tokens[item.name];
    let name = Name { text: Cow::Borrowed(token.text(text)), span: token.span };
    let span = item.span(tokens);

    if !item.is_block() {
        let value = ValueRef::Native(&tokens[item.inside(tokens)]);
        return Item::Attribute(Attribute { name, span, value });
    }

    let labels = if item.labels().is_empty() {
        Vec::new()
    } else {
        read_labels(text, &tokens[item.labels()])
    };
    let header = match labels.last() {
        Some(last_label) => name.span.to(last_label.span),
        None => name.span,
    };
    let body = BodyRef::Native(Some(index));
    Item::Block(Block { block_type: name, labels, header, span, body })
}

/// Reads the labels in the tokens between the type of a block and its `{`.
#[inline(never)]
pub(super) fn read_labels<'t>(text: &'t str, tokens: &[Token]) -> Vec<Name<'t>> {
    let mut labels: Vec<Name> = Vec::with_capacity(2);
    for token in tokens {
        match token.kind {
            TokenKind::Identifier => {
                labels.push(Name { text: Cow::Borrowed(token.text(text)), span: token.span });
            }
            // A quoted label grows with each of its tokens.
            TokenKind::OpenQuote => {
                labels.push(Name { text: Cow::Borrowed(""), span: token.span });
            }
            TokenKind::QuotedText => {
                if let Some(label) = labels.last_mut() {
                    label.text = unescape(token.text(text));
                    label.span = label.span.to(token.span);
                }
            }
            TokenKind::CloseQuote => {
                if let Some(label) = labels.last_mut() {
                    label.span = label.span.to(token.span);
                }
            }
            _ => {}
        }
    }
    labels
}
