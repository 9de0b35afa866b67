//! The IDs of the bodies that a bundle writes once and refers to afterwards.

use crate::schema::{Block, BodyId, Schema};
use indexmap::IndexMap;
use std::collections::{HashMap, HashSet};

/// The blocks that have the same body.
struct BodyUsers<'s> {
    first: &'s Block,
    count: usize,
}

/// Returns a unique ID for each body that several blocks share. The root body cannot be
/// referenced and has no ID.
pub(super) fn shared_body_ids(schema: &Schema, root: BodyId) -> HashMap<BodyId, String> {
    let mut users_by_body: IndexMap<BodyId, BodyUsers> = IndexMap::new();
    let blocks = schema.reachable_from(root).flat_map(|id| schema.body(id).blocks());
    for block in blocks.filter(|block| !block.inherits_body()) {
        users_by_body.entry(block.body).or_insert(BodyUsers { first: block, count: 0 }).count += 1;
    }

    let mut taken_ids = HashSet::new();
    let mut ids = HashMap::new();
    for (body, users) in users_by_body {
        if users.count > 1 {
            ids.insert(body, take_unique_id(&preferred_id(users.first), &mut taken_ids));
        }
    }
    ids
}

/// Returns the `id` of a block, or else its type, as a name that `ref` can contain.
fn preferred_id(block: &Block) -> String {
    let declared_id = block.rules.as_ref().and_then(|rules| rules.id.as_deref());
    let name = declared_id.unwrap_or(&block.block_type);

    let id = name.replace(|c: char| !c.is_alphanumeric(), "_");
    if id.starts_with(char::is_alphabetic) { id } else { format!("b{id}") }
}

/// Returns the first of `name`, `name_2`, `name_3` and so on that is not `taken`, and adds it there.
fn take_unique_id(name: &str, taken: &mut HashSet<String>) -> String {
    let mut id = name.to_owned();
    let mut number = 2;
    while !taken.insert(id.clone()) {
        id = format!("{name}_{number}");
        number += 1;
    }
    id
}
