//! A cursor over the attributes and blocks of a document, which works the same in both syntaxes.
//!
//! JSON does not show which properties are blocks. A [`Node`] of a property can therefore be read as
//! an attribute, with [`Node::value`], or as blocks, with [`Node::blocks`].

mod dynamic;
mod items;
mod property;

pub(crate) use dynamic::DynamicNode;
pub(crate) use items::BodyItems;

use super::item::read_labels;
use super::json::{self, property_name};
use super::{Block, BodyRef, Document, ValueRef, ValueTree};
use crate::id::FileId;
use crate::span::{Name, Span};
use crate::syntax::outline::{self, Outline};
use crate::syntax::token::{Token, TokenKind};
use crate::text::is_name_part;
use property::{JsonNode, MAX_LABELS};
use smallvec::SmallVec;
use std::borrow::Cow;

/// An attribute or a block.
#[derive(Clone, Copy)]
pub(crate) struct Node<'t> {
    /// The index of its file in the unit.
    pub(crate) file: FileId,
    /// The text of its file.
    text: &'t str,
    syntax: NodeSyntax<'t>,
}

/// The position of a [`Node`] in the syntax of its file.
#[derive(Clone, Copy)]
enum NodeSyntax<'t> {
    Native(NativeNode<'t>),
    Json(JsonNode<'t>),
}

/// An item of an outline.
#[derive(Clone, Copy)]
struct NativeNode<'t> {
    tokens: &'t [Token],
    outline: &'t Outline,
    /// The index of the item in the outline.
    index: usize,
    /// The span of the name. For the `content` of a `dynamic` block, this is the label of that block.
    key: Span,
}

/// The position of a [`Node`] in its document, which stays valid if the same text is parsed again.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct NodeId {
    /// The index in the outline, or the offset of the JSON value.
    position: u32,
    /// In JSON, the number of properties around the value that are read as labels.
    label_count: u8,
}

impl<'t> Document<'t> {
    /// Returns the attribute at any depth that contains `span`. In native syntax, this is a binary
    /// search.
    pub(crate) fn attribute_at(self, span: Span) -> Option<Node<'t>> {
        if self.is_json() {
            let (attribute, _) = self.top_level().attribute_around(span)?;
            return Some(attribute);
        }
        self.native_item_at(span).filter(|node| !node.is_block())
    }

    /// Returns the native attribute that contains `span`, or the block whose header does.
    pub(crate) fn native_item_at(self, span: Span) -> Option<Node<'t>> {
        let Self::Native { tokens, outline, .. } = self else { return None };

        let token = tokens.partition_point(|token| token.span.end <= span.start);
        let position = outline.last_starting_by(token)? as u32;
        let node = self.node(FileId::FIRST, NodeId { position, label_count: 0 })?;
        node.extent().covers(span).then_some(node)
    }

    /// Returns the node that [`Node::id`] was called on.
    #[inline]
    pub(crate) fn node(self, file: FileId, id: NodeId) -> Option<Node<'t>> {
        let position = id.position as usize;
        let syntax = match self {
            Self::Native { tokens, outline, .. } => {
                NodeSyntax::Native(NativeNode::new(tokens, outline, position))
            }
            Self::Json { value, .. } => {
                NodeSyntax::Json(JsonNode::at(value, position, id.label_count.into())?)
            }
        };
        Some(Node { file, text: self.text(), syntax })
    }
}

impl<'t> NativeNode<'t> {
    #[inline]
    fn new(tokens: &'t [Token], outline: &'t Outline, index: usize) -> Self {
        Self { tokens, outline, index, key: tokens[outline.item(index).name].span }
    }

    /// Checks whether the item has this name in the `text` of its file.
    #[inline]
    fn is(&self, text: &str, name: &str) -> bool {
        self.key.len() == name.len() && text.as_bytes()[self.key.range()] == *name.as_bytes()
    }

    fn item(self) -> &'t outline::Item {
        self.outline.item(self.index)
    }
}

impl<'t> Node<'t> {
    pub(crate) fn id(self) -> NodeId {
        match self.syntax {
            NodeSyntax::Native(node) => NodeId { position: node.index as u32, label_count: 0 },
            NodeSyntax::Json(node) => {
                NodeId { position: node.value.span.start, label_count: node.label_count() as u8 }
            }
        }
    }

