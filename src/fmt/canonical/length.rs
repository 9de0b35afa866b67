//! Rootform limits the bytes of an expression, including its whitespace. An expression that only
//! exceeds the limit when it is formatted stays as it was, with the block that it is aligned with.

use crate::diagnostic::edit::Edit;
use crate::fmt::apply_if_any;
use crate::fmt::document::TokenDocument;
use crate::languages::rootform::expression::parse_native;
use crate::languages::rootform::grammar::STRUCTURE;
use crate::languages::rootform::typing::MAX_BYTES;
use crate::schema::{BodyId, Value};
use crate::span::Span;
use crate::syntax::document::ValueRef;
use crate::syntax::literal::span_of;

/// Returns the text of `after`, with the original text of each block in which a value has become too long. Returns
/// `None` if there is no such block. Both documents must have the same items.
pub(in crate::fmt) fn restore_long_values(
    before: &TokenDocument,
    after: &TokenDocument,
) -> Option<String> {
    if !has_value_longer_than(MAX_BYTES, after) {
        return None;
    }

    let edits = LengthGuard { before, after }.edits_in(None, STRUCTURE.file);
    apply_if_any(after.text, &edits)
}

/// Checks whether a value is long enough that formatting may push it over the limit. A step can then have something to
/// change although the text is formatted.
pub(in crate::fmt) fn may_restore(doc: &TokenDocument) -> bool {
    has_value_longer_than(MAX_BYTES / 4, doc)
}

fn has_value_longer_than(length: usize, doc: &TokenDocument) -> bool {
    (0..doc.outline.len())
        .any(|item| !doc.is_block(item) && span_of(doc.value(item)).len() > length)
}

/// A source before and after formatting.
struct LengthGuard<'a> {
    before: &'a TokenDocument<'a>,
    after: &'a TokenDocument<'a>,
}

/// The indexes of one item in the outlines of both documents.
#[derive(Clone, Copy)]
struct ItemPair {
    before: usize,
    after: usize,
}

impl LengthGuard<'_> {
    /// Returns the edits that restore `block` or blocks inside of it. `None` stands for the file.
    fn edits_in(&self, block: Option<ItemPair>, body: BodyId) -> Vec<Edit> {
        let declared = STRUCTURE.schema.body(body);

        let mut edits = Vec::new();
        for item in self.items_of(block) {
            let name = self.after.name(item.after);
            if self.after.is_block(item.after) {
                if let Some(inner) = declared.block(name) {
                    edits.extend(self.edits_in(Some(item), inner.body));
                }
            } else if let Some(block) = block
                && let Some(attribute) = declared.attribute(name)
                && self.has_become_too_long(item, &attribute.value)
            {
                // This also restores the inner blocks, so their edits are dropped.
                return vec![self.restore(block)];
            }
        }
        edits
    }

    /// Pairs the items of a body by their names. Formatting keeps the order of the items that share a name.
    fn items_of(&self, block: Option<ItemPair>) -> impl Iterator<Item = ItemPair> {
        let before = items_by_name(self.before, block.map(|block| block.before));
        let after = items_by_name(self.after, block.map(|block| block.after));
        before.into_iter().zip(after).map(|(before, after)| ItemPair { before, after })
    }

    fn has_become_too_long(&self, attribute: ItemPair, kind: &Value) -> bool {
        let before = ValueRef::Native(self.before.value(attribute.before));
        let after = ValueRef::Native(self.after.value(attribute.after));
        is_too_long(self.after.text, after, kind) && !is_too_long(self.before.text, before, kind)
    }

    fn restore(&self, block: ItemPair) -> Edit {
        let original = &self.before.text[item_span(self.before, block.before).range()];
        Edit::replace(item_span(self.after, block.after), original)
    }
}

fn items_by_name(doc: &TokenDocument, block: Option<usize>) -> Vec<usize> {
    let mut items: Vec<usize> = doc.outline.body(block).collect();
    items.sort_by_key(|&item| (doc.name(item), doc.is_block(item)));
    items
}

fn item_span(doc: &TokenDocument, item: usize) -> Span {
    span_of(&doc.tokens[doc.outline.item(item).tokens()])
}

/// Checks whether Rootform rejects a value of this `kind` for its length. The limit applies to each element of a list.
fn is_too_long(text: &str, value: ValueRef<'_>, kind: &Value) -> bool {
    match (kind, value) {
        (Value::List(element_kind) | Value::OneOrList(element_kind), _) => {
            let Some(elements) = value.elements(text) else {
                return is_too_long(text, value, element_kind);
            };
            elements.into_iter().any(|element| is_too_long(text, element, element_kind))
        }
        (
            Value::Predicate | Value::Assertion | Value::Reference | Value::Traversal,
            ValueRef::Native(tokens),
        ) => parse_native(text, tokens).bytes > MAX_BYTES,
        _ => false,
    }
}
