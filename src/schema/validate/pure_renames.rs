//! Looks for signs that a `replaced_by` is more than a rename, in which case its fix is unsafe.
//!
//! ```hcl
//! attribute "timeout_ms" {
//!   deprecated  = true
//!   replaced_by = "timeout" # The value may need converting.
//! }
//! ```

use super::name_words::{suggest_different_units, suggest_opposites};
use super::successors::{mentioned_attribute, mentioned_block};
use crate::diagnostic::refusal::UnsafeReason;
use crate::schema::match_body::BodyContents;
use crate::schema::{Attribute, Block, BodyId, Schema};
use foldhash::HashSet;
use std::ptr;

/// Returns why the attribute `old` among some `contents` can't be renamed to `new` without a review.
pub(super) fn doubt_about_attribute(
    old: &Attribute,
    new: &Attribute,
    contents: &BodyContents<'_, '_>,
) -> Option<UnsafeReason> {
    let name = || new.name.to_string();
    let old_type = old.rules.as_ref().map(|rules| &rules.of);
    let new_type = new.rules.as_ref().map(|rules| &rules.of);
    if old_type != new_type {
        return Some(UnsafeReason::OtherType { name: name() });
    }
    if old.is_sensitive() && !new.is_sensitive() {
        return Some(UnsafeReason::NotSensitive { name: name() });
    }

    // Two attributes with one replacement would end up as duplicates.
    let is_rival = |other: &&Attribute| {
        other.name != old.name
            && mentioned_attribute(other, contents.declared).is_some_and(|it| ptr::eq(it, new))
    };
    if let Some(rival) = contents.attributes.iter().map(|(declared, _)| *declared).find(is_rival) {
        return Some(UnsafeReason::SharedReplacement {
            name: name(),
            other: rival.name.to_string(),
        });
    }
    doubt_about_names(&old.name, &new.name)
}

/// Like [`doubt_about_attribute`], for a block type. `can_repeat` says whether any number of `new` blocks is valid.
pub(super) fn doubt_about_block(
    old: &Block,
    new: &Block,
    can_repeat: bool,
    contents: &BodyContents<'_, '_>,
    schema: &Schema,
) -> Option<UnsafeReason> {
    let name = || new.block_type.to_string();
    if old.labels != new.labels || old.label_names() != new.label_names() {
        return Some(UnsafeReason::OtherLabels { name: name() });
    }
    if exposes_secret(old.body, new.body, schema) {
        return Some(UnsafeReason::NotSensitive { name: name() });
    }

    let is_rival = |other: &&Block| {
        other.block_type != old.block_type
            && mentioned_block(other, contents.declared).is_some_and(|it| ptr::eq(it, new))
            && contents.first_block(&other.block_type).is_some()
    };
    if !can_repeat && let Some(rival) = contents.declared.blocks().find(is_rival) {
        let other = rival.block_type.to_string();
        return Some(UnsafeReason::SharedReplacement { name: name(), other });
    }
    doubt_about_names(&old.block_type, &new.block_type)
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
