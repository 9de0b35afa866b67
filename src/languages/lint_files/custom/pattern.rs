//! The patterns that select the blocks which a custom lint checks.
//!
//! ```hcl
//! job "web" {       # `job`, `job.web` and `job.*` select this block
//!   group "app" {}  # `job.*.group` selects this block
//! }
//! ```

use crate::providers::{DefinitionKind, corrected_name};
use crate::schema::{BodyId, Item, Labels, Schema};
use crate::semantic::types::may_equal;
use crate::span::{Name, Span};
use crate::suggest::similar_name;
use crate::syntax::document::Node;
use std::borrow::Cow;
use std::{fmt, iter};

/// The marker that [`may_equal`] matches with any text.
const WILDCARD: &str = "\0";

/// A path of block types and labels, such as `job.*.group`.
#[derive(PartialEq, Eq)]
pub(crate) struct BlockPattern {
    pub(super) parts: Vec<PatternPart>,
}

impl BlockPattern {
    /// Parses a pattern. Returns `None` if a part is empty.
    pub(crate) fn parse(text: &str) -> Option<Self> {
        let parts = text.split('.').map(PatternPart::parse).collect::<Option<_>>()?;
        Some(Self { parts })
    }

    /// Checks whether a file with this grammar can have a block that it selects.
    pub(crate) fn can_match(&self, (schema, top_level): (&Schema, BodyId)) -> bool {
        declares_match(&self.parts, schema, top_level)
    }

    /// Checks whether its first part matches `block_type`.
    pub(crate) fn starts_with(&self, block_type: &str) -> bool {
        self.parts[0].matches(block_type)
    }

    /// Returns the block type of a grammar that its first part is, or is a misspelling of.
    pub(crate) fn nearest_block_type<'s>(
        &self,
        (schema, top_level): (&'s Schema, BodyId),
    ) -> Option<&'s str> {
        let block_types: Vec<&str> = schema
            .body(top_level)
            .items
            .iter()
            .filter_map(|item| match item {
                Item::Block(block) => Some(&*block.block_type),
                Item::Attribute(_) => None,
            })
            .collect();

        similar_name(&self.parts[0].text, &block_types)
    }

    /// Returns the type or the nested block of a built-in provider that one of its parts is a misspelling of.
    pub(crate) fn corrected_provider_name(&self) -> Option<String> {
        let [block_type, resource_type, rest @ ..] = &self.parts[..] else { return None };

        // The name of the resource comes before its nested blocks: `resource.aws_instance.NAME.root_block_device`.
        let nested_blocks = rest.iter().skip(1);
        let path: Vec<&str> = iter::once(resource_type)
            .chain(nested_blocks)
            .take_while(|part| !part.has_wildcard)
            .map(|part| part.text.as_str())
            .collect();

        corrected_name(DefinitionKind::of_block(&block_type.text)?, &path)
    }

    /// Checks whether it selects a block. `headers` lead from the top level to that block.
    pub(crate) fn matches(&self, headers: &[BlockHeader<'_>]) -> bool {
        self.parts_after(headers).is_some_and(<[_]>::is_empty)
    }

    /// Like [`Self::matches`], but it may also select blocks inside of that block.
    pub(crate) fn leads_through(&self, headers: &[BlockHeader<'_>]) -> bool {
        self.parts_after(headers).is_some()
    }

    /// Returns the parts that are left for nested blocks, if all `headers` match.
    fn parts_after(&self, headers: &[BlockHeader<'_>]) -> Option<&[PatternPart]> {
        headers.iter().try_fold(&self.parts[..], |parts, header| header.strip_from(parts))
    }
}

impl fmt::Display for BlockPattern {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let texts: Vec<&str> = self.parts.iter().map(|part| part.text.as_str()).collect();
        f.write_str(&texts.join(".").replace(WILDCARD, "*"))
    }
}

/// The text between two dots of a pattern, such as `aws_*`.
#[derive(PartialEq, Eq)]
pub(super) struct PatternPart {
    /// The text, with a [`WILDCARD`] for each `*`.
    text: String,
    /// Most parts have none, and each resource is compared with many of them.
    has_wildcard: bool,
}

impl PatternPart {
    fn parse(text: &str) -> Option<Self> {
        if text.is_empty() {
            return None;
        }

        let text = text.replace('*', WILDCARD);
        Some(Self { has_wildcard: text.contains(WILDCARD), text })
    }

    /// Checks whether it matches a block type or a label.
    pub(super) fn matches(&self, name: &str) -> bool {
        if self.has_wildcard { may_equal(&self.text, name) } else { self.text == name }
    }
}

/// The type and the labels of a block.
pub(crate) struct BlockHeader<'a> {
    block_type: Cow<'a, str>,
    pub(super) labels: Vec<Name<'a>>,
}

impl<'a> BlockHeader<'a> {
    pub(crate) fn of(block: Node<'a>) -> Self {
        Self { block_type: block.name(), labels: block.labels() }
    }

    /// Creates the header of a block that is not in any file.
    pub(crate) fn new(block_type: &'a str, labels: &[&'a str]) -> Self {
        let labels = labels.iter().map(|&label| Name { text: label.into(), span: Span::default() });
        Self { block_type: block_type.into(), labels: labels.collect() }
    }

    pub(crate) fn block_type(&self) -> &str {
        &self.block_type
    }

    /// Returns the `parts` of a pattern that are left for nested blocks, if the first parts match this header.
    pub(super) fn strip_from<'p>(&self, parts: &'p [PatternPart]) -> Option<&'p [PatternPart]> {
        let (block_type, after_type) = parts.split_first()?;
        if !block_type.matches(&self.block_type) {
            return None;
        }

        // A pattern can end before the labels do: `resource.aws_instance` matches any name.
        for (part, label) in after_type.iter().zip(&self.labels) {
            if !part.matches(&label.text) {
                return None;
            }
        }
        Some(after_type.get(self.labels.len()..).unwrap_or_default())
    }
}

/// Checks whether a body declares a block that the `parts` of a pattern match.
fn declares_match(parts: &[PatternPart], schema: &Schema, body: BodyId) -> bool {
    let Some((block_type, rest)) = parts.split_first() else { return true };

    for item in &schema.body(body).items {
        let Item::Block(block) = item else { continue };
        if !block_type.matches(&block.block_type) {
            continue;
        }

        // Providers and plugins define the blocks in an open body, and the variants of a body are not
        // searched. So any nested block is assumed to be possible.
        let inner_body = schema.body(block.body);
        if inner_body.open || !inner_body.variants.is_empty() {
            return true;
        }

        let label_counts = match block.labels {
            Labels::Exactly(count) => count..=count,
            Labels::Optional => 0..=1,
        };
        for count in label_counts {
            let after_labels = rest.get(count..).unwrap_or_default();
            if declares_match(after_labels, schema, block.body) {
                return true;
            }
        }
    }
    false
}
