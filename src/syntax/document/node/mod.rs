//! A cursor over the attributes and blocks of a document, which works the same in both syntaxes.
//!
//! JSON does not show which properties are blocks. A [`Node`] of a property can therefore be read as
//! an attribute, with [`Node::value`], or as blocks, with [`Node::blocks`].

mod dynamic;
mod property;

pub(crate) use dynamic::Dynamic;

use super::{Block, BodyRef, Document, ValueRef, ValueTree, json, labels};
use crate::id::FileId;
use crate::span::{Name, Span};
use crate::syntax::outline::{self, Outline};
use crate::syntax::token::{Token, TokenKind};
use property::{JsonNode, MAX_LABELS, json_name};
use smallvec::SmallVec;
use std::borrow::Cow;

/// The attributes and blocks of a body.
#[derive(Clone, Copy)]
pub(crate) struct Items<'t> {
    file: FileId,
    document: Document<'t>,
    body: BodyRef<'t>,
}

/// An attribute or a block.
#[derive(Clone, Copy)]
pub(crate) struct Node<'t> {
    /// The index of its file in the unit.
    pub(crate) file: FileId,
    text: &'t str,
    syntax: Syntax<'t>,
}

#[derive(Clone, Copy)]
enum Syntax<'t> {
    Native(NativeNode<'t>),
    Json(JsonNode<'t>),
}

#[derive(Clone, Copy)]
struct NativeNode<'t> {
    tokens: &'t [Token],
    outline: &'t Outline,
    index: usize,
    /// The name, or for the content of a `dynamic` block its label.
    key: Span,
}

/// The position of a [`Node`] in its document, which stays valid if the same text is parsed again.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct NodeId {
    /// The index in the outline, or the offset of the JSON value.
    position: u32,
    label_count: u8,
}

impl<'t> Document<'t> {
    /// Returns the items at the top level, for a document that is checked by itself.
    pub(crate) fn top_level(self) -> Items<'t> {
        self.top_level_of_file(FileId::FIRST)
    }

    /// Returns the items at the top level, for the file with this index in its unit.
    pub(crate) fn top_level_of_file(self, file: FileId) -> Items<'t> {
        self.items_of(file, self.root())
    }

    pub(crate) fn items_of(self, file: FileId, body: BodyRef<'t>) -> Items<'t> {
        Items { file, document: self, body }
    }

    /// Returns the attribute at any depth that contains `span`. In native syntax, this takes no longer in a
    /// large file.
    pub(crate) fn attribute_at(self, span: Span) -> Option<Node<'t>> {
        let Self::Native { tokens, outline, .. } = self else {
            return Some(self.top_level().attribute_around(span)?.0);
        };

        let token = tokens.partition_point(|token| token.span.end <= span.start);
        let position = outline.last_starting_by(token)? as u32;
        let node = self.node(FileId::FIRST, NodeId { position, label_count: 0 })?;
        (!node.is_block() && node.extent().covers(span)).then_some(node)
    }

    /// Returns the node that [`Node::id`] was called on.
    pub(crate) fn node(self, file: FileId, id: NodeId) -> Option<Node<'t>> {
        let position = id.position as usize;
        let syntax = match self {
            Self::Native { tokens, outline, .. } => {
                Syntax::Native(NativeNode::new(tokens, outline, position))
            }
            Self::Json { value, .. } => {
                Syntax::Json(JsonNode::at(value, position, id.label_count.into())?)
            }
        };
        Some(Node { file, text: self.text(), syntax })
    }
}

/// Iterator over the items of a body. The part for JSON is boxed, so that the rest is small enough to be inlined.
enum EitherSyntax<'t, N> {
    Native(N),
    Json(Box<dyn Iterator<Item = Node<'t>> + 't>),
}

impl<'t, N: Iterator<Item = Node<'t>>> Iterator for EitherSyntax<'t, N> {
    type Item = Node<'t>;

    #[inline]
    fn next(&mut self) -> Option<Node<'t>> {
        match self {
            Self::Native(items) => items.next(),
            Self::Json(items) => items.next(),
        }
    }
}

