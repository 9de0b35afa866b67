//! Numbers of labels of the blocks in Terraform files. JSON cannot be read without them.

use crate::schema::{Attribute, Block, Body, BodyId, Item, Labels, Schema, Value};
use std::sync::LazyLock;

/// Blocks with labels at the top level of a file, and their numbers of labels.
const TOP_LEVEL: [(&str, usize); 18] = [
    ("action", 2),
    ("check", 1),
    ("data", 2),
    ("ephemeral", 2),
    ("import", 0),
    ("list", 2),
    ("locals", 0),
    ("mock_provider", 1),
    ("module", 1),
    ("moved", 0),
    ("output", 1),
    ("provider", 1),
    ("removed", 0),
    ("resource", 2),
    ("run", 1),
    ("terraform", 0),
    ("variable", 1),
    ("variables", 0),
];

/// Blocks with labels inside of others.
const NESTED: [(&str, usize); 10] = [
    ("backend", 1),
    ("data", 2),
    ("dynamic", 1),
    ("key_provider", 2),
    ("method", 2),
    ("mock_data", 1),
    ("mock_resource", 1),
    ("provider_meta", 1),
    ("provisioner", 1),
    ("state_store", 1),
];

/// Attributes whose value can be a list of objects, which otherwise looks like blocks.
const ATTRIBUTES: [&str; 3] = ["depends_on", "type", "source"];

/// Schema with the labels of all blocks.
pub(super) struct Structure {
    pub(super) schema: Schema,
    /// Schema of the top level of a file.
    pub(super) file: BodyId,
    /// Schema of the body of any block.
    pub(super) body: BodyId,
}

pub(super) static STRUCTURE: LazyLock<Structure> = LazyLock::new(|| {
    let mut schema = Schema::default();
    let anything = schema.add(Body::default());
    let block = |&(block_type, labels): &(&'static str, usize)| {
        Item::Block(Block {
            block_type: block_type.into(),
            labels: Labels::Exactly(labels),
            min: 0,
            max: None,
            mixed_with_previous: false,
            body: anything,
            rules: None,
        })
    };
    let attribute = |&name: &&'static str| {
        let (required, value, rules) = (false, Value::Any, None);
        Item::Attribute(Attribute { name: name.into(), required, value, rules })
    };
    let file = Body { items: TOP_LEVEL.iter().map(block).collect(), ..Body::default() };
    let items = NESTED.iter().map(block).chain(ATTRIBUTES.iter().map(attribute));
    let body = Body { items: items.collect(), ..Body::default() };
    let (file, body) = (schema.add(file), schema.add(body));
    Structure { schema, file, body }
});
