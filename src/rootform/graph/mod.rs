//! Graph of a dialect: its concepts with their rules, and where the emissions of the rules lead.

mod dot;
mod mermaid;

pub use dot::dot;
pub use mermaid::mermaid;

use super::builtins;
use super::model::EmissionKind;
use super::root::{Emitted, Key, Link, LinkTarget, Root, RuleIndex};
use super::typing::SymbolKind;
use std::collections::{BTreeMap, BTreeSet};

/// Graph that can be printed with [`dot`] or [`mermaid`].
#[derive(Debug)]
pub struct Graph {
    nodes: Vec<Node>,
    edges: Vec<Edge>,
}

/// Concept, rule or member of a composition.
#[derive(Debug)]
struct Node {
    /// Identifier of letters, digits and underscores.
    id: String,
    title: String,
    /// Names of the rules that have the concept, or details of the rule.
    lines: Vec<String>,
    kind: NodeKind,
    /// Whether no resource ever belongs to it.
    is_unreachable: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum NodeKind {
    Concept,
    BuiltIn,
    Rule,
    Member,
}

/// Emissions of the same kind between two nodes.
#[derive(Debug)]
struct Edge {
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

/// Place of a rule in the graph. Rules with a concept are part of its node.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Place<'a> {
    Concept(&'a str),
    BuiltIn(&'a str),
    Rule(&'a str),
    /// Rule, name and type of a member.
    Member(&'a [Box<str>; 3]),
}

impl Graph {
    /// Creates the graph of a dialect. With the name of a rule, it only contains this rule and its
    /// neighbours. Returns `None` if there is no such rule.
    pub fn new(root: &Root, rule: Option<&str>) -> Option<Self> {
        let named = |name: &&str| root.all_rules().any(|(_, rule)| name_of(rule) == Some(name));
        if rule.is_some_and(|name| !named(&name)) {
            return None;
        }

        let mut builder =
            Builder { root, center: rule, nodes: BTreeMap::new(), edges: BTreeMap::new() };
        builder.add_definitions();
        for target in root.link_targets() {
            builder.add_links(&target);
        }
        Some(builder.finish())
    }
}

fn name_of(rule: &RuleIndex) -> Option<&str> {
    rule.name.as_ref().map(|name| &*name.name)
}

struct Builder<'a> {
    root: &'a Root,
    /// Rule whose neighbours are shown.
    center: Option<&'a str>,
    /// Names of the rules in each node.
    nodes: BTreeMap<Place<'a>, BTreeSet<&'a str>>,
    /// Names of the emissions between two nodes, by their kind and whether they are unreachable.
    edges: BTreeMap<(Place<'a>, Place<'a>, Option<EmissionKind>, bool), BTreeSet<&'a str>>,
}

impl<'a> Builder<'a> {
    /// Adds all concepts and rules, or only the rule in the center.
    fn add_definitions(&mut self) {
        let root = self.root;
        if self.center.is_none() {
            for definition in root.definitions().filter(|d| d.kind == SymbolKind::Concept) {
                self.nodes.entry(Place::Concept(&definition.name.name)).or_default();
            }
        }

        for (file, rule) in root.all_rules() {
            if (self.center.is_none() || name_of(rule) == self.center)
                && let Some(from) = self.add_rule(rule)
                && rule.has_composition
            {
                let members = root.files[file].evidence.members.iter();
                for member @ [rule_name, _, of_type] in members {
                    if name_of(rule) == Some(rule_name) {
                        let to = Place::Member(member);
                        self.nodes.entry(to).or_default().insert(of_type);
                        self.edges.entry((from, to, None, false)).or_default().insert(rule_name);
                    }
                }
            }
        }
    }

    /// Adds a rule to its node and returns the node.
    fn add_rule(&mut self, rule: &'a RuleIndex) -> Option<Place<'a>> {
        let name = name_of(rule)?;
        let place = match &rule.concept {
            Some(concept) if self.center != Some(name) => self.concept(concept),
            _ => Place::Rule(name),
        };
        self.nodes.entry(place).or_default().insert(name);
        Some(place)
    }

    fn concept(&self, key: &'a Key) -> Place<'a> {
        if self.root.names.may_be_own(key.owner()) {
            Place::Concept(&key.name.name)
        } else {
            Place::BuiltIn(&key.name.name)
        }
    }

    fn add_links(&mut self, target: &LinkTarget<'a>) {
        let LinkTarget { to, rules, .. } = target;
        let is_target = |name: &&str| rules.iter().any(|(_, rule)| name_of(rule) == Some(name));
        let leads_to_center = self.center.filter(is_target);
        let is_shown = |rule| {
            self.center.is_none() || leads_to_center.is_some() || name_of(rule) == self.center
        };
        let links: Vec<_> = target.links.iter().filter(|found| is_shown(found.rule)).collect();
        if links.is_empty() {
            return;
        }

        let place = match (leads_to_center, to.kind) {
            (Some(center), _) => Place::Rule(center),
            (None, SymbolKind::Concept) => self.concept(to),
            // The rule may be part of the node of its concept.
            _ => {
                let rule = rules.first().and_then(|(_, rule)| self.add_rule(rule));
                rule.unwrap_or(Place::Rule(&to.name.name))
            }
        };

        self.nodes.entry(place).or_default();
        if leads_to_center.is_none() {
            for (_, rule) in rules {
                self.add_rule(rule);
            }
        }

        for Emitted { rule, link, .. } in links {
            let Some(from) = self.add_rule(rule) else { continue };
            let is_unreachable = target.is_unreachable(link) || (target.is_own && rules.is_empty());
            let edge = (from, place, Some(link.kind), is_unreachable);
            self.edges.entry(edge).or_default().extend(label_of(link));
        }
    }

    fn finish(self) -> Graph {
        let places: Vec<Place<'_>> = self.nodes.keys().copied().collect();
        let at = |place: Place<'_>| places.binary_search(&place).unwrap_or_default();
        let edges = self.edges.iter().map(|((from, to, kind, is_unreachable), names)| Edge {
            from: at(*from),
            to: at(*to),
            kind: *kind,
            label: names.iter().copied().collect::<Vec<_>>().join(", "),
            is_unreachable: *is_unreachable,
        });
        let edges = edges.collect();

        let nodes = self.nodes.iter().map(|(place, rules)| self.node(*place, rules)).collect();
        Graph { nodes, edges }
    }

    fn node(&self, place: Place<'_>, rules: &BTreeSet<&str>) -> Node {
        let (kind, name, prefix) = match place {
            Place::Concept(name) => (NodeKind::Concept, name, ""),
            Place::BuiltIn(name) => (NodeKind::BuiltIn, name, builtins::OWNER),
            Place::Rule(name) => (NodeKind::Rule, name, "rule"),
            Place::Member([_, name, _]) => (NodeKind::Member, &**name, "member"),
        };
        let scope =
            if let Place::Member([rule, ..]) = place { format!("{rule}__") } else { String::new() };
        let dot = if prefix.is_empty() { "" } else { "." };
        let lines = match place {
            Place::Rule(name) => self.details(name),
            _ => rules.iter().map(|rule| (*rule).to_owned()).collect(),
        };

        Node {
            id: format!("{kind:?}_{scope}{name}").to_lowercase().replace('-', "_"),
            title: format!("{prefix}{dot}{name}"),
            lines,
            kind,
            is_unreachable: kind == NodeKind::Concept && !self.root.may_establish(name),
        }
    }

    /// Returns the type and the concept of a rule.
    fn details(&self, name: &str) -> Vec<String> {
        let rule = self.root.all_rules().find(|(_, rule)| name_of(rule) == Some(name));
        let Some((_, rule)) = rule else { return Vec::new() };
        let of_type = rule.matching.as_ref().map(|matching| matching.of_type.to_string());
        let concept = rule.concept.as_ref().map(|concept| {
            let owner = concept.owner().map(|owner| format!("{owner}.")).unwrap_or_default();
            format!("as {owner}concept.{}", concept.name.name)
        });
        of_type.into_iter().chain(concept).collect()
    }
}

/// Returns the name of the context or relation. Contributions have none.
fn label_of(link: &Link) -> Option<&str> {
    link.label.as_deref().or_else(|| Some(&link.symbol.as_ref()?.name.name))
}
