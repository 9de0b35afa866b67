//! Looks for signs that a `replaced_by` is more than a rename, in which case its fix is unsafe.
//!
//! ```hcl
//! attribute "timeout_ms" {
//!   deprecated  = true
//!   replaced_by = "timeout" # The value may need converting.
//! }
//! ```

use super::neighbors::Neighbors;
use super::{BodyPosition, MAX_DEPTH, SchemaValidator};
use crate::diagnostic::refusal::UnsafeReason;
use crate::schema::evaluate::evaluate_source;
use crate::schema::name_words::{suggest_different_units, suggest_opposites};
use crate::schema::{Attribute, Block, Body, BodyId, Item, Schema, SchemaItemKind};
use crate::semantic::eval::Value;
use crate::syntax::document::{self, BodyRef};
use foldhash::HashSet;
use std::iter;

/// Returns why the alias `old` can't be renamed to `new` without a review.
pub(super) fn doubt_about_attribute<'s>(
    old: &Attribute,
    new: &'s Attribute,
    neighbors: &Neighbors<'_, '_, 's>,
) -> Option<UnsafeReason> {
    // Two attributes with one replacement would end up as duplicates.
    let kind = SchemaItemKind::Attribute;
    doubt_about_rivals(kind, &old.name, &new.name, neighbors).or_else(|| {
        let mut links = links(kind, &old.name, neighbors.contents.declared).into_iter();
        links.find_map(|(old, new)| compare_attributes(old.as_attribute()?, new.as_attribute()?))
    })
}

impl<'t, 's> SchemaValidator<'t, 's> {
    /// Like [`doubt_about_attribute`], for `blocks` of one type.
    pub(super) fn doubt_about_blocks(
        &mut self,
        blocks: &[(&'s Block, document::Block<'t>)],
        new: &'s Block,
        neighbors: &Neighbors<'_, 't, 's>,
        position: BodyPosition<'_>,
    ) -> Option<UnsafeReason> {
        let (kind, old_type) = (SchemaItemKind::Block, &blocks.first()?.0.block_type);

        // In JSON, the two old properties would get the same name.
        let can_repeat =
            new.max.is_none() && new.unique_labels().is_none() && !self.document.is_json();
        if !can_repeat
            && let Some(doubt) = doubt_about_rivals(kind, old_type, &new.block_type, neighbors)
        {
            return Some(doubt);
        }

        links(kind, old_type, neighbors.contents.declared).into_iter().find_map(|(old, new)| {
            let (old, new) = (old.as_block()?, new.as_block()?);
            compare_blocks(old, new, self.schema).or_else(|| {
                let item = blocks.iter().find_map(|(_, block)| {
                    self.changed_default(block.body, old.body, new.body, position.depth)
                })?;
                Some(UnsafeReason::OtherDefault { name: new.block_type.to_string(), item })
            })
        })
    }

    /// Returns an attribute that `body` or a block in it omits, and that has different defaults in `old` and `new`.
    fn changed_default(
        &mut self,
        body: BodyRef<'t>,
        old: BodyId,
        new: BodyId,
        depth: usize,
    ) -> Option<String> {
        if old == new || depth > MAX_DEPTH {
            return None;
        }

        let key = (self.check_key(body, old), new);
        if let Some(name) = self.changed_defaults.get(&key) {
            return name.clone();
        }

        let schema = self.schema;
        let (old, new) = (schema.merged_body(old), schema.merged_body(new));
        let items = self.document.items(body, schema, &old);
        let written: HashSet<&str> =
            items.iter().map(|item| old.current_name(&item.name().text)).collect();

        let mut omitted = old.attributes().filter(|it| !written.contains(it.current_name()));
        let changed = omitted.find(|attribute| {
            default_of(&attribute.name, &new)
                .is_some_and(|default| Some(default) != default_of(&attribute.name, &old))
        });
        let name = changed.map(|attribute| attribute.name.to_string()).or_else(|| {
            items.iter().find_map(|item| {
                let document::Item::Block(block) = item else { return None };
                let name = &block.block_type.text;
                let (old, new) = (old.block(name)?.body, new.block(name)?.body);
                self.changed_default(block.body, old, new, depth + 1)
            })
        });

        self.changed_defaults.insert(key, name.clone());
        name
    }
}

