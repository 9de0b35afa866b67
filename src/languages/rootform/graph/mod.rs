//! Graph of a dialect: its concepts with their rules, and where the emissions of the rules lead.

mod builder;
mod dot;
mod mermaid;

pub(crate) use dot::dot;
pub(crate) use mermaid::mermaid;

use super::model::EmissionKind;
use super::root::Root;

/// Color of unreachable nodes and edges.
const RED: &str = "#c0392b";

/// Graph that can be printed with [`dot()`] or [`mermaid()`].
#[derive(Debug)]
pub(crate) struct Graph {
    nodes: Vec<GraphNode>,
    edges: Vec<GraphEdge>,
}

impl Graph {
    /// Creates the graph of a dialect. With the name of a rule, it only contains this rule and its
    /// neighbors. Returns `None` if there is no such rule.
    pub(crate) fn new(root: &Root, rule: Option<&str>) -> Option<Self> {
        builder::build(root, rule)
    }
}

/// Concept, rule or member of a composition.
#[derive(Debug)]
struct GraphNode {
    /// Identifier of letters, digits and underscores.
    id: String,
    title: String,
    /// Names of the rules that have the concept, or details of the rule.
    lines: Vec<String>,
    kind: GraphNodeKind,
    /// Whether no resource ever belongs to it.
    is_unreachable: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum GraphNodeKind {
    Concept,
    /// A built-in concept, such as `rf.concept.subnet`.
    BuiltIn,
    Rule,
    Member,
}

/// Emissions of the same kind between two nodes.
#[derive(Debug)]
struct GraphEdge {
    /// Indexes into the nodes.
    from: usize,
    to: usize,
    /// `None` for the line from a rule to a member of its composition.
    kind: Option<EmissionKind>,
    /// Names of the contexts or relations.
    label: String,
    /// Whether the emissions never find their target.
    is_unreachable: bool,
}
