//! Graphs in the language of Mermaid, which code hosts render in Markdown.

use super::{Graph, Node, NodeKind};
use crate::rootform::model::EmissionKind;
use std::fmt::Write as _;

/// Returns the graph as a Mermaid flowchart.
pub fn mermaid(graph: &Graph) -> String {
    let mut out = String::from("flowchart LR\n");
    for node in &graph.nodes {
        let class = match node.kind {
            _ if node.is_unreachable => ":::unreachable",
            NodeKind::BuiltIn => ":::builtin",
            NodeKind::Rule | NodeKind::Member => ":::rule",
            NodeKind::Concept => "",
        };
        // Writing to a string does not fail.
        let _ = writeln!(out, "  {}[\"{}\"]{class}", node.id, label(node));
    }

    let mut unreachable = Vec::new();
    for (at, edge) in graph.edges.iter().enumerate() {
        let [from, to] = [edge.from, edge.to].map(|at| &graph.nodes[at].id);
        let arrow = match edge.kind {
            None => "-.-",
            Some(EmissionKind::Context) => "-.->",
            Some(EmissionKind::Relation) => "-->",
            Some(EmissionKind::Contribution) => "==>",
        };
        let label = if edge.label.is_empty() {
            String::new()
        } else {
            format!("|\"{}\"|", escape(&edge.label))
        };
        let _ = writeln!(out, "  {from} {arrow}{label} {to}");
        if edge.is_unreachable {
            unreachable.push(at.to_string());
        }
    }

    if !unreachable.is_empty() {
        let _ = writeln!(out, "  linkStyle {} stroke:#c0392b,color:#c0392b", unreachable.join(","));
    }

    // The color of the text is set for dark themes.
    out.push_str("  classDef builtin fill:#eeeeee,color:#333333\n");
    out.push_str("  classDef rule fill:#ffffff,color:#333333\n");
    out.push_str("  classDef unreachable stroke:#c0392b,color:#c0392b\n");
    out
}

fn label(node: &Node) -> String {
    let mut label = format!("<b>{}</b>", escape(&node.title));
    for line in &node.lines {
        let _ = write!(label, "<br>{}", escape(line));
    }
    if node.is_unreachable {
        label.push_str("<br><i>no rule</i>");
    }
    label
}

/// Escapes text for a quoted label, which is HTML with `#` at the start of character references.
fn escape(text: &str) -> String {
    text.replace('#', "#35;").replace('&', "#amp;").replace('"', "#quot;").replace('<', "#lt;")
}
