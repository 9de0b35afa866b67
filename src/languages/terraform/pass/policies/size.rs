//! Computes a lower bound for the size of a policy, which AWS counts in characters without white space.

use super::FIELD;
use super::part::{ANY, PolicyEntry, PolicyPart, PolicyValue};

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
    /// Returns the size of `"key":value`, or 0 if the value has size 0.
    fn min_size(&self) -> usize {
        match self.value.min_size() {
            0 => 0,
            value_size => quoted_size(&self.key) + ":".len() + value_size,
        }
    }
}

/// Returns the number of characters of a string with its quotes, without white space and gaps.
fn quoted_size(text: &str) -> usize {
    let is_counted = |c: &char| !c.is_whitespace() && ![ANY, FIELD].contains(c);
    "\"\"".len() + text.chars().filter(is_counted).count()
}

/// Returns the size of a list or an object from the `sizes` of its elements, or 0 if all elements have size 0.
fn bracketed_size(sizes: impl Iterator<Item = usize>) -> usize {
    // Each element is followed by a comma or by the closing bracket.
    let content_size: usize = sizes.filter(|size| *size > 0).map(|size| size + 1).sum();
    if content_size == 0 { 0 } else { "[".len() + content_size }
}
