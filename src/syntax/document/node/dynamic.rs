//! The expansion of `dynamic` blocks.

use super::{Node, NodeSyntax};
use crate::span::{Name, Span};
use std::borrow::Cow;

/// A `dynamic` block, which generates a block for each element of a collection.
///
/// ```hcl
/// dynamic "ingress" {
///   for_each = var.ports
///   iterator = port
///   content { from_port = port.value }
/// }
/// ```
pub(crate) struct DynamicNode<'t> {
    pub(crate) block: Node<'t>,
    /// The type of the generated blocks.
    pub(crate) label: Name<'t>,
    /// The name of the current element: the value of `iterator`, or else the label.
    pub(crate) iterator: Cow<'t, str>,
}

impl<'t> DynamicNode<'t> {
    /// Reads a `dynamic` block, unless it does not have exactly one label.
    pub(crate) fn new(block: Node<'t>) -> Option<Self> {
        let [label] = <[Name<'t>; 1]>::try_from(block.labels()).ok()?;
        let iterator = match block.attribute("iterator") {
            Some(attribute) => attribute.word().into(),
            None => label.text.clone(),
        };
        Some(Self { block, label, iterator })
    }

    /// Returns the span of the label without quotes.
    pub(crate) fn label_span(&self) -> Span {
        self.block.document().without_quotes(self.label.span)
    }

    pub(crate) fn for_each(&self) -> Option<Node<'t>> {
        self.block.attribute("for_each")
    }

    /// Returns the `content` as a block of the generated type, without labels.
    pub(crate) fn generated(&self) -> impl Iterator<Item = Node<'t>> {
        self.block.items().blocks("content", 0).map(|content| self.with_generated_type(content))
    }

    /// Replaces the name of a `content` block with the label of the `dynamic` block.
    fn with_generated_type(&self, mut content: Node<'t>) -> Node<'t> {
        match &mut content.syntax {
            NodeSyntax::Native(node) => node.key = self.label_span(),
            NodeSyntax::Json(node) => {
                if let NodeSyntax::Json(dynamic) = self.block.syntax
                    && let Some(label) = dynamic.labels[0]
                {
                    node.key = label;
                }
            }
        }
        content
    }
}

impl Node<'_> {
    /// Returns the types of the nested blocks that lead from this block to `inner`, followed by the name of
    /// `inner`. A `dynamic` block and its `content` count as one block of the generated type.
    pub(crate) fn path_to(self, inner: Node<'_>) -> Option<Vec<String>> {
        let item = self.items().iter().find(|item| item.extent().covers(inner.extent()))?;
        if item.extent() == inner.extent() {
            return Some(vec![item.name().into_owned()]);
        }

        let body = match item.dynamic_blocks().next() {
            Some(dynamic) => dynamic.generated().next()?,
            None => item,
        };
        let mut path = body.path_to(inner)?;
        path.insert(0, body.name().into_owned());
        Some(path)
    }
}