    #[inline]
    pub(crate) fn document(self) -> Document<'t> {
        let text = self.text;
        match self.syntax {
            NodeSyntax::Native(NativeNode { tokens, outline, .. }) => {
                Document::Native { text, tokens, outline }
            }
            NodeSyntax::Json(node) => Document::Json { text, value: node.root },
        }
    }

    pub(crate) fn is_json(self) -> bool {
        matches!(self.syntax, NodeSyntax::Json(_))
    }

    /// Returns the name of an attribute or the type of a block.
    #[inline]
    pub(crate) fn name(self) -> Cow<'t, str> {
        match self.syntax {
            NodeSyntax::Native(node) => Cow::Borrowed(&self.text[node.key.range()]),
            NodeSyntax::Json(node) => node.key.name.value(self.text),
        }
    }

    /// Checks whether the attribute or block has this name.
    #[inline]
    pub(crate) fn is(&self, name: &str) -> bool {
        match &self.syntax {
            NodeSyntax::Native(node) => node.is(self.text, name),
            NodeSyntax::Json(node) => node.is(self.text, name),
        }
    }

    /// Returns the name with its span, which includes the quotes in JSON.
    pub(crate) fn key(self) -> Name<'t> {
        match self.syntax {
            NodeSyntax::Native(node) => Name { text: self.name(), span: node.key },
            NodeSyntax::Json(node) => property_name(self.text, node.key),
        }
    }

    /// Returns the span of the name without quotes.
    pub(crate) fn name_span(self) -> Span {
        match self.syntax {
            NodeSyntax::Native(node) => node.key,
            NodeSyntax::Json(node) => node.key.name.inner(),
        }
    }

    /// Returns the span of the whole item.
    #[inline]
    pub(crate) fn extent(self) -> Span {
        match self.syntax {
            NodeSyntax::Native(node) => node.item().span(node.tokens),
            NodeSyntax::Json(node) if node.is_in_array() => node.value.span,
            NodeSyntax::Json(node) => node.property.span(),
        }
    }

    /// Returns the text at a span of its file.
    pub(crate) fn text(self, span: Span) -> &'t str {
        self.text.get(span.range()).unwrap_or_default()
    }

    /// Returns the value, unless it is certainly a block.
    #[inline]
    pub(crate) fn value(self) -> Option<ValueRef<'t>> {
        match self.syntax {
            NodeSyntax::Native(node) if node.item().is_block() => None,
            NodeSyntax::Native(node) => {
                Some(ValueRef::Native(&node.tokens[node.item().inside(node.tokens)]))
            }
            NodeSyntax::Json(node) => Some(ValueRef::Json(node.value)),
        }
    }

    /// Returns the span of the value, or the span of the type of a block.
    #[inline]
    pub(crate) fn value_span(self) -> Span {
        match self.value() {
            Some(value) => value.span(),
            None => self.name_span(),
        }
    }

    /// Returns the source of a value without quotes and parentheses, for values that are a keyword or a name.
    pub(crate) fn word(self) -> &'t str {
        let span = match self.value() {
            Some(value) => value.without_parentheses().span(),
            None => self.name_span(),
        };
        self.text(span).trim_matches('"')
    }

    /// Returns the name that a value starts with, such as `aws` for `aws.west` and `"aws[0]"`.
    pub(crate) fn first_name(self) -> &'t str {
        self.word().split(|c| !is_name_part(c)).next().unwrap_or_default()
    }

    /// Checks whether an item has an identifier outside of its strings and comments. In JSON, where
    /// expressions are in strings, any occurrence counts. It is only for skipping work.
    pub(crate) fn has_name_in_code(self, name: &str) -> bool {
        let NodeSyntax::Native(node) = self.syntax else {
            return self.text(self.extent()).contains(name);
        };

        node.tokens[node.item().tokens()].iter().any(|token| {
            token.kind == TokenKind::Identifier
                && token.span.len() == name.len()
                && token.text(self.text) == name
        })
    }

    /// Returns the value if it is a string without interpolations. The span includes the quotes.
    pub(crate) fn literal(self) -> Option<Name<'t>> {
        let string = self.value()?.without_parentheses().string(self.text)?;

        // Any string in JSON can be a template.
        if self.is_json() && string.text.contains("${") {
            return None;
        }
        Some(string)
    }

    /// Returns the elements of the value, if it is written as a list.
    pub(crate) fn elements(self) -> Option<Vec<ValueRef<'t>>> {
        self.value()?.elements(self.text)
    }

    /// Returns the keys and values of the value; see [`Document::entries`].
    pub(crate) fn entries(self) -> Option<Vec<(Name<'t>, ValueRef<'t>)>> {
        self.document().entries(self.value()?)
    }

    /// Returns the tree of the value; see [`Document::tree`].
    pub(crate) fn tree(self) -> Option<ValueTree<'t>> {
        match self.syntax {
            NodeSyntax::Native(node) => {
                let span = self.value()?.span();
                let cached = node.outline.expression(node.index, self.text, node.tokens);
                ValueTree::native(self.text, span, cached)
            }
            NodeSyntax::Json(node) => self.document().tree(ValueRef::Json(node.value)),
        }
    }

    /// Checks whether this can be a block. In JSON, any object or array of objects can.
    #[inline]
    pub(crate) fn is_block(self) -> bool {
        match self.syntax {
            NodeSyntax::Native(node) => node.item().is_block(),
            NodeSyntax::Json(node) => json::is_bodies(node.value),
        }
    }

    /// Checks whether the item contains a syntax error. What a broken block seems to lack may just have been skipped.
    pub(crate) fn is_broken(self) -> bool {
        match self.syntax {
            NodeSyntax::Native(node) => node.outline.is_broken(node.index),
            NodeSyntax::Json(_) => false,
        }
    }

    /// Returns the blocks that this item defines. In native syntax, that is the block itself, whatever
    /// labels it has. A JSON property can define several blocks, and needs `label_count` to distinguish
    /// their labels from their bodies:
    ///
    /// ```json
    /// "variable": { "region": {}, "zone": {} }
    /// ```
    pub(crate) fn blocks(self, label_count: usize) -> SmallVec<[Self; 1]> {
        let mut blocks = SmallVec::new();
        if !self.is_block() {
            return blocks;
        }

        match self.syntax {
            NodeSyntax::Native(_) => blocks.push(self),
            NodeSyntax::Json(node) => {
                node.for_each_block(self.text, label_count.min(MAX_LABELS), &mut |block| {
                    blocks.push(Self { syntax: NodeSyntax::Json(block), ..self });
                });
            }
        }
        blocks
    }

    /// Returns the labels of a block. Their spans include the quotes.
    pub(crate) fn labels(self) -> Vec<Name<'t>> {
        match self.syntax {
            NodeSyntax::Native(node) if node.item().labels().is_empty() => Vec::new(),
            NodeSyntax::Native(node) => read_labels(self.text, &node.tokens[node.item().labels()]),
            NodeSyntax::Json(node) => {
                node.labels.iter().flatten().map(|label| property_name(self.text, label)).collect()
            }
        }
    }

    /// Returns the first label.
    pub(crate) fn label(self) -> Option<Name<'t>> {
        self.labels().into_iter().next()
    }

    /// Returns the span that stands for a block in diagnostics; see [`Block::header`].
    pub(crate) fn header(self) -> Span {
        match self.syntax {
            NodeSyntax::Native(node) => node.item().header(node.tokens),
            NodeSyntax::Json(node) => node.header(),
        }
    }

    /// Returns the items in a block. An attribute in native syntax has none.
    #[inline]
    pub(crate) fn items(self) -> BodyItems<'t> {
        self.document().items_of(self.file, self.body())
    }

    #[inline]
    fn body(self) -> BodyRef<'t> {
        match self.syntax {
            NodeSyntax::Native(node) => BodyRef::Native(Some(node.index)),
            NodeSyntax::Json(node) => BodyRef::Json(node.value),
        }
    }

    /// Returns the attribute with this name in a block.
    pub(crate) fn attribute(self, name: &str) -> Option<Self> {
        self.items().attribute(name)
    }

    /// Returns a block in the form that the checks of schemas take.
    pub(crate) fn to_block(self) -> Block<'t> {
        Block {
            block_type: self.key(),
            labels: self.labels(),
            header: self.header(),
            span: self.extent(),
            body: self.body(),
        }
    }

    /// Returns the `dynamic` blocks that this item defines, if it has that name.
    pub(crate) fn dynamic_blocks(self) -> impl Iterator<Item = DynamicNode<'t>> {
        let blocks = if self.is("dynamic") { self.blocks(1) } else { SmallVec::new() };
        blocks.into_iter().filter_map(DynamicNode::new)
    }
}
