//! Grammar of Rootform 0.1.0 as a [`Schema`]: the attributes and blocks of each body, in canonical
//! order.
//!
//! The model checks values beyond their type.

use crate::schema::Value::{
    Assertion, Enum, List, OneOrList, Predicate, Reference, Static, Traversal,
};
use crate::schema::rules::{AttributeRules, BlockRules};
use crate::schema::{Attribute, Block, Body, BodyId, Item, Labels, Schema, Value};
use std::ptr;
use std::sync::LazyLock;

/// Valid values of `kind` in a `match` block.
pub(crate) const MATCH_KINDS: &[&str] = &[
    "resource",
    "data",
    "settings",
    "provider",
    "ephemeral",
    "action",
    "module",
    "variable",
    "local",
    "output",
    "moved",
    "removed",
    "import",
    "check",
    "language",
];

/// Schema of the language.
pub(crate) struct Structure {
    /// Schemas of all bodies.
    pub(crate) schema: Schema,
    /// Schema of the top level of a file.
    pub(crate) file: BodyId,
    /// The attributes with any traits. A name means the same in every body that has it.
    traits: Vec<(String, AttributeTraits)>,
}

/// What the formatter and the lints know about an attribute besides its type.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) struct AttributeTraits {
    /// The word that applies if it's left out.
    pub(crate) default: Option<&'static str>,
    /// Whether it's a static string with any text. In all others, `${` is an error.
    pub(crate) is_free_text: bool,
    /// Whether it may also follow the `match` block that the grammar puts after it.
    pub(crate) may_follow_match: bool,
}

impl Structure {
    pub(crate) fn traits_of(&self, attribute: &str) -> AttributeTraits {
        self.traits.iter().find(|(name, _)| name == attribute).map_or_default(|(_, traits)| *traits)
    }

    /// Returns the declaration that says how to read the value of the attribute `name` in a `body`.
    ///
    /// Rootform's reference prints its examples without their blocks. At the top level, such an attribute is an error,
    /// but its value is read as in its block, unless it's a reference or a path, whose meaning depends on that block.
    pub(crate) fn attribute_for_value<'s>(
        &'s self,
        body: &'s Body,
        name: &str,
    ) -> Option<&'s Attribute> {
        if !ptr::eq(body, self.schema.body(self.file)) {
            return body.attribute(name);
        }

        let declared = self.schema.all_bodies().find_map(|body| body.attribute(name))?;
        matches!(declared.value, Predicate | Assertion | Static | Enum(_)).then_some(declared)
    }
}

/// Schema of the Rootform language.
pub(crate) static STRUCTURE: LazyLock<Structure> = LazyLock::new(structure);

#[rustfmt::skip]
fn structure() -> Structure {
    let mut schema = Schema::default();
    let mut traits = Vec::new();
    let mut body = |section: &str, rules: Vec<Rule>| {
        let with_traits = rules.iter().filter(|rule| rule.traits != AttributeTraits::default());
        traits.extend(with_traits.map(|rule| (rule.item.name().to_string(), rule.traits)));

        let items = rules.into_iter().map(|rule| described(section, rule.item)).collect();
        schema.add(Body { items, ..Body::default() })
    };

    // Manifests and definitions
    let provider = body("provider", vec![
        required("version", Static),
    ]);
    let dialect = body("dialect", vec![
        required("version", Static),
        block("provider", LABELED, Occurs::Any, provider),
    ]);
    let definition = body("definition", vec![
        optional("description", Static).free_text(),
    ]);

    // Rules
    let instance_match = body("match", vec![
        optional("kind", Enum(MATCH_KINDS)).by_default("resource"),
        required("type", Static).free_text(),
        optional("where", Predicate),
    ]);
    let identity = body("identity", vec![
        required("attributes", list(Static)),
        optional("scope", Enum(&["provider", "global"])).by_default("provider"),
    ]);
    let endpoint = body("endpoint", vec![
        required("attributes", list(Static)),
    ]);
    let fact_match = body("match of a link", vec![
        required("by", OneOrList(Box::new(Traversal))),
        required("strategy", Enum(&["exact", "dot-ancestor", "last-segment"])),
    ]);
    let mut fact_items = vec![optional("as", Reference)];
    fact_items.extend(emission_items(fact_match));
    let fact = body("link", fact_items);
    let contribution = body("link", emission_items(fact_match));
    let member = body("member", vec![
        required("via", Traversal),
        block("match", UNLABELED, Occurs::Once, instance_match),
    ]);
    let composition = body("composition", vec![
        block("member", LABELED, Occurs::AtLeastOnce, member),
    ]);
    let rule = body("rule", vec![
        block("match", UNLABELED, Occurs::Once, instance_match),
        optional("as", Reference),
        block("identity", UNLABELED, Occurs::AtMostOnce, identity),
        block("endpoint", UNLABELED, Occurs::AtMostOnce, endpoint),
        block("context", Labels::Optional, Occurs::Any, fact),
        block("relation", Labels::Optional, Occurs::AmongPrevious, fact),
        block("contribution", UNLABELED, Occurs::AmongPrevious, contribution),
        block("composition", UNLABELED, Occurs::AtMostOnce, composition),
    ]);

    // Policies
    let pack = body("policy_pack", vec![
        required("version", Static),
    ]);
    let target = body("target", vec![
        optional("concept", Reference),
        optional("rules", list(Reference)),
        optional("dialects", list(Static)),
    ]);
    let policy = body("policy", vec![
        block("target", UNLABELED, Occurs::Once, target),
        required("assert", Assertion),
        required("message", Static).free_text(),
    ]);

    let file = body("file", vec![
        block("dialect", LABELED, Occurs::AtMostOnce, dialect),
        block("concept", LABELED, Occurs::Any, definition),
        block("context", LABELED, Occurs::Any, definition),
        block("relation", LABELED, Occurs::Any, definition),
        block("rule", LABELED, Occurs::Any, rule),
        block("policy_pack", LABELED, Occurs::AtMostOnce, pack),
        block("policy", LABELED, Occurs::Any, policy),
    ]);
    Structure { schema, file, traits }
}

