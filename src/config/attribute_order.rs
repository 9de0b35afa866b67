//! The table `[fmt.attribute-order]`, in which a team states its own order for each block type.

use indexmap::IndexSet;
use std::collections::BTreeMap;
use std::ops::Range;
use std::sync::Arc;

/// The entry of a list that stands for all other attributes and the nested blocks.
pub(super) const WILDCARD: &str = "*";

/// The lists by block type. Each file has a copy, so they are shared.
#[derive(Clone, Default)]
pub(crate) struct AttributeOrder(Option<Arc<BTreeMap<String, Arc<AttributeList>>>>);

/// The attribute names of one block type in their order, with at most one [`WILDCARD`].
pub(crate) struct AttributeList(pub(super) IndexSet<String>);

impl AttributeOrder {
    pub(super) fn new(lists: BTreeMap<String, Arc<AttributeList>>) -> Self {
        Self((!lists.is_empty()).then(|| Arc::new(lists)))
    }

    pub(super) const fn is_empty(&self) -> bool {
        self.0.is_none()
    }

    pub(super) fn get(&self, block_type: &str) -> Option<&AttributeList> {
        self.0.as_ref()?.get(block_type).map(Arc::as_ref)
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = (&String, &Arc<AttributeList>)> {
        self.0.iter().flat_map(|lists| lists.iter())
    }

    /// Adds the lists of `base` for the block types that this table lacks.
    pub(super) fn or(&self, base: &Self) -> Self {
        if self.is_empty() {
            return base.clone();
        }
        if base.is_empty() {
            return self.clone();
        }

        let lists = base.iter().chain(self.iter());
        Self::new(lists.map(|(block_type, list)| (block_type.clone(), Arc::clone(list))).collect())
    }
}

impl AttributeList {
    pub(crate) fn len(&self) -> usize {
        self.0.len()
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(crate) fn position(&self, name: &str) -> Option<usize> {
        self.0.get_index_of(name)
    }

    /// Returns the position of the [`WILDCARD`], which is implied at the end.
    pub(crate) fn wildcard_position(&self) -> usize {
        self.position(WILDCARD).unwrap_or(self.len())
    }

    pub(crate) fn names(&self, positions: Range<usize>) -> impl Iterator<Item = &str> {
        self.0[positions].iter().map(String::as_str)
    }
}
