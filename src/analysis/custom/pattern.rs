//! The patterns that select the blocks which a custom lint checks.

use crate::schema::{BodyId, Item, Labels, Schema};
use crate::types::may_equal;

/// The marker that [`may_equal`] matches with any text.
const WILDCARD: &str = "\0";

/// A path of block types and labels, such as `job.*.group`.
pub(crate) struct BlockPattern {
    /// The texts between the dots, with a [`WILDCARD`] for each `*`.
    pub(super) parts: Vec<String>,
}

impl BlockPattern {
    /// Parses a pattern. Returns `None` if a part is empty.
    pub(crate) fn parse(text: &str) -> Option<Self> {
        let parts: Vec<String> = text.split('.').map(|part| part.replace('*', WILDCARD)).collect();
        parts.iter().all(|part| !part.is_empty()).then_some(Self { parts })
    }
}

/// Checks whether a body declares a block that the `parts` of a pattern match.
pub(super) fn declares_match(parts: &[String], schema: &Schema, body: BodyId) -> bool {
    let Some((block_type, rest)) = parts.split_first() else { return true };

    schema.body(body).items.iter().any(|item| {
        let Item::Block(block) = item else { return false };
        if !part_matches(block_type, &block.block_type) {
            return false;
        }

        // Providers and plugins define the blocks in an open body, and the variants of a body are not
        // searched. So any nested block is assumed to be possible.
        let inside = schema.body(block.body);
        if inside.open || !inside.variants.is_empty() {
            return true;
        }

        let mut label_counts = match block.labels {
            Labels::Exactly(count) => count..=count,
            Labels::Optional => 0..=1,
        };
        label_counts.any(|count| {
            let after_labels = rest.get(count..).unwrap_or_default();
            declares_match(after_labels, schema, block.body)
        })
    })
}

pub(super) fn part_matches(part: &str, name: &str) -> bool {
    if part.contains(WILDCARD) { may_equal(part, name) } else { part == name }
}
