//! Graphs in the DOT language of Graphviz.

use super::{Graph, GraphEdge, GraphNode, GraphNodeKind, RED};
use crate::languages::rootform::model::EmissionKind;

const HEADER: &str = r#"digraph {
  rankdir = LR
  node [shape = box, style = "rounded,filled", fontname = "Helvetica", fontsize = 11]
  edge [fontname = "Helvetica", fontsize = 9]

"#;

/// Returns the graph in the DOT language.
pub(crate) fn dot(graph: &Graph) -> String {
    let mut out = String::from(HEADER);
    out.extend(graph.nodes.iter().map(node_line));
    out.push('\n');
    out.extend(graph.edges.iter().map(|edge| edge_line(graph, edge)));
    out.push_str("}\n");
    out
}

fn node_line(node: &GraphNode) -> String {
    let fill = match node.kind {
        GraphNodeKind::Concept => "#e8f1fb",
        GraphNodeKind::BuiltIn => "#eeeeee",
        GraphNodeKind::Rule | GraphNodeKind::Member => "#ffffff",
    };
    let border = if node.is_unreachable { format!(", color = \"{RED}\"") } else { String::new() };

    format!("  {} [label = <{}>, fillcolor = \"{fill}\"{border}]\n", node.id, node_label(node))
}

/// Returns the label of a node, in the HTML of Graphviz.
fn node_label(node: &GraphNode) -> String {
    let mut label = format!("<b>{}</b>", node.title);
    for line in &node.lines {
        label.push_str("<br/>");
        label.push_str(&line.replace('&', "&amp;").replace('<', "&lt;").replace('>', "&gt;"));
    }
    if node.is_unreachable {
        label.push_str("<br/><i>no rule</i>");
    }
    label
}

fn edge_line(graph: &Graph, edge: &GraphEdge) -> String {
    let from = &graph.nodes[edge.from].id;
    let to = &graph.nodes[edge.to].id;
    let label = &edge.label;

    let style = match edge.kind {
        None => "dotted, arrowhead = none",
        Some(EmissionKind::Context) => "dashed",
        Some(EmissionKind::Relation) => "solid",
        Some(EmissionKind::Contribution) => "bold",
    };
    let color = match edge.kind {
        _ if edge.is_unreachable => RED,
        Some(EmissionKind::Context) => "#888888",
        _ => "#333333",
    };

    format!(
        "  {from} -> {to} [label = \"{label}\", style = {style}, color = \"{color}\", fontcolor = \"{color}\"]\n"
    )
}
