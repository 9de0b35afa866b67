//! Size of expressions, as limited by Rootform.

use crate::semantic::condition::expr::{Expr, Kind};

/// Depth and number of nodes of an expression, without parentheses and wrappers. Each literal,
/// traversal, `!`, operator and call is one node, and a single literal has depth 1.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(crate) struct Size {
    /// Number of nodes on the longest path from the root to a leaf.
    pub(crate) depth: usize,
    /// Total number of nodes.
    pub(crate) nodes: usize,
}

impl Size {
    /// Returns the size of a node whose children have these sizes.
    fn of_node(children: impl IntoIterator<Item = Self>) -> Self {
        let mut size = Self { depth: 1, nodes: 1 };
        for child in children {
            size.depth = size.depth.max(child.depth + 1);
            size.nodes += child.nodes;
        }
        size
    }
}

/// Returns the size of `expr`. An unsupported form counts as one node.
pub(crate) fn size(expr: &Expr) -> Size {
    match &expr.bare().kind {
        Kind::Not(inner) => Size::of_node([size(inner)]),
        Kind::Binary(binary) => Size::of_node([size(&binary.left), size(&binary.right)]),
        Kind::Call(call) => Size::of_node(call.arguments.iter().map(size)),
        Kind::String(_)
        | Kind::Bool(_)
        | Kind::Integer(_)
        | Kind::Traversal(_)
        | Kind::Paren(_)
        | Kind::Wrapper(_)
        | Kind::Rejected(_) => Size::of_node([]),
    }
}
