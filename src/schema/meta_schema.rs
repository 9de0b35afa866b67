//! Language of schema documents, defined as a body schema itself. Schema documents are therefore
//! checked like any other file, with the same suggestions.
//!
//! Types, patterns, conditions and references are parsed by [`super::load`].

use super::rules::{AttributeRules, BlockRules, LabelRule, Located};
use super::types::Type;
use super::{Attribute, Block, Body, BodyId, Item, Labels, Schema, Value};
use crate::eval::Number;
use std::sync::LazyLock;

/// Schema of the language, with the indexes of its bodies.
#[derive(Debug)]
pub struct Language {
    /// Schema with all bodies.
    pub schema: Schema,
    /// Top level of a document.
    pub document: BodyId,
    /// Body of a `body` block, including those in variants.
    pub body: BodyId,
    /// Body of an `attribute` block.
    pub attribute: BodyId,
    /// Body of a `block_header` block.
    pub block_header: BodyId,
    /// Body of a `label` block.
    pub label: BodyId,
    /// Body of a `one_of` block.
    pub one_of: BodyId,
    /// Body of a `variant` block.
    pub variant: BodyId,
    /// Body of a `validation` block.
    pub validation: BodyId,
    /// Body of an `import` block.
    pub import: BodyId,
}

/// Language of schema documents.
pub static LANGUAGE: LazyLock<Language> = LazyLock::new(language);

#[rustfmt::skip]
fn language() -> Language {
    let mut schema = Schema::default();
    // The definition is recursive, so the body is filled in at the end.
    let body = schema.add(Body::default());
    let mut add = |items: Vec<Item>| schema.add(Body { items, ..Body::default() });
    let names = || Type::List(Box::new(Type::String));

    let validation = add(vec![
        required("condition", Type::Any),
        required("error_message", Type::String),
    ]);
    let attribute = add(vec![
        optional("type", Type::Any),
        optional("required", Type::Bool),
        optional("default", Type::Any),
        optional("description", Type::String),
        optional("sensitive", Type::Bool),
        optional("deprecated", Type::String),
        optional("enum", Type::Any),
        optional("pattern", Type::String),
        optional("min", Type::Number),
        optional("max", Type::Number),
        optional("conflicts_with", names()),
        optional("required_with", names()),
        optional("exactly_one_of", names()),
        optional("at_least_one_of", names()),
        block("validation", &[], (0, None), validation),
    ]);
    let label = add(vec![
        optional("pattern", Type::String),
        optional("enum", names()),
        optional("description", Type::String),
    ]);
    let block_header = add(vec![
        optional("label_names", names()),
        optional("id", Type::Any),
        optional("ref", Type::Any),
        optional("open", Type::Bool),
        count("min_items"),
        count("max_items"),
        optional("required", Type::Bool),
        optional("unique_labels", Type::Bool),
        optional("deprecated", Type::String),
        optional("description", Type::String),
        block("label", &["name"], (0, None), label),
        block("body", &[], (0, Some(1)), body),
    ]);
    let variant = add(vec![
        optional("description", Type::String),
        block("body", &[], (0, Some(1)), body),
    ]);
    let one_of = add(vec![
        block("variant", &["name"], (1, None), variant),
    ]);
    let import = add(vec![
        required("source", Type::String),
        optional("sha256", Type::String),
    ]);
    let document = add(vec![
        optional("__schema", Type::String),
        optional("__id", Type::String),
        block("import", &["alias"], (0, None), import),
        block("body", &[], (1, Some(1)), body),
    ]);
    schema.replace(body, Body {
        items: vec![
            optional("open", Type::Bool),
            block("attribute", &["name"], (0, None), attribute),
            block("block_header", &["type"], (0, None), block_header),
            block("one_of", &[], (0, None), one_of),
        ],
        ..Body::default()
    });
    Language {
        schema, document, body, attribute, block_header, label, one_of, variant, validation, import,
    }
}

/// Returns rules for an attribute. Attributes with a type must be constant; others are read by the
/// loader.
fn rules(of: Type) -> AttributeRules {
    AttributeRules { constant: of != Type::Any, of, ..AttributeRules::default() }
}

fn optional(name: &'static str, of: Type) -> Item {
    attribute(name, false, rules(of))
}

fn required(name: &'static str, of: Type) -> Item {
    attribute(name, true, rules(of))
}

/// Returns an attribute that accepts a number of blocks.
fn count(name: &'static str) -> Item {
    let min = Some(Located { value: Number::from(0), origin: None });
    attribute(name, false, AttributeRules { min, ..rules(Type::Number) })
}

fn attribute(name: &'static str, required: bool, rules: AttributeRules) -> Item {
    let rules = Some(Box::new(rules));
    Item::Attribute(Attribute { name: name.into(), required, value: Value::Any, rules })
}

fn block(
    block_type: &'static str,
    labels: &[&str],
    (min, max): (usize, Option<usize>),
    body: BodyId,
) -> Item {
    let rule = |name: &&str| LabelRule::unconstrained((*name).to_owned());
    let rules = BlockRules { labels: labels.iter().map(rule).collect(), ..BlockRules::default() };
    Item::Block(Block {
        block_type: block_type.into(),
        labels: Labels::Exactly(labels.len()),
        min,
        max,
        mixed_with_previous: false,
        body,
        rules: Some(Box::new(rules)),
    })
}
