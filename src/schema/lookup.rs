//! What a schema declares for a body, for editors.

use super::{Block, BodyId, Item, Schema};

impl Schema {
    /// Returns all items that a body can contain, in canonical order. The items of all variants
    /// are included, since it is not known which variant is meant while a file is written.
    pub fn all_items(&self, body: BodyId) -> Vec<&Item> {
        let body = self.body(body);
        let variant_items = body.variants.iter().flat_map(|variant| &self.body(variant.body).items);

        let mut items: Vec<&Item> = Vec::new();
        for item in body.items.iter().chain(variant_items) {
            if !items.iter().any(|earlier| earlier.is(item.kind(), item.name())) {
                items.push(item);
            }
        }
        items
    }

    /// Returns the innermost of nested blocks, whose types are given from the outside to the
    /// inside. Returns `None` if `block_types` is empty or contains a type that is not declared.
    pub fn nested_block<'a>(
        &self,
        root: BodyId,
        block_types: impl IntoIterator<Item = &'a str>,
    ) -> Option<&Block> {
        let mut body = root;
        let mut innermost = None;
        for block_type in block_types {
            let mut blocks = self.all_items(body).into_iter().filter_map(Item::as_block);
            let block = blocks.find(|block| block.block_type == block_type)?;
            body = block.body;
            innermost = Some(block);
        }
        innermost
    }
}
