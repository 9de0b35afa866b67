//! Graphs in the DOT language of Graphviz.

use super::{Graph, Node, NodeKind};
use crate::rootform::model::EmissionKind;
use std::fmt::Write as _;

/// Color of unreachable nodes and edges.
const RED: &str = "#c0392b";

/// Returns the graph in the DOT language.
pub fn dot(graph: &Graph) -> String {
    let mut out = String::from(
        "digraph {\n  rankdir = LR\n  node [shape = box, style = \"rounded,filled\", fontname = \
         \"Helvetica\", fontsize = 11]\n  edge [fontname = \"Helvetica\", fontsize = 9]\n\n",
    );

    for node in &graph.nodes {
        let fill = match node.kind {
            NodeKind::Concept => "#e8f1fb",
            NodeKind::BuiltIn => "#eeeeee",
            NodeKind::Rule | NodeKind::Member => "#ffffff",
        };
        let mark = if node.is_unreachable { format!(", color = \"{RED}\"") } else { String::new() };
        // Writing to a string does not fail.
        let _ = writeln!(
            out,
            "  {} [label = <{}>, fillcolor = \"{fill}\"{mark}]",
            node.id,
            label(node)
        );
    }

    out.push('\n');
    for edge in &graph.edges {
        let [from, to] = [edge.from, edge.to].map(|at| &graph.nodes[at].id);
        let (style, color) = match edge.kind {
            None => ("dotted, arrowhead = none", "#333333"),
            Some(EmissionKind::Context) => ("dashed", "#888888"),
            Some(EmissionKind::Relation) => ("solid", "#333333"),
            Some(EmissionKind::Contribution) => ("bold", "#333333"),
        };
        let color = if edge.is_unreachable { RED } else { color };
        let _ = writeln!(
            out,
            "  {from} -> {to} [label = \"{}\", style = {style}, color = \"{color}\", fontcolor = \
             \"{color}\"]",
            edge.label
        );
    }

    out.push_str("}\n");
    out
}

fn label(node: &Node) -> String {
    let mut label = format!("<b>{}</b>", node.title);
    for line in &node.lines {
        let line = line.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;");
        let _ = write!(label, "<br/>{line}");
    }
    if node.is_unreachable {
        label.push_str("<br/><i>no rule</i>");
    }
    label
}
