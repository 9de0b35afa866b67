//! Computes a lower bound for the size of a policy, which AWS counts in characters without white space.

use super::FIELD;
use super::part::{ANY, PolicyEntry, PolicyPart, PolicyValue};
use crate::semantic::types::known_parts;
use std::collections::{BTreeMap, BTreeSet};

impl PolicyPart {
    /// Returns the size of the part as JSON. Unknown parts, and parts that a `dynamic` block generates, have size 0.
    pub(crate) fn min_size(&self) -> usize {
        if self.place.is_generated {
            return 0;
        }

        match &self.value {
            PolicyValue::Unknown | PolicyValue::Null => 0,
            PolicyValue::Text(text) => quoted_size(text),
            // The provider writes a list of one element as that element.
            PolicyValue::List(items) if items.len() == 1 => items[0].min_size(),
            PolicyValue::List(items) => bracketed_size(items.iter().map(Self::min_size)),
            PolicyValue::Object(entries) => {
                bracketed_size(entries.iter().map(PolicyEntry::min_size))
            }
        }
    }
}

impl PolicyEntry {
    fn min_size(&self) -> usize {
        entry_size(&self.key, self.value.min_size())
    }
}

/// Returns the size of the JSON that the provider writes for a `statement` block.
pub(super) fn statement_size(statement: &PolicyPart) -> usize {
    if statement.place.is_generated {
        return 0;
    }

    bracketed_size(statement.entries().iter().map(|entry| match entry.key.as_str() {
        // The provider omits an empty `sid`.
        "Sid" if entry.value.text().is_some_and(|sid| known_parts(sid).all(str::is_empty)) => 0,
        "Principal" | "NotPrincipal" => {
            entry_size(&entry.key, principals_size(entry.value.entries()))
        }
        _ => entry.min_size(),
    }))
}

/// Returns the size of a statement's `principals` blocks. The provider drops repeated blocks, and joins the
/// identifiers of each type.
fn principals_size(blocks: &[PolicyEntry]) -> usize {
    let mut distinct_blocks = BTreeSet::new();
    for block in blocks.iter().filter(|block| !block.value.place.is_generated) {
        let identifiers: BTreeSet<&str> =
            block.value.elements().iter().filter_map(PolicyPart::text).collect();
        distinct_blocks.insert((block.key.as_str(), identifiers));
    }

    let mut identifiers_by_type: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    for (principal_type, identifiers) in distinct_blocks {
        identifiers_by_type.entry(principal_type).or_default().extend(identifiers);
    }

    // `{ "*": "*" }` is written as `"*"`.
    if identifiers_by_type.len() == 1 && identifiers_by_type.get("*").is_some_and(|it| *it == ["*"])
    {
        return quoted_size("*");
    }

    bracketed_size(identifiers_by_type.iter().map(|(principal_type, identifiers)| {
        let size = match identifiers[..] {
            [only] => quoted_size(only),
            _ => bracketed_size(identifiers.iter().copied().map(quoted_size)),
        };
        entry_size(principal_type, size)
    }))
}

/// Returns the size of `"key":value`, or 0 if the value has size 0.
pub(super) fn entry_size(key: &str, value_size: usize) -> usize {
    if value_size == 0 { 0 } else { quoted_size(key) + ":".len() + value_size }
}

/// Returns the number of characters of a string with its quotes, without white space and gaps.
fn quoted_size(text: &str) -> usize {
    let is_counted = |c: &char| !c.is_whitespace() && ![ANY, FIELD].contains(c);
    "\"\"".len() + text.chars().filter(is_counted).count()
}

/// Returns the size of a list or an object from the `sizes` of its elements, or 0 if all elements have size 0.
pub(super) fn bracketed_size(sizes: impl Iterator<Item = usize>) -> usize {
    // Each element is followed by a comma or by the closing bracket.
    let content_size: usize = sizes.filter(|size| *size > 0).map(|size| size + 1).sum();
    if content_size == 0 { 0 } else { "[".len() + content_size }
}
