//! What a schema declares for a body, for editors.

use super::{Block, BodyId, Item, Schema};

impl Schema {
    /// Returns all items that a body can contain, in canonical order. Those of its variants are
    /// included, since it is not known which one is meant while a file is written.
    pub fn all_items(&self, body: BodyId) -> Vec<&Item> {
        let body = self.body(body);
        let variants = body.variants.iter().flat_map(|variant| &self.body(variant.body).items);
        let mut items: Vec<&Item> = Vec::new();
        for item in body.items.iter().chain(variants) {
            if !items.iter().any(|known| known.key() == item.key()) {
                items.push(item);
            }
        }
        items
    }

    /// Returns the innermost of nested blocks, whose types are given from the outside to the
    /// inside. Returns `None` if there are none or one is not declared.
    pub fn nested_block<'a>(
        &self,
        root: BodyId,
        block_types: impl IntoIterator<Item = &'a str>,
    ) -> Option<&Block> {
        let mut found: Option<&Block> = None;
        for block_type in block_types {
            let items = self.all_items(found.map_or(root, |block| block.body)).into_iter();
            let mut blocks = items.filter_map(Item::as_block);
            found = Some(blocks.find(|block| block.block_type == block_type)?);
        }
        found
    }
}