impl<'t> Items<'t> {
    #[inline]
    pub(crate) fn iter(self) -> impl Iterator<Item = Node<'t>> {
        let file = self.file;
        match (self.document, self.body) {
            (Document::Native { text, tokens, outline }, BodyRef::Native(block)) => {
                EitherSyntax::Native(outline.body(block).map(move |index| Node {
                    file,
                    text,
                    syntax: Syntax::Native(NativeNode::new(tokens, outline, index)),
                }))
            }
            _ => EitherSyntax::Json(self.properties()),
        }
    }

    fn properties(self) -> Box<dyn Iterator<Item = Node<'t>> + 't> {
        let (Document::Json { text, value: root }, BodyRef::Json(body)) =
            (self.document, self.body)
        else {
            return Box::new(std::iter::empty());
        };
        let node = move |node| Node { file: self.file, text, syntax: Syntax::Json(node) };
        Box::new(json::items(text, body).map(move |property| node(JsonNode::new(root, property))))
    }

    /// Returns the first attribute or block with this name.
    pub(crate) fn find(self, name: &str) -> Option<Node<'t>> {
        self.iter().find(|item| item.is(name))
    }

    pub(crate) fn attribute(self, name: &str) -> Option<Node<'t>> {
        self.iter().find(|item| item.is(name) && item.value().is_some())
    }

    /// Returns the attribute at any depth that contains `span`, and the items of its body.
    pub(crate) fn attribute_around(self, span: Span) -> Option<(Node<'t>, Self)> {
        let item = self.iter().find(|item| item.extent().covers(span))?;
        if item.is_block() { item.items().attribute_around(span) } else { Some((item, self)) }
    }

    /// Returns the blocks of one type; see [`Node::blocks`].
    pub(crate) fn blocks(
        self,
        block_type: &str,
        label_count: usize,
    ) -> impl Iterator<Item = Node<'t>> {
        let items = self.iter().filter(move |item| item.is(block_type));
        items.flat_map(move |item| item.blocks(label_count))
    }
}

impl<'t> NativeNode<'t> {
    #[inline]
    fn new(tokens: &'t [Token], outline: &'t Outline, index: usize) -> Self {
        Self { tokens, outline, index, key: tokens[outline.item(index).name].span }
    }

    fn item(self) -> &'t outline::Item {
        self.outline.item(self.index)
    }
}

impl<'t> Node<'t> {
    pub(crate) fn id(self) -> NodeId {
        match self.syntax {
            Syntax::Native(node) => NodeId { position: node.index as u32, label_count: 0 },
            Syntax::Json(node) => {
                NodeId { position: node.value.span.start, label_count: node.label_count() as u8 }
            }
        }
    }

