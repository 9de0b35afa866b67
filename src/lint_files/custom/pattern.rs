//! The patterns that select the blocks which a custom lint checks.

use crate::providers::{Kind, corrected_name};
use crate::schema::{BodyId, Item, Labels, Schema};
use crate::span::{Name, Span};
use crate::suggest::similar_name;
use crate::syntax::document::Node;
use crate::types::may_equal;
use std::borrow::Cow;
use std::fmt;

/// The marker that [`may_equal`] matches with any text.
const WILDCARD: &str = "\0";

/// A path of block types and labels, such as `job.*.group`.
#[derive(PartialEq, Eq)]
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

    /// Checks whether a file with this grammar can have a block that it selects.
    pub(crate) fn can_match(&self, (schema, top_level): (&Schema, BodyId)) -> bool {
        declares_match(&self.parts, schema, top_level)
    }

    pub(crate) fn starts_with(&self, block_type: &str) -> bool {
        part_matches(&self.parts[0], block_type)
    }

    /// Returns the block type of a grammar that its first part is a misspelling of.
    pub(crate) fn corrected_block_type<'s>(
        &self,
        (schema, top_level): (&'s Schema, BodyId),
    ) -> Option<&'s str> {
        let items = schema.body(top_level).items.iter().map(Item::key);
        let types: Vec<&str> =
            items.filter(|(is_block, _)| *is_block).map(|(_, name)| &**name).collect();
        similar_name(&self.parts[0], &types).filter(|similar| *similar != self.parts[0])
    }

    /// Returns the type or the nested block of a built-in provider that one of its parts is a misspelling of.
    pub(crate) fn corrected_provider_name(&self) -> Option<String> {
        let [block_type, resource_type, rest @ ..] = &self.parts[..] else { return None };

        // The name of the resource comes before its nested blocks.
        let path = [resource_type].into_iter().chain(rest.iter().skip(1)).map(String::as_str);
        let path: Vec<&str> = path.take_while(|part| !part.contains(WILDCARD)).collect();
        corrected_name(Kind::of_block(block_type)?, &path)
    }

    /// Checks whether it selects the last of some nested blocks, of which the first is at the top level.
    pub(crate) fn matches(&self, headers: &[Header<'_>]) -> bool {
        let rest =
            headers.iter().try_fold(&self.parts[..], |parts, header| header.strip_from(parts));
        rest.is_some_and(<[String]>::is_empty)
    }

    /// Like [`Self::matches`], but it may also select blocks inside of the last one.
    pub(crate) fn leads_through(&self, headers: &[Header<'_>]) -> bool {
        headers.iter().try_fold(&self.parts[..], |parts, header| header.strip_from(parts)).is_some()
    }
}

impl fmt::Display for BlockPattern {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.parts.join(".").replace(WILDCARD, "*"))
    }
}

/// The type and the labels of a block.
pub(crate) struct Header<'a> {
    block_type: Cow<'a, str>,
    pub(super) labels: Vec<Name<'a>>,
}

impl<'a> Header<'a> {
    pub(crate) fn of(block: Node<'a>) -> Self {
        Self { block_type: block.name(), labels: block.labels() }
    }

    pub(crate) fn new(block_type: &'a str, labels: &[&'a str]) -> Self {
        let labels = labels.iter().map(|&label| Name { text: label.into(), span: Span::default() });
        Self { block_type: block_type.into(), labels: labels.collect() }
    }

    pub(crate) fn block_type(&self) -> &str {
        &self.block_type
    }

    /// Returns the `parts` of a pattern that are left for nested blocks, if the first ones match.
    pub(super) fn strip_from<'p>(&self, parts: &'p [String]) -> Option<&'p [String]> {
        let (block_type, after_type) = parts.split_first()?;
        let mut pairs = after_type.iter().zip(&self.labels);
        let is_match = part_matches(block_type, &self.block_type)
            && pairs.all(|(part, label)| part_matches(part, &label.text));
        is_match.then(|| after_type.get(self.labels.len()..).unwrap_or_default())
    }
}

/// Checks whether a body declares a block that the `parts` of a pattern match.
fn declares_match(parts: &[String], schema: &Schema, body: BodyId) -> bool {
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
