//! Builds the graph of a dialect from its source root.
//!
//! ```hcl
//! rule "subscription" {
//!   as = concept.subscription                # puts the rule into the node of this concept
//!   relation "reads" { to = concept.topic }  # a link, which is an edge to the node of its target
//! }
//! ```
//!
//! A graph can be limited to one rule, its *center*, with the links that start or end at this rule.

use super::{Graph, GraphEdge, GraphNode, GraphNodeKind};
use crate::id::FileId;
use crate::languages::rootform::builtins;
use crate::languages::rootform::evidence::CompositionMember;
use crate::languages::rootform::model::EmissionKind;
use crate::languages::rootform::root::{Emitted, Key, Link, LinkTarget, Root, RuleIndex};
use crate::languages::rootform::typing::SymbolKind;
use std::collections::{BTreeMap, BTreeSet};

/// Builds the graph of a dialect, or of the rule named `center` and its neighbors.
pub(super) fn build(root: &Root, center: Option<&str>) -> Option<Graph> {
    if let Some(name) = center
        && find_rule(root, name).is_none()
    {
        return None;
    }

    let mut builder = GraphBuilder { root, center, nodes: BTreeMap::new(), edges: BTreeMap::new() };
    builder.add_definitions();
    for target in root.link_targets() {
        builder.add_links(&target);
    }
    Some(builder.finish())
}

struct GraphBuilder<'a> {
    root: &'a Root,
    /// The rule whose neighbors are shown, unless the graph has the whole dialect.
    center: Option<&'a str>,
    /// The names of the rules in each node. For a member, its type.
    nodes: BTreeMap<NodeKey<'a>, BTreeSet<&'a str>>,
    /// The names in the label of each edge.
    edges: BTreeMap<EdgeKey<'a>, BTreeSet<&'a str>>,
}