/// Returns each link from the alias `name` to its current name. A longer chain also gets a link between its ends.
fn links<'s>(kind: SchemaItemKind, name: &str, parent: &'s Body) -> Vec<(&'s Item, &'s Item)> {
    let Some(alias) = parent.find(kind, name) else { return Vec::new() };
    let chain = parent.replacement_chain(alias);

    let ends = chain.last().filter(|_| chain.len() > 1).map(|&current| (alias, current));
    let steps = iter::once(alias).chain(chain.iter().copied()).zip(chain.iter().copied());
    ends.into_iter().chain(steps).collect()
}

fn doubt_about_rivals<'s>(
    kind: SchemaItemKind,
    old: &str,
    new: &'s str,
    neighbors: &Neighbors<'_, '_, 's>,
) -> Option<UnsafeReason> {
    let other = neighbors.rival(kind, old, new)?.to_owned();
    Some(UnsafeReason::SharedReplacement { name: new.to_owned(), other })
}

fn compare_attributes(old: &Attribute, new: &Attribute) -> Option<UnsafeReason> {
    let name = || new.name.to_string();
    let declared_types = [old, new].map(|attribute| {
        attribute.rules.as_ref().filter(|rules| rules.type_origin.is_some()).map(|rules| &rules.of)
    });
    if matches!(declared_types, [Some(old), Some(new)] if old != new) {
        return Some(UnsafeReason::OtherType { name: name() });
    }
    if old.is_sensitive() && !new.is_sensitive() {
        return Some(UnsafeReason::NotSensitive { name: name() });
    }
    doubt_about_names(&old.name, &new.name)
}

fn compare_blocks(old: &Block, new: &Block, schema: &Schema) -> Option<UnsafeReason> {
    let name = || new.block_type.to_string();
    if old.labels != new.labels || old.label_names() != new.label_names() {
        return Some(UnsafeReason::OtherLabels { name: name() });
    }
    if exposes_secret(old.body, new.body, schema) {
        return Some(UnsafeReason::NotSensitive { name: name() });
    }
    doubt_about_names(&old.block_type, &new.block_type)
}

/// The value of an attribute that isn't set.
#[derive(PartialEq)]
enum DefaultValue {
    Null,
    Value(Value),
}

/// Returns the default of the attribute `name` under its current name, if the `body` declares it.
fn default_of(name: &str, body: &Body) -> Option<DefaultValue> {
    let rules = body.attribute(body.current_name(name))?.rules.as_ref()?;
    let value = rules.default.as_deref().and_then(evaluate_source).filter(|it| !it.is_null());
    let converted = value.and_then(|value| rules.of.fit(value).ok());
    Some(converted.map_or(DefaultValue::Null, DefaultValue::Value))
}

fn doubt_about_names(old: &str, new: &str) -> Option<UnsafeReason> {
    if suggest_different_units(old, new) {
        return Some(UnsafeReason::DifferentUnit { name: new.to_owned() });
    }
    suggest_opposites(old, new).then(|| UnsafeReason::Opposite { name: new.to_owned() })
}

/// Checks whether an attribute at any depth is sensitive in the `old` body, but not in the `new` one.
fn exposes_secret(old: BodyId, new: BodyId, schema: &Schema) -> bool {
    let mut seen = HashSet::default();
    let mut pending = vec![(old, Some(new))];

    while let Some(pair @ (old, new)) = pending.pop() {
        if Some(old) == new || !seen.insert(pair) {
            continue;
        }

        let (old_body, new_body) = (schema.body(old), new.map(|new| schema.body(new)));
        let stays_sensitive = |name: &str| {
            new_body.and_then(|body| body.attribute(name)).is_some_and(Attribute::is_sensitive)
        };
        if old_body.attributes().any(|it| it.is_sensitive() && !stays_sensitive(&it.name)) {
            return true;
        }

        pending.extend(old_body.variants.iter().map(|variant| (variant.body, new)));
        for old_block in old_body.blocks() {
            let new_block = new_body.and_then(|body| body.block(&old_block.block_type));
            pending.push((old_block.body, new_block.map(|block| block.body)));
        }
    }
    false
}