    #[inline]
    pub(crate) fn document(self) -> Document<'t> {
        let text = self.text;
        match self.syntax {
            Syntax::Native(NativeNode { tokens, outline, .. }) => {
                Document::Native { text, tokens, outline }
            }
            Syntax::Json(node) => Document::Json { text, value: node.root },
        }
    }

    pub(crate) fn is_json(self) -> bool {
        matches!(self.syntax, Syntax::Json(_))
    }

    /// Returns the name of an attribute or the type of a block.
    #[inline]
    pub(crate) fn name(self) -> Cow<'t, str> {
        match self.syntax {
            Syntax::Native(node) => Cow::Borrowed(&self.text[node.key.range()]),
            Syntax::Json(node) => node.key.name.value(self.text),
        }
    }

    /// Checks whether it has this name.
    #[inline]
    pub(crate) fn is(&self, name: &str) -> bool {
        match &self.syntax {
            Syntax::Native(node) => {
                node.key.len() == name.len()
                    && self.text.as_bytes()[node.key.range()] == *name.as_bytes()
            }
            Syntax::Json(node) => node.is(self.text, name),
        }
    }

    /// Returns the name with its span, which includes the quotes in JSON.
    pub(crate) fn key(self) -> Name<'t> {
        match self.syntax {
            Syntax::Native(node) => Name { text: self.name(), span: node.key },
            Syntax::Json(node) => json_name(self.text, node.key),
        }
    }

    /// Returns the span of the name without quotes.
    pub(crate) fn name_span(self) -> Span {
        match self.syntax {
            Syntax::Native(node) => node.key,
            Syntax::Json(node) => node.key.name.inner(),
        }
    }

    /// Returns the span of the whole item.
    pub(crate) fn extent(self) -> Span {
        match self.syntax {
            Syntax::Native(node) => node.item().span(node.tokens),
            Syntax::Json(node) if node.is_in_array() => node.value.span,
            Syntax::Json(node) => node.property.span(),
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
            Syntax::Native(node) if node.item().is_block() => None,
            Syntax::Native(node) => {
                Some(ValueRef::Native(&node.tokens[node.item().inside(node.tokens)]))
            }
            Syntax::Json(node) => Some(ValueRef::Json(node.value)),
        }
    }

    /// Returns the span of the value, or that of the name of a block.
    pub(crate) fn value_span(self) -> Span {
        self.value().map_or_else(|| self.name_span(), ValueRef::span)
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
        let is_in_name = |c: char| c.is_alphanumeric() || c == '_' || c == '-';
        self.word().split(|c| !is_in_name(c)).next().unwrap_or_default()
    }

    /// Checks whether an item has an identifier outside of its strings and comments. In JSON, where
    /// expressions are in strings, any occurrence counts. It is only for skipping work.
    pub(crate) fn has_name_in_code(self, name: &str) -> bool {
        let Syntax::Native(node) = self.syntax else {
            return self.text(self.extent()).contains(name);
        };

        let item = node.item();
        node.tokens[item.name..item.end].iter().any(|token| {
            token.kind == TokenKind::Identifier
                && token.span.len() == name.len()
                && token.text(self.text) == name
        })
    }

    /// Returns the value if it is a string without interpolations. The span includes the quotes.
    pub(crate) fn literal(self) -> Option<Name<'t>> {
        let string = self.value()?.without_parentheses().string(self.text)?;
        let is_template = self.is_json() && string.text.contains("${");
        (!is_template).then_some(string)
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
            Syntax::Native(node) => {
                let span = self.value()?.span();
                let cached = node.outline.expression(node.index, self.text, node.tokens);
                ValueTree::native(self.text, span, cached)
            }
            Syntax::Json(node) => self.document().tree(ValueRef::Json(node.value)),
        }
    }

    /// Checks whether it can be a block.
    #[inline]
    pub(crate) fn is_block(self) -> bool {
        match self.syntax {
            Syntax::Native(node) => node.item().is_block(),
            Syntax::Json(node) => json::is_bodies(node.value),
        }
    }

    /// Returns the blocks that it stands for. A native block is one, with the labels that it has. A JSON
    /// property can be several, and can only be read with the number of their labels.
    pub(crate) fn blocks(self, label_count: usize) -> SmallVec<[Self; 1]> {
        let mut blocks = SmallVec::new();
        match self.syntax {
            _ if !self.is_block() => {}
            Syntax::Native(_) => blocks.push(self),
            Syntax::Json(node) => {
                let Self { file, text, .. } = self;
                let mut add = |block| blocks.push(Self { file, text, syntax: Syntax::Json(block) });
                node.expand(self.text, label_count.min(MAX_LABELS), &mut add);
            }
        }
        blocks
    }

    /// Returns the labels of a block. Their spans include the quotes.
    pub(crate) fn labels(self) -> Vec<Name<'t>> {
        match self.syntax {
            Syntax::Native(node) if node.item().labels().is_empty() => Vec::new(),
            Syntax::Native(node) => labels(self.text, &node.tokens[node.item().labels()]),
            Syntax::Json(node) => {
                node.labels.iter().flatten().map(|label| json_name(self.text, label)).collect()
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
            Syntax::Native(node) => node.item().header(node.tokens),
            Syntax::Json(node) => match node.property.value.as_array() {
                Some([_, _, ..]) if node.is_in_array() => {
                    Span::new(0, 1).shifted(node.value.span.start)
                }
                _ => node.property.name.span,
            },
        }
    }

    /// Returns the items in a block. An attribute in native syntax has none.
    #[inline]
    pub(crate) fn items(self) -> Items<'t> {
        let body = match self.syntax {
            Syntax::Native(node) => BodyRef::Native(Some(node.index)),
            Syntax::Json(node) => BodyRef::Json(node.value),
        };
        self.document().items_of(self.file, body)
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
            body: self.items().body,
        }
    }

    /// Returns the `dynamic` blocks that it stands for, if it has that name.
    pub(crate) fn dynamic_blocks(self) -> impl Iterator<Item = Dynamic<'t>> {
        let blocks = if self.is("dynamic") { self.blocks(1) } else { SmallVec::new() };
        blocks.into_iter().filter_map(Dynamic::new)
    }
}
