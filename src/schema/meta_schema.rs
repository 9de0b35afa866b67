//! Language of schema documents, defined as a body schema itself. Schema documents are therefore
//! checked like any other file, with the same suggestions.
//!
//! Types, patterns, conditions and references are parsed by [`super::load`].

use super::rules::{AttributeRules, BlockRules, LabelRule, Located};
use super::types::SchemaType;
use super::{Attribute, Block, Body, BodyId, Item, Labels, Schema, Value};
use crate::semantic::eval::Number;
use std::sync::LazyLock;

/// Schema of the language, with the indexes of its bodies.
#[derive(Debug)]
pub(crate) struct Language {
    /// Schema with all bodies.
    pub(crate) schema: Schema,
    /// Top level of a document.
    pub(crate) document: BodyId,
    /// Body of a `body` block, including those in variants.
    pub(crate) body: BodyId,
    /// Body of an `attribute` block.
    pub(crate) attribute: BodyId,
    /// Body of a `block_header` block.
    pub(crate) block_header: BodyId,
    /// Body of a `label` block.
    pub(crate) label: BodyId,
    /// Body of a `one_of` block.
    pub(crate) one_of: BodyId,
    /// Body of a `variant` block.
    pub(crate) variant: BodyId,
    /// Body of a `validation` block.
    pub(crate) validation: BodyId,
    /// Body of an `import` block.
    pub(crate) import: BodyId,
}

/// Language of schema documents.
pub(crate) static LANGUAGE: LazyLock<Language> = LazyLock::new(language);

/// How many blocks of one type a body can contain.
#[derive(Clone, Copy)]
struct AllowedCount {
    min: usize,
    max: Option<usize>,
}

const ANY_NUMBER: AllowedCount = AllowedCount { min: 0, max: None };
const AT_LEAST_ONE: AllowedCount = AllowedCount { min: 1, max: None };
const AT_MOST_ONE: AllowedCount = AllowedCount { min: 0, max: Some(1) };
const EXACTLY_ONE: AllowedCount = AllowedCount { min: 1, max: Some(1) };

#[rustfmt::skip]
fn language() -> Language {
    let mut schema = Schema::default();
    // The definition is recursive, so the body is filled in at the end.
    let body = schema.add(Body::default());
    let mut add = |items: Vec<Item>| schema.add(Body { items, ..Body::default() });

    let validation = add(vec![
        required("condition", SchemaType::Any),
        required("error_message", SchemaType::String),
    ]);
    let attribute = add(items_of_attribute(validation));
    let label = add(vec![
        optional("pattern", SchemaType::String),
        optional("enum", list_of_strings()),
        optional("description", SchemaType::String),
    ]);
    let block_header = add(items_of_block_header(label, body));
    let variant = add(vec![
        optional("description", SchemaType::String),
        block("body", &[], AT_MOST_ONE, body),
    ]);
    let one_of = add(vec![
        block("variant", &["name"], AT_LEAST_ONE, variant),
    ]);
    let import = add(vec![
        required("source", SchemaType::String),
        optional("sha256", SchemaType::String),
    ]);
    let document = add(vec![
        optional("__schema", SchemaType::String),
        optional("__id", SchemaType::String),
        block("import", &["alias"], ANY_NUMBER, import),
        block("body", &[], EXACTLY_ONE, body),
    ]);

    let items = vec![
        optional("open", SchemaType::Bool),
        block("attribute", &["name"], ANY_NUMBER, attribute),
        block("block_header", &["type"], ANY_NUMBER, block_header),
        block("one_of", &[], ANY_NUMBER, one_of),
    ];
    schema.replace(body, Body { items, ..Body::default() });

    Language {
        schema, document, body, attribute, block_header, label, one_of, variant, validation, import,
    }
}

fn items_of_attribute(validation: BodyId) -> Vec<Item> {
    vec![
        optional("type", SchemaType::Any),
        optional("required", SchemaType::Bool),
        optional("default", SchemaType::Any),
        optional("description", SchemaType::String),
        optional("sensitive", SchemaType::Bool),
        optional("deprecated", SchemaType::String),
        internal("deprecated_since", list_of_strings()),
        optional("replaced_by", SchemaType::String),
        internal("converted_to", SchemaType::String),
        internal("moves_with", SchemaType::String),
        optional("enum", SchemaType::Any),
        optional("pattern", SchemaType::String),
        optional("min", SchemaType::Number),
        optional("max", SchemaType::Number),
        optional("conflicts_with", list_of_strings()),
        optional("required_with", list_of_strings()),
        optional("exactly_one_of", list_of_strings()),
        optional("at_least_one_of", list_of_strings()),
        block("validation", &[], ANY_NUMBER, validation),
    ]
}

fn items_of_block_header(label: BodyId, body: BodyId) -> Vec<Item> {
    vec![
        optional("label_names", list_of_strings()),
        optional("id", SchemaType::Any),
        optional("ref", SchemaType::Any),
        optional("open", SchemaType::Bool),
        count("min_items"),
        count("max_items"),
        optional("required", SchemaType::Bool),
        optional("unique_labels", SchemaType::Bool),
        optional("deprecated", SchemaType::String),
        internal("deprecated_since", list_of_strings()),
        optional("replaced_by", SchemaType::String),
        optional("description", SchemaType::String),
        block("label", &["name"], ANY_NUMBER, label),
        block("body", &[], AT_MOST_ONE, body),
    ]
}

fn list_of_strings() -> SchemaType {
    SchemaType::List(Box::new(SchemaType::String))
}

fn optional(name: &'static str, value_type: SchemaType) -> Item {
    Item::Attribute(attribute(name, rules_for(value_type)))
}

fn internal(name: &'static str, value_type: SchemaType) -> Item {
    Item::Attribute(attribute(name, AttributeRules { is_internal: true, ..rules_for(value_type) }))
}

fn required(name: &'static str, value_type: SchemaType) -> Item {
    Item::Attribute(Attribute { required: true, ..attribute(name, rules_for(value_type)) })
}

/// Returns an optional attribute that accepts a number of blocks.
fn count(name: &'static str) -> Item {
    let min = Some(Located { value: Number::from(0), origin: None });
    Item::Attribute(attribute(name, AttributeRules { min, ..rules_for(SchemaType::Number) }))
}

fn attribute(name: &'static str, rules: AttributeRules) -> Attribute {
    Attribute {
        name: name.into(),
        required: false,
        value: Value::Any,
        rules: Some(Box::new(rules)),
    }
}

/// Returns the rules for an attribute. It must be constant, unless its type is `any`: the loader
/// checks such attributes itself.
fn rules_for(value_type: SchemaType) -> AttributeRules {
    AttributeRules {
        constant: value_type != SchemaType::Any,
        of: value_type,
        ..AttributeRules::default()
    }
}

fn block(
    block_type: &'static str,
    label_names: &[&str],
    allowed: AllowedCount,
    body: BodyId,
) -> Item {
    let labels =
        label_names.iter().map(|&name| LabelRule::unconstrained(name.to_owned())).collect();

    Item::Block(Block {
        block_type: block_type.into(),
        labels: Labels::Exactly(label_names.len()),
        min: allowed.min,
        max: allowed.max,
        mixed_with_previous: false,
        body,
        rules: Some(Box::new(BlockRules { labels, ..BlockRules::default() })),
    })
}
