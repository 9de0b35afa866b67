//! Graphs in the language of Mermaid, which code hosts render in Markdown.

use super::{Graph, GraphEdge, GraphNode, GraphNodeKind, RED};
use crate::languages::rootform::model::EmissionKind;
use std::fmt::Write as _;

/// Returns the graph as a Mermaid flowchart.
pub(crate) fn mermaid(graph: &Graph) -> String {
    let mut out = String::from("flowchart LR\n");
    out.extend(graph.nodes.iter().map(node_line));
    out.extend(graph.edges.iter().map(|edge| edge_line(graph, edge)));
    out.extend(unreachable_edges_style(graph));

    // The color of the text is set for dark themes.
    out.push_str("  classDef builtin fill:#eeeeee,color:#333333\n");
    out.push_str("  classDef rule fill:#ffffff,color:#333333\n");
    let _ = writeln!(out, "  classDef unreachable stroke:{RED},color:{RED}");
    out
}

fn node_line(node: &GraphNode) -> String {
    let class = match node.kind {
        _ if node.is_unreachable => ":::unreachable",
        GraphNodeKind::BuiltIn => ":::builtin",
        GraphNodeKind::Rule | GraphNodeKind::Member => ":::rule",
        GraphNodeKind::Concept => "",
    };
    format!("  {}[\"{}\"]{class}\n", node.id, node_label(node))
}

fn node_label(node: &GraphNode) -> String {
    let mut label = format!("<b>{}</b>", escape(&node.title));
    for line in &node.lines {
        label.push_str("<br>");
        label.push_str(&escape(line));
    }
    if node.is_unreachable {
        label.push_str("<br><i>no rule</i>");
    }
    label
}

fn edge_line(graph: &Graph, edge: &GraphEdge) -> String {
    let from = &graph.nodes[edge.from].id;
    let to = &graph.nodes[edge.to].id;
    let arrow = match edge.kind {
        None => "-.-",
        Some(EmissionKind::Context) => "-.->",
        Some(EmissionKind::Relation) => "-->",
        Some(EmissionKind::Contribution) => "==>",
    };

    if edge.label.is_empty() {
        format!("  {from} {arrow} {to}\n")
    } else {
        format!("  {from} {arrow}|\"{}\"| {to}\n", escape(&edge.label))
    }
}

/// Returns the line that colors the unreachable edges, which it refers to by their indexes.
fn unreachable_edges_style(graph: &Graph) -> Option<String> {
    let indexes: Vec<String> = graph
        .edges
        .iter()
        .enumerate()
        .filter(|(_, edge)| edge.is_unreachable)
        .map(|(index, _)| index.to_string())
        .collect();
    if indexes.is_empty() {
        return None;
    }
    Some(format!("  linkStyle {} stroke:{RED},color:{RED}\n", indexes.join(",")))
}

/// Escapes text for a quoted label, which is HTML with `#` at the start of character references.
fn escape(text: &str) -> String {
    text.replace('#', "#35;").replace('&', "#amp;").replace('"', "#quot;").replace('<', "#lt;")
}
