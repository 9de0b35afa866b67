//! The nested blocks of a resource, whether they are written out or a `dynamic` block generates them.

use crate::syntax::document::Node;
use std::iter;

/// A nested block, or the `content` of a `dynamic` block. Both of these blocks have the type `ingress`:
///
/// ```hcl
/// ingress { port = 80 }
///
/// dynamic "ingress" {
///   for_each = var.ports
///   content { port = ingress.value }
/// }
/// ```
pub(crate) struct NestedBlock<'t> {
    /// The block with the arguments: `ingress` or `content`.
    pub(crate) node: Node<'t>,
    pub(crate) is_dynamic: bool,
}

/// Returns the blocks of a type among `items`, including those that `dynamic` blocks generate.
pub(crate) fn blocks_of_type<'t>(items: &[Node<'t>], block_type: &str) -> Vec<NestedBlock<'t>> {
    let mut blocks = Vec::new();
    for item in items {
        if item.is(block_type) {
            let nodes = item.blocks(0);
            blocks.extend(nodes.into_iter().map(|node| NestedBlock { node, is_dynamic: false }));
        }
        for dynamic in item.dynamic_blocks().filter(|dynamic| dynamic.label.text == block_type) {
            blocks.extend(dynamic.generated().map(|node| NestedBlock { node, is_dynamic: true }));
        }
    }
    blocks
}

/// Returns the attributes at a path of nested blocks, such as `retry_policy.maximum_backoff`. A path that starts
/// with `**.` is a name at any depth.
pub(crate) fn attributes_at<'t>(mut items: Vec<Node<'t>>, path: &str) -> Vec<Node<'t>> {
    if let Some(name) = path.strip_prefix("**.") {
        return attributes_in(items).filter(|item| item.is(name)).collect();
    }

    let mut steps = path.split('.');
    let name = steps.next_back().unwrap_or(path);
    for block_type in steps {
        let blocks = blocks_of_type(&items, block_type);
        items = blocks.into_iter().flat_map(|block| block.node.items().iter()).collect();
    }

    items.retain(|item| item.is(name) && item.value().is_some());
    items
}

/// Returns the attributes among some items and in their nested blocks, starting with the last.
pub(crate) fn attributes_in<'t>(
    items: impl IntoIterator<Item = Node<'t>>,
) -> impl Iterator<Item = Node<'t>> {
    let mut pending = Vec::from_iter(items);
    iter::from_fn(move || {
        while let Some(block) = pending.pop_if(|item| item.is_block()) {
            pending.extend(block.items().iter());
        }
        pending.pop()
    })
}
