//! The *shape* of a Rootform source: everything about its items and comments that formatting must not change.

mod json;
mod native;

pub(super) use json::json_shape;
pub(super) use native::native_shape;

use native::AttributeValue;

use super::meaning::ValueMeaning;
use smallvec::SmallVec;
use std::borrow::Cow;

/// The rank of an item that the schema does not know. Such items come last.
const UNKNOWN_RANK: usize = usize::MAX;

/// The shape of a file, or of the inside of a block.
#[derive(Default)]
pub(super) struct BodyShape<'a> {
    /// The items. In a block they are sorted by rank, as the formatter may sort them.
    pub(super) items: Vec<ItemShape<'a>>,
    /// The comments that belong to no item. In a block they are sorted, since items can move between them.
    pub(super) comments: Vec<String>,
}

/// The shape of an attribute or a block.
#[derive(Default)]
pub(super) struct ItemShape<'a> {
    /// Its name, with its labels if it is a block.
    pub(super) header: SmallVec<[Cow<'a, str>; 2]>,
    /// The value of an attribute in native syntax.
    pub(super) attribute: Option<AttributeValue<'a>>,
    /// The meaning of any other contents that aren't a `body`. In JSON, each element of a list has its own entry.
    pub(super) value: Vec<ValueMeaning>,
    /// The comments directly above it, after it and inside of it, except the comments of its own items.
    pub(super) comments: Vec<String>,
    /// The contents of a block that the schema knows.
    pub(super) body: Option<BodyShape<'a>>,
    /// Its position in the order of the schema.
    rank: usize,
}

impl BodyShape<'_> {
    /// Sorts the items and the comments, so that their order in the source does not matter.
    fn sorted(mut self) -> Self {
        self.items.sort_by_key(|item| item.rank);
        self.comments.sort();
        self
    }
}