/// Adds the description that an item has in a `section` of `descriptions.txt`.
fn described(section: &str, mut item: Item) -> Item {
    static LINES: LazyLock<Vec<&str>> =
        LazyLock::new(|| include_str!("descriptions.txt").lines().collect());

    let lines = LINES.iter().skip_while(|line| **line != section);
    let description = lines
        .take_while(|line| !line.is_empty())
        .find_map(|line| line.trim_start().strip_prefix(&**item.name())?.strip_prefix(": "))
        .map(str::to_owned);

    match &mut item {
        Item::Attribute(attribute) => {
            attribute.rules = Some(Box::new(AttributeRules { description, ..Default::default() }));
        }
        Item::Block(block) => {
            block.rules = Some(Box::new(BlockRules { description, ..Default::default() }));
        }
    }
    item
}

/// Returns the items that all kinds of emissions have.
fn emission_items(fact_match: BodyId) -> Vec<Rule> {
    vec![
        required("to", Reference),
        required("via", Traversal),
        required("on_null", Enum(&["absent", "indeterminate"])),
        required("on_empty", Enum(&["absent", "indeterminate"])),
        optional("external", Enum(&["deny", "allow"])).by_default("deny").or_after_match(),
        optional("disclose", Enum(&["none", "record", "report"]))
            .by_default("none")
            .or_after_match(),
        optional("prefix", Static).free_text().or_after_match(),
        block("match", UNLABELED, Occurs::AtMostOnce, fact_match),
    ]
}

/// One line of the grammar.
struct Rule {
    item: Item,
    traits: AttributeTraits,
}

impl Rule {
    fn new(item: Item) -> Self {
        Self { item, traits: AttributeTraits::default() }
    }

    const fn by_default(mut self, word: &'static str) -> Self {
        self.traits.default = Some(word);
        self
    }

    const fn free_text(mut self) -> Self {
        self.traits.is_free_text = true;
        self
    }

    const fn or_after_match(mut self) -> Self {
        self.traits.may_follow_match = true;
        self
    }
}

fn required(name: &'static str, value: Value) -> Rule {
    Rule::new(Item::Attribute(Attribute { name: name.into(), required: true, value, rules: None }))
}

fn optional(name: &'static str, value: Value) -> Rule {
    Rule::new(Item::Attribute(Attribute { name: name.into(), required: false, value, rules: None }))
}

fn list(value: Value) -> Value {
    List(Box::new(value))
}

const UNLABELED: Labels = Labels::Exactly(0);
const LABELED: Labels = Labels::Exactly(1);

/// How often a type of block occurs in a body.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Occurs {
    Once,
    AtMostOnce,
    AtLeastOnce,
    Any,
    /// Like `Any`, and in any order with the blocks of the previous type.
    AmongPrevious,
}

fn block(block_type: &'static str, labels: Labels, occurs: Occurs, body: BodyId) -> Rule {
    let (min, max) = match occurs {
        Occurs::Once => (1, Some(1)),
        Occurs::AtMostOnce => (0, Some(1)),
        Occurs::AtLeastOnce => (1, None),
        Occurs::Any | Occurs::AmongPrevious => (0, None),
    };

    Rule::new(Item::Block(Block {
        block_type: block_type.into(),
        labels,
        min,
        max,
        mixed_with_previous: occurs == Occurs::AmongPrevious,
        body,
        rules: None,
    }))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn match_blocks_of_rules_and_emissions_differ() {
        let Structure { schema, file, .. } = &*STRUCTURE;
        let rule = schema.body(schema.body(*file).block("rule").unwrap().body);
        let instances = schema.body(rule.block("match").unwrap().body);
        let relation = schema.body(rule.block("relation").unwrap().body);
        let facts = schema.body(relation.block("match").unwrap().body);
        assert!(instances.attribute("where").is_some() && instances.attribute("by").is_none());
        assert!(facts.attribute("by").is_some() && facts.attribute("where").is_none());
    }

    #[test]
    fn emissions_of_a_rule_have_the_same_rank() {
        let Structure { schema, file, .. } = &*STRUCTURE;
        let rule = schema.body(schema.body(*file).block("rule").unwrap().body);
        let rank = |name| rule.rank(name, true).unwrap();
        assert!(rank("endpoint") < rank("context"));
        assert_eq!(rank("context"), rank("relation"));
        assert_eq!(rank("context"), rank("contribution"));
        assert!(rank("contribution") < rank("composition"));
        assert!(rank("match") < rule.rank("as", false).unwrap());
        assert_eq!(rule.rank("as", true), None);
    }
}
