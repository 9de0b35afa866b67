//! The expansion of `dynamic` blocks.

use super::{Node, Syntax};
use crate::span::{Name, Span};
use std::borrow::Cow;

/// A `dynamic` block, which generates a block for each element of a collection.
pub(crate) struct Dynamic<'t> {
    pub(crate) block: Node<'t>,
    /// The type of the generated blocks.
    pub(crate) label: Name<'t>,
    /// The name of the current element.
    pub(crate) iterator: Cow<'t, str>,
}

impl Node<'_> {
    /// Returns the types of the nested blocks that lead from this block to `inner`, and then the name of that. A
    /// `dynamic` block and its `content` count as one block of the generated type.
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

impl<'t> Dynamic<'t> {
    /// Reads a `dynamic` block, unless it does not have exactly one label.
    pub(crate) fn new(block: Node<'t>) -> Option<Self> {
        let [label] = <[Name<'t>; 1]>::try_from(block.labels()).ok()?;
        let renamed = block.attribute("iterator").map(|iterator| iterator.word().into());
        let iterator = renamed.unwrap_or_else(|| label.text.clone());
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
        self.block.items().blocks("content", 0).map(|mut content| {
            match (&mut content.syntax, self.block.syntax) {
                (Syntax::Json(content), Syntax::Json(block)) => {
                    content.key = block.labels[0].unwrap_or(content.key);
                }
                (Syntax::Native(content), _) => content.key = self.label_span(),
                (Syntax::Json(_), Syntax::Native(_)) => {}
            }
            content
        })
    }
}
