//! The items of a body, and ways to find them by name or by position.

use super::property::JsonNode;
use super::{NativeNode, Node, NodeSyntax};
use crate::id::FileId;
use crate::span::Span;
use crate::syntax::document::{BodyRef, Document, json};
use std::iter;

/// The attributes and blocks of a body.
#[derive(Clone, Copy)]
pub(crate) struct BodyItems<'t> {
    file: FileId,
    document: Document<'t>,
    body: BodyRef<'t>,
}

impl<'t> Document<'t> {
    /// Returns the items at the top level, for a document that is checked by itself.
    pub(crate) fn top_level(self) -> BodyItems<'t> {
        self.top_level_of_file(FileId::FIRST)
    }

    /// Returns the items at the top level, for the file with this index in its unit.
    pub(crate) fn top_level_of_file(self, file: FileId) -> BodyItems<'t> {
        self.items_of(file, self.root())
    }

    /// Returns the items of a body, for a document that is checked by itself.
    pub(crate) fn items_in(self, body: BodyRef<'t>) -> BodyItems<'t> {
        self.items_of(FileId::FIRST, body)
    }

    /// Returns the items of a body, for the file with this index in its unit.
    pub(crate) fn items_of(self, file: FileId, body: BodyRef<'t>) -> BodyItems<'t> {
        BodyItems { file, document: self, body }
    }
}

impl<'t> BodyItems<'t> {
    #[inline]
    pub(crate) fn iter(self) -> impl Iterator<Item = Node<'t>> {
        let file = self.file;
        match (self.document, self.body) {
            (Document::Native { text, tokens, outline }, BodyRef::Native(block)) => {
                NodeIter::Native(outline.body(block).map(move |index| Node {
                    file,
                    text,
                    syntax: NodeSyntax::Native(NativeNode::new(tokens, outline, index)),
                }))
            }
            _ => NodeIter::Json(self.properties()),
        }
    }

    /// Returns the items in JSON. The box keeps the iterators for native syntax small enough to be inlined.
    fn properties(self) -> Box<dyn Iterator<Item = Node<'t>> + 't> {
        let Document::Json { text, value: root } = self.document else {
            return Box::new(iter::empty());
        };
        let BodyRef::Json(body) = self.body else { return Box::new(iter::empty()) };

        Box::new(json::items(text, body).map(move |property| Node {
            file: self.file,
            text,
            syntax: NodeSyntax::Json(JsonNode::new(root, property)),
        }))
    }

    /// Returns the first attribute or block with this name.
    pub(crate) fn find(self, name: &str) -> Option<Node<'t>> {
        self.named(name).next()
    }

    /// Returns the first attribute with this name.
    pub(crate) fn attribute(self, name: &str) -> Option<Node<'t>> {
        self.named(name).find(|item| item.value().is_some())
    }

    /// Returns the attributes and blocks with this name. In native syntax, no [`Node`] is built for the other items.
    #[inline]
    fn named(self, name: &str) -> impl Iterator<Item = Node<'t>> {
        let file = self.file;
        let (Document::Native { text, tokens, outline }, BodyRef::Native(block)) =
            (self.document, self.body)
        else {
            return NodeIter::Json(self.properties().filter(move |item| item.is(name)));
        };

        let nodes = outline.body(block).map(move |index| NativeNode::new(tokens, outline, index));
        NodeIter::Native(nodes.filter(move |node| node.is(text, name)).map(move |node| Node {
            file,
            text,
            syntax: NodeSyntax::Native(node),
        }))
    }

    /// Returns the attribute at any depth that contains `span`, and the items of the body that it is in.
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
        self.named(block_type).flat_map(move |item| item.blocks(label_count))
    }
}

/// Iterator over the items of a body, in either syntax.
enum NodeIter<N, J> {
    Native(N),
    Json(J),
}

impl<'t, N, J> Iterator for NodeIter<N, J>
where
    N: Iterator<Item = Node<'t>>,
    J: Iterator<Item = Node<'t>>,
{
    type Item = Node<'t>;

    #[inline]
    fn next(&mut self) -> Option<Node<'t>> {
        match self {
            Self::Native(items) => items.next(),
            Self::Json(items) => items.next(),
        }
    }
}
