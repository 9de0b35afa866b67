//! The nested blocks of a resource, whether they are written out or a `dynamic` block generates them.

use crate::syntax::document::Node;

/// A nested block, or the content of a `dynamic` one.
pub(crate) struct NestedBlock<'t> {
    pub(crate) node: Node<'t>,
    pub(crate) is_dynamic: bool,
}

/// Returns the blocks of a type among `items`, including those that `dynamic` blocks generate.
pub(crate) fn blocks_of_type<'t>(items: &[Node<'t>], block_type: &str) -> Vec<NestedBlock<'t>> {
    let mut found = Vec::new();
    for item in items {
        if item.is(block_type) {
            found.extend(
                item.blocks(0).into_iter().map(|node| NestedBlock { node, is_dynamic: false }),
            );
        }
        for dynamic in item.dynamic_blocks().filter(|dynamic| dynamic.label.text == block_type) {
            found.extend(dynamic.generated().map(|node| NestedBlock { node, is_dynamic: true }));
        }
    }
    found
}

/// Returns the attributes at a path of nested blocks, such as `retry_policy.maximum_backoff`. A path that starts
/// with `**.` is a name at any depth.
pub(crate) fn attributes_at<'t>(mut items: Vec<Node<'t>>, path: &str) -> Vec<Node<'t>> {
    if let Some(name) = path.strip_prefix("**.") {
        return attributes_at_any_depth(items, name);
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

fn attributes_at_any_depth<'t>(mut pending: Vec<Node<'t>>, name: &str) -> Vec<Node<'t>> {
    let mut found = Vec::new();
    while let Some(item) = pending.pop() {
        if item.is_block() {
            pending.extend(item.items().iter());
        } else if item.is(name) {
            found.push(item);
        }
    }
    found
}
