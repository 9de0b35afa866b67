//! Sorts the items of bodies. Comments and blank lines move with their item.
//!
//! The [`BodyOrder`] of a language gives each item a key. Skipped items stay where they are, and no other item
//! moves past them. Top-level items only move if a schema orders them, and in [`by_name`], which sorts items by
//! their names.

mod by_name;
mod general;
mod heading;
mod markers;
mod rootform;
mod terraform;
mod writer;

pub(in crate::fmt) use by_name::{sort_attributes, sort_blocks};
pub(in crate::fmt) use general::GeneralOrder;
pub(in crate::fmt) use rootform::{RankAssigner, RootformOrder};
pub(in crate::fmt) use terraform::TerraformOrder;
pub(in crate::fmt) use writer::{sort_bodies, sort_file};

use crate::fmt::document::TokenDocument;

/// The order of the items in one kind of body.
pub(in crate::fmt) trait BodyOrder: Copy {
    /// Returns the order inside of a `block` of this body, or `None` if its items are not sorted.
    fn inside(self, doc: &TokenDocument, block: usize) -> Option<Self>;

    /// Returns a function that gives an item its key. It must be called for each item of one body, in turn.
    fn sort_keys(self, doc: &TokenDocument) -> impl FnMut(usize) -> SortKey;

    /// Checks whether the body of `block` is written again, with its items in order and one blank line between their
    /// groups. `None` stands for the file. The blocks inside are sorted either way.
    fn rewrites(self, _: &TokenDocument, block: Option<usize>) -> bool {
        block.is_some()
    }
}

/// The place of an item in its body. Items with the same key keep their order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Default)]
pub(in crate::fmt) struct SortKey {
    /// There is one blank line between two groups.
    group: usize,
    /// The place within the group.
    rank: usize,
}

/// A block whose items have an order.
#[derive(Clone, Copy)]
pub(in crate::fmt) struct OrderedBlock<O> {
    /// Its index in the outline.
    pub(in crate::fmt) index: usize,
    order: O,
}

/// Returns the top-level blocks in which an item has to move. `order` is the order of the top level.
pub(in crate::fmt) fn unsorted_blocks<O: BodyOrder>(
    doc: &TokenDocument,
    order: O,
) -> Vec<OrderedBlock<O>> {
    ordered_blocks(doc, None, order).filter(|&block| !is_sorted(doc, block)).collect()
}

/// Returns the blocks directly in `parent` that have an order and are not skipped. `None` stands for the file.
fn ordered_blocks<O: BodyOrder>(
    doc: &TokenDocument,
    parent: Option<usize>,
    parent_order: O,
) -> impl Iterator<Item = OrderedBlock<O>> {
    doc.outline.body(parent).filter_map(move |item| OrderedBlock::new(doc, item, parent_order))
}

impl<O: BodyOrder> OrderedBlock<O> {
    /// Returns `None` for an attribute, a block whose items have no order, and a skipped block.
    fn new(doc: &TokenDocument, index: usize, parent_order: O) -> Option<Self> {
        if !doc.is_block(index) {
            return None;
        }
        let order = parent_order.inside(doc, index)?;
        if doc.is_skipped(index) { None } else { Some(Self { index, order }) }
    }
}

/// Checks whether no item has to move in `block`, at any depth.
fn is_sorted(doc: &TokenDocument, block: OrderedBlock<impl BodyOrder>) -> bool {
    has_sorted_body(doc, Some(block.index), block.order)
        && ordered_blocks(doc, Some(block.index), block.order).all(|inner| is_sorted(doc, inner))
}

/// Checks whether no item that is directly in `block` has to move. `None` stands for the file.
fn has_sorted_body(doc: &TokenDocument, block: Option<usize>, order: impl BodyOrder) -> bool {
    // Skipped items only matter if the keys are not in order, so most bodies need no search for them.
    if doc.outline.body(block).map(order.sort_keys(doc)).is_sorted() {
        return true;
    }

    let mut key_of = order.sort_keys(doc);
    let mut previous = SortKey::default();
    for item in doc.outline.body(block) {
        let key = key_of(item);
        if doc.is_skipped(item) {
            // The items after a skipped item are sorted on their own.
            previous = SortKey::default();
        } else if key < previous {
            return false;
        } else {
            previous = key;
        }
    }
    true
}