/// Identifies a node. Rules with a concept are part of the node of this concept.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum NodeKey<'a> {
    Concept(&'a str),
    BuiltIn(&'a str),
    Rule(&'a str),
    Member { rule: &'a str, name: &'a str, type_name: &'a str },
}

/// Identifies an edge. Emissions with the same key share one edge.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct EdgeKey<'a> {
    from: NodeKey<'a>,
    to: NodeKey<'a>,
    /// `None` for the edge from a rule to a member of its composition.
    kind: Option<EmissionKind>,
    is_unreachable: bool,
}

impl<'a> GraphBuilder<'a> {
    /// Adds all concepts and rules, or only the rule in the center.
    fn add_definitions(&mut self) {
        let root = self.root;

        if self.center.is_none() {
            for definition in root.definitions() {
                if definition.kind == SymbolKind::Concept {
                    self.nodes.entry(NodeKey::Concept(&definition.name.name)).or_default();
                }
            }
        }

        for (file, rule) in root.all_rules() {
            if !self.is_in_focus(rule) {
                continue;
            }

            let Some(node) = self.add_rule(rule) else { continue };
            if rule.has_composition {
                self.add_members(file, rule, node);
            }
        }
    }

    /// Adds a rule to its node and returns the node. A rule without a name has none.
    fn add_rule(&mut self, rule: &'a RuleIndex) -> Option<NodeKey<'a>> {
        let node = self.node_of(rule)?;
        self.nodes.entry(node).or_default().extend(name_of(rule));
        Some(node)
    }

    /// Adds the members of the composition of a rule, each with an edge from `rule_node`.
    fn add_members(&mut self, file: FileId, rule: &RuleIndex, rule_node: NodeKey<'a>) {
        for CompositionMember { rule_name, name, type_name } in
            &self.root.files[file].evidence.members
        {
            if name_of(rule) != Some(rule_name) {
                continue;
            }

            let member = NodeKey::Member { rule: rule_name, name, type_name };
            self.nodes.entry(member).or_default().insert(type_name);

            let edge = EdgeKey { from: rule_node, to: member, kind: None, is_unreachable: false };
            self.edges.entry(edge).or_default().insert(rule_name);
        }
    }

    /// Adds the emissions to one target, if they start or end at a rule in focus.
    fn add_links(&mut self, target: &LinkTarget<'a>) {
        let targeted_center = self.center_among_rules_of(target);
        let links: Vec<_> = target
            .links
            .iter()
            .filter(|link| targeted_center.is_some() || self.is_in_focus(link.rule))
            .collect();
        if links.is_empty() {
            return;
        }

        let to = match targeted_center {
            Some(center) => NodeKey::Rule(center),
            None => self.add_target_rules(target),
        };
        self.nodes.entry(to).or_default();

        let has_no_rule = target.is_own && target.rules.is_empty();
        for Emitted { rule, link, .. } in links {
            let Some(from) = self.add_rule(rule) else { continue };

            let is_unreachable = has_no_rule || target.is_unreachable(link);
            let edge = EdgeKey { from, to, kind: Some(link.kind), is_unreachable };
            self.edges.entry(edge).or_default().extend(label_of(link));
        }
    }

    /// Returns the name of the center, if `target` resolves to this rule.
    fn center_among_rules_of(&self, target: &LinkTarget<'_>) -> Option<&'a str> {
        let center = self.center?;
        let is_targeted = target.rules.iter().any(|(_, rule)| name_of(rule) == Some(center));
        if is_targeted { Some(center) } else { None }
    }

    /// Adds the rules that a target resolves to, and returns the node at which its edges end.
    fn add_target_rules(&mut self, target: &LinkTarget<'a>) -> NodeKey<'a> {
        for (_, rule) in &target.rules {
            self.add_rule(rule);
        }

        if target.to.kind == SymbolKind::Concept {
            return self.concept_node(target.to);
        }

        // The rule may be part of the node of its concept.
        let rule_node = target.rules.first().and_then(|(_, rule)| self.node_of(rule));
        rule_node.unwrap_or(NodeKey::Rule(&target.to.name.name))
    }

    /// Checks whether all emissions of a rule are shown.
    fn is_in_focus(&self, rule: &RuleIndex) -> bool {
        self.center.is_none() || name_of(rule) == self.center
    }

    /// Returns the node that a rule belongs to. The rule in the center always has a node of its own.
    fn node_of(&self, rule: &'a RuleIndex) -> Option<NodeKey<'a>> {
        let name = name_of(rule)?;
        match &rule.concept {
            Some(concept) if self.center != Some(name) => Some(self.concept_node(concept)),
            _ => Some(NodeKey::Rule(name)),
        }
    }

    fn concept_node(&self, concept: &'a Key) -> NodeKey<'a> {
        if self.root.names.may_be_own(concept.owner()) {
            NodeKey::Concept(&concept.name.name)
        } else {
            NodeKey::BuiltIn(&concept.name.name)
        }
    }

    fn finish(self) -> Graph {
        let nodes = self.nodes.iter().map(|(key, names)| self.describe_node(*key, names)).collect();

        let sorted_keys: Vec<NodeKey<'_>> = self.nodes.keys().copied().collect();
        let index_of = |key: &NodeKey<'_>| sorted_keys.binary_search(key).unwrap_or_default();
        let edges = self
            .edges
            .iter()
            .map(|(key, names)| GraphEdge {
                from: index_of(&key.from),
                to: index_of(&key.to),
                kind: key.kind,
                label: names.iter().copied().collect::<Vec<_>>().join(", "),
                is_unreachable: key.is_unreachable,
            })
            .collect();

        Graph { nodes, edges }
    }

    fn describe_node(&self, key: NodeKey<'_>, names: &BTreeSet<&str>) -> GraphNode {
        let lines = match key {
            NodeKey::Rule(name) => self.rule_details(name),
            _ => names.iter().copied().map(str::to_owned).collect(),
        };
        let is_unreachable =
            matches!(key, NodeKey::Concept(name) if !self.root.may_establish(name));

        GraphNode { id: key.id(), title: key.title(), lines, kind: key.kind(), is_unreachable }
    }

    /// Returns the type and the concept of a rule, as lines of its node.
    fn rule_details(&self, name: &str) -> Vec<String> {
        let Some(rule) = find_rule(self.root, name) else { return Vec::new() };

        let mut lines = Vec::new();
        if let Some(matching) = &rule.matching {
            lines.push(matching.of_type.to_string());
        }
        if let Some(concept) = &rule.concept {
            lines.push(match concept.owner() {
                Some(owner) => format!("as {owner}.concept.{}", concept.name.name),
                None => format!("as concept.{}", concept.name.name),
            });
        }
        lines
    }
}

impl NodeKey<'_> {
    const fn kind(self) -> GraphNodeKind {
        match self {
            Self::Concept(_) => GraphNodeKind::Concept,
            Self::BuiltIn(_) => GraphNodeKind::BuiltIn,
            Self::Rule(_) => GraphNodeKind::Rule,
            Self::Member { .. } => GraphNodeKind::Member,
        }
    }

    fn id(self) -> String {
        let id = match self {
            Self::Concept(name) => format!("concept_{name}"),
            Self::BuiltIn(name) => format!("builtin_{name}"),
            Self::Rule(name) => format!("rule_{name}"),
            Self::Member { rule, name, .. } => format!("member_{rule}__{name}"),
        };
        id.to_lowercase().replace('-', "_")
    }

    fn title(self) -> String {
        match self {
            Self::Concept(name) => name.to_owned(),
            Self::BuiltIn(name) => format!("{}.{name}", builtins::OWNER),
            Self::Rule(name) => format!("rule.{name}"),
            Self::Member { name, .. } => format!("member.{name}"),
        }
    }
}

fn find_rule<'r>(root: &'r Root, name: &str) -> Option<&'r RuleIndex> {
    root.all_rules().map(|(_, rule)| rule).find(|rule| name_of(rule) == Some(name))
}

fn name_of(rule: &RuleIndex) -> Option<&str> {
    rule.name.as_ref().map(|name| &*name.name)
}

/// Returns the name of the context or relation. Contributions have none.
fn label_of(link: &Link) -> Option<&str> {
    link.label.as_deref().or_else(|| Some(&link.symbol.as_ref()?.name.name))
}
