//! Rootform limits the bytes of an expression, including its whitespace. An expression that only
//! exceeds the limit when it is formatted stays as it was, with the block that it is aligned with.

use super::Document;
use crate::diagnostic::edit::{Edit, apply};
use crate::rootform::expression::parse_native;
use crate::rootform::grammar::STRUCTURE;
use crate::rootform::typing::MAX_BYTES;
use crate::schema::{BodyId, Value};
use crate::sort;
use crate::syntax::document::ValueRef;
use crate::syntax::literal::span_of;

/// Returns the text of `after` with the blocks of `before` in which a value has become too long, if
/// there are any. Both must have the same items.
pub(super) fn restored(before: &Document, after: &Document) -> Option<String> {
    let is_long = |index| {
        !after.outline.item(index).is_block() && span_of(after.value(index)).len() > MAX_BYTES
    };
    if !(0..after.outline.len()).any(is_long) {
        return None;
    }
    let mut edits = Vec::new();
    restore([before, after], [None, None], STRUCTURE.file, &mut edits);
    apply(after.text, &edits).filter(|_| !edits.is_empty())
}

/// Adds the edits for a block, whose indexes in the two documents are `blocks`.
fn restore(docs: [&Document; 2], blocks: [Option<usize>; 2], body: BodyId, out: &mut Vec<Edit>) {
    let [before, after] = docs;
    let from = out.len();
    let body = STRUCTURE.schema.body(body);
    for (old, new) in by_name(before, blocks[0]).into_iter().zip(by_name(after, blocks[1])) {
        if after.outline.item(new).is_block() {
            if let Some(block) = body.block(after.name(new)) {
                restore(docs, [Some(old), Some(new)], block.body, out);
            }
        } else if let Some(attribute) = body.attribute(after.name(new)) {
            let old = before.value(old);
            let new = after.value(new);
            if is_too_long(after.text, ValueRef::Native(new), &attribute.value)
                && !is_too_long(before.text, ValueRef::Native(old), &attribute.value)
                && let [Some(old), Some(new)] = blocks
            {
                let span = |doc: &Document, at| span_of(&doc.tokens[doc.outline.item(at).tokens()]);
                out.truncate(from);
                out.push(Edit::replace(span(after, new), &before.text[span(before, old).range()]));
                return;
            }
        }
    }
}

/// Returns the items of a block sorted by name. Formatting keeps the order of those with one name.
fn by_name(doc: &Document, block: Option<usize>) -> Vec<usize> {
    let mut items: Vec<usize> = doc.outline.body(block).collect();
    sort::by_key(&mut items, |index| (doc.name(*index), doc.outline.item(*index).is_block()));
    items
}

fn is_too_long(text: &str, value: ValueRef<'_>, kind: &Value) -> bool {
    match (kind, value) {
        (Value::List(item) | Value::OneOrList(item), _) => match value.elements(text) {
            Some(elements) => elements.into_iter().any(|value| is_too_long(text, value, item)),
            None => is_too_long(text, value, item),
        },
        (
            Value::Predicate | Value::Assertion | Value::Reference | Value::Traversal,
            ValueRef::Native(tokens),
        ) => parse_native(text, tokens).bytes > MAX_BYTES,
        _ => false,
    }
}
