//! Sorts the items of bodies, along with their comments.
//!
//! A [`BodyOrder`] decides where the items of a body go, and `writer` moves their lines. Skipped items stay where they
//! are, and no other item moves past them.
//!
//! | Order | Position of an item | Comments and blank lines |
//! | --- | --- | --- |
//! | `rootform` | Rootform's grammar | `rootform` |
//! | `general` | `tables`, a schema, or `[fmt.attribute-order]` | `comments`, `sections`, and `spacing` |
//!
//! Top-level items only move if a schema orders them, and in `by_name`, which sorts items by their names.

mod block_types;
mod by_name;
mod comments;
mod disabled_code;
mod general;
mod heading;
mod rootform;
mod sections;
mod spacing;
mod tables;
mod writer;

pub(crate) use block_types::BlockTypes;
pub(in crate::fmt) use by_name::{sort_attributes, sort_blocks};
pub(in crate::fmt) use general::GeneralOrder;
pub(in crate::fmt) use rootform::{RankAssigner, RootformOrder};
pub(in crate::fmt) use spacing::space_groups;
pub(in crate::fmt) use writer::{sort_bodies, sort_file};

use crate::fmt::document::TokenDocument;
use std::ops::Range;

/// The order of the items in one kind of body.
pub(in crate::fmt) trait BodyOrder: Copy {
    /// Returns the order inside a `block` of this body, or `None` if nothing in it is sorted.
    fn inside(self, doc: &TokenDocument, block: usize) -> Option<Self>;

    /// Returns the items of `block` in their new order, or `None` if they stay as they are. `None` stands for the file.
    fn arrange(self, doc: &TokenDocument, block: Option<usize>) -> Option<Vec<SortedSection>>;
}

/// Consecutive items of a body, in their new order. The text between two sections doesn't change.
pub(in crate::fmt) struct SortedSection {
    /// The lines that the items replace.
    tokens: Range<usize>,
    items: Vec<PlacedItem>,
    /// Whether a blank line has to be added below the last item.
    ends_with_blank_line: bool,
}

/// An item in its new position.
struct PlacedItem {
    /// Its index in the outline.
    index: usize,
    /// Its lines, including the comments that move with it.
    tokens: Range<usize>,
    /// The number of blank lines to write above it.
    blank_lines: usize,
}

/// A block whose items have an order.
#[derive(Clone, Copy)]
pub(in crate::fmt) struct OrderedBlock<O> {
    /// Its index in the outline.
    pub(in crate::fmt) index: usize,
    order: O,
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
