//! What a schema declares for a body, for editors and the formatter.

use super::{Block, Body, BodyId, Item, Schema, SchemaItemKind};
use foldhash::HashSet;
use std::borrow::Cow;
use std::iter;

impl Schema {
    /// Returns all items that a body can contain, in canonical order. The items of all variants
    /// are included, since it is not known which variant is meant while a file is written.
    pub(crate) fn all_items(&self, body: BodyId) -> Vec<&Item> {
        let mut items: Vec<&Item> = Vec::new();
        for item in self.with_variants(body).flat_map(|body| &body.items) {
            if !items.iter().any(|earlier| earlier.is(item.kind(), item.name())) {
                items.push(item);
            }
        }
        items
    }

    /// Returns a body with the items of all its variants, however deeply those are nested.
    pub(crate) fn merged_body(&self, id: BodyId) -> Cow<'_, Body> {
        let body = self.body(id);
        if body.variants.is_empty() {
            return Cow::Borrowed(body);
        }

        // A variant's declaration takes precedence, since only there can an alias have its replacement.
        let mut merged = Body { open: body.open, ..Body::default() };
        let variants: Vec<_> = body.variants.iter().map(|it| self.merged_body(it.body)).collect();
        let mut seen = HashSet::default();
        let items = variants.iter().flat_map(|variant| &variant.items);
        merged.items = items.filter(|item| seen.insert(item.key())).cloned().collect();
        merged.rebuild_index();
        Cow::Owned(merged)
    }

    /// Checks whether a body or one of its variants has an item with this name that isn't deprecated.
    pub(crate) fn declares_as_current(&self, body: BodyId, name: &str) -> bool {
        let body = self.merged_body(body);
        body.items.iter().any(|item| item.name() == name && !item.is_deprecated())
    }

    /// Returns the position of the innermost item's name among the `names` and labels that lead to it from `root`.
    pub(crate) fn innermost_item(&self, root: BodyId, names: &[&str]) -> usize {
        let (mut body, mut position) = (root, 0);
        while let Some(block) = names.get(position).and_then(|it| self.declared_block(body, it))
            && let next = position + 1 + block.labels.required()
            && next < names.len()
        {
            (body, position) = (block.body, next);
        }
        position
    }

    /// Returns the innermost of nested blocks, whose types are given from the outside to the
    /// inside. Returns `None` if `block_types` is empty or contains a type that is not declared.
    pub(crate) fn nested_block<'a>(
        &self,
        root: BodyId,
        block_types: impl IntoIterator<Item = &'a str>,
    ) -> Option<&Block> {
        let mut body = root;
        let mut innermost = None;
        for block_type in block_types {
            let block = self.declared_block(body, block_type)?;
            body = block.body;
            innermost = Some(block);
        }
        innermost
    }

    /// Returns the first declaration of a block type in a body or its variants.
    pub(crate) fn declared_block(&self, body: BodyId, block_type: &str) -> Option<&Block> {
        self.with_variants(body).find_map(|body| body.block(block_type))
    }

    /// Returns the number of declarations before that of an attribute. A body's own come before those of its variants.
    pub(crate) fn attribute_position(&self, body: BodyId, name: &str) -> Option<usize> {
        let mut earlier_items = 0;
        for body in self.with_variants(body) {
            if let Some(position) = body.position(SchemaItemKind::Attribute, name) {
                return Some(earlier_items + position);
            }
            earlier_items += body.items.len();
        }
        None
    }

    fn with_variants(&self, body: BodyId) -> impl Iterator<Item = &Body> {
        let body = self.body(body);
        iter::once(body).chain(body.variants.iter().map(|variant| self.body(variant.body)))
    }
}
