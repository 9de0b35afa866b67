//! The items of a body with their declarations, and what its faulty items were meant to be.

use super::Fault;
use crate::schema::{Attribute as AttributeSchema, Block as BlockSchema, Body, SchemaItemKind};
use crate::span::Name;
use crate::suggest::similar_name;
use crate::syntax::document::{Attribute, Block};
use foldhash::HashMap;
use indexmap::IndexSet;
use std::cell::OnceCell;
use std::collections::BTreeSet;
use std::ptr;

/// Maximum number of attributes or blocks that are searched linearly, without an index.
const MAX_UNINDEXED_ITEMS: usize = 16;

/// Contents of a body.
#[derive(Clone, Debug)]
pub(crate) struct BodyContents<'t, 's> {
    /// Declared attributes without duplicates, in written order.
    pub(crate) attributes: Vec<(&'s AttributeSchema, Attribute<'t>)>,
    /// Declared blocks, in written order.
    pub(crate) blocks: Vec<(&'s BlockSchema, Block<'t>)>,
    /// Faults in the order of their spans, followed by missing items.
    pub(crate) faults: Vec<Fault<'t, 's>>,
    /// Schema of the body.
    pub(crate) declared: &'s Body,
    attribute_index: PositionsByName<'s>,
    block_index: PositionsByName<'s>,
    /// The aliases in the body, by their current names. Few bodies have any.
    aliases: Option<Box<HashMap<(SchemaItemKind, &'s str), AliasUses>>>,
    /// Names of misspelled or wrongly used items, computed on first use.
    intended_names: OnceCell<BTreeSet<String>>,
}

/// The items in a body that are [aliases](crate::schema::aliases) of one name.
#[derive(Clone, Copy, Debug)]
struct AliasUses {
    /// The position of the first one in its list.
    first: usize,
    count: usize,
    /// The number of blocks whose type has no `max_items` of its own.
    uncapped: usize,
}

/// The positions in a list of items, by name.
///
/// The index is only built once the list has more than [`MAX_UNINDEXED_ITEMS`]. It is boxed, since
/// [`BodyContents`] is moved often.
#[derive(Clone, Default, Debug)]
struct PositionsByName<'s>(Option<Box<HashMap<&'s str, Vec<usize>>>>);

impl<'s> PositionsByName<'s> {
    /// Records the item that was just added to a list, which now has this `length`.
    fn update(&mut self, length: usize, name_at: impl Fn(usize) -> &'s str) {
        if length <= MAX_UNINDEXED_ITEMS {
            return;
        }

        let first_unindexed = if self.0.is_some() { length - 1 } else { 0 };
        let positions = self.0.get_or_insert_default();
        for position in first_unindexed..length {
            positions.entry(name_at(position)).or_default().push(position);
        }
    }

    /// Returns the positions of the items with this name, or `None` if the list has no index.
    #[inline]
    fn positions(&self, name: &str) -> Option<&[usize]> {
        let index = self.0.as_ref()?;
        Some(index.get(name).map_or(&[], Vec::as_slice))
    }
}

impl<'t, 's> BodyContents<'t, 's> {
    /// Creates empty contents. `size_hint` is the expected number of attributes and of blocks.
    #[inline]
    pub(super) fn new(declared: &'s Body, size_hint: (usize, usize)) -> Self {
        let (attribute_count, block_count) = size_hint;
        Self {
            attributes: Vec::with_capacity(attribute_count),
            blocks: Vec::with_capacity(block_count),
            faults: Vec::new(),
            declared,
            attribute_index: PositionsByName::default(),
            block_index: PositionsByName::default(),
            aliases: None,
            intended_names: OnceCell::new(),
        }
    }

    #[inline]
    pub(super) fn push_attribute(
        &mut self,
        declared: &'s AttributeSchema,
        attribute: Attribute<'t>,
    ) {
        if let Some(current) = declared.alias_of() {
            self.add_alias(SchemaItemKind::Attribute, current, self.attributes.len());
        }

        self.attributes.push((declared, attribute));
        let name_at = |position: usize| &*self.attributes[position].0.name;
        self.attribute_index.update(self.attributes.len(), name_at);
    }

    #[inline]
    pub(super) fn push_block(&mut self, declared: &'s BlockSchema, block: Block<'t>) {
        if let Some(current) = declared.alias_of() {
            let uses = self.add_alias(SchemaItemKind::Block, current, self.blocks.len());
            uses.uncapped += usize::from(declared.max.is_none());
        }

        self.blocks.push((declared, block));
        let name_at = |position: usize| &*self.blocks[position].0.block_type;
        self.block_index.update(self.blocks.len(), name_at);
    }

    fn add_alias(
        &mut self,
        kind: SchemaItemKind,
        current: &'s str,
        first: usize,
    ) -> &mut AliasUses {
        let entry = self.aliases.get_or_insert_default().entry((kind, current));
        let uses = entry.or_insert(AliasUses { first, count: 0, uncapped: 0 });
        uses.count += 1;
        uses
    }

    #[inline]
    fn aliases_of(&self, kind: SchemaItemKind, current: &str) -> Option<AliasUses> {
        self.aliases.as_ref()?.get(&(kind, current)).copied()
    }

    /// Returns the written name of the attribute `name`, or else of the first such block, or else of an alias of either.
    pub(in crate::schema) fn written_name(&self, name: &str) -> Option<&Name<'t>> {
        if let Some(attribute) = self.attribute(name) {
            return Some(&attribute.name);
        }
        if let Some(block) = self.first_block(name) {
            return Some(&block.block_type);
        }

        if let Some(uses) = self.aliases_of(SchemaItemKind::Attribute, name) {
            return Some(&self.attributes[uses.first].1.name);
        }
        let uses = self.aliases_of(SchemaItemKind::Block, name)?;
        Some(&self.blocks[uses.first].1.block_type)
    }

    /// Returns the attribute with this name.
    #[inline]
    pub(crate) fn attribute(&self, name: &str) -> Option<&Attribute<'t>> {
        self.find_attribute(name, |declared| declared.name == name)
    }

    /// Like [`Self::attribute`], for a result of [`Body::attribute`]. It does not compare names.
    #[inline]
    pub(super) fn attribute_of(&self, declared: &AttributeSchema) -> Option<&Attribute<'t>> {
        self.find_attribute(&declared.name, |other| ptr::eq(other, declared))
    }

    #[inline]
    fn find_attribute(
        &self,
        name: &str,
        has_name: impl Fn(&AttributeSchema) -> bool,
    ) -> Option<&Attribute<'t>> {
        let (_, attribute) = match self.attribute_index.positions(name) {
            Some(positions) => &self.attributes[*positions.first()?],
            None => self.attributes.iter().find(|(declared, _)| has_name(declared))?,
        };
        Some(attribute)
    }

    /// Returns the blocks of this type.
    pub(crate) fn blocks(&self, block_type: &str) -> impl Iterator<Item = &Block<'t>> {
        self.blocks
            .iter()
            .filter(move |(declared, _)| declared.block_type == block_type)
            .map(|(_, block)| block)
    }

    #[inline]
    pub(in crate::schema) fn block_count(&self, block_type: &str) -> usize {
        match self.block_index.positions(block_type) {
            Some(positions) => positions.len(),
            None => self.blocks(block_type).count(),
        }
    }

    pub(in crate::schema) fn first_block(&self, block_type: &str) -> Option<&Block<'t>> {
        let Some(positions) = self.block_index.positions(block_type) else {
            return self.blocks(block_type).next();
        };
        let (_, block) = &self.blocks[*positions.first()?];
        Some(block)
    }

    /// Counts the blocks of a type under all of its names.
    #[inline]
    pub(in crate::schema) fn count_with_aliases(&self, declared: &BlockSchema) -> usize {
        let current = declared.current_name();
        let aliases = self.aliases_of(SchemaItemKind::Block, current);
        self.block_count(current) + aliases.map_or(0, |uses| uses.count)
    }

    /// Returns the type whose `max_items` applies to the blocks of the type `declared`.
    #[inline]
    pub(super) fn limiting_type(&self, declared: &'s BlockSchema) -> &'s BlockSchema {
        let current = declared.alias_of().filter(|_| declared.max.is_none());
        current.and_then(|current| self.declared.block(current)).unwrap_or(declared)
    }

    /// Returns the blocks that the `max_items` of a type applies to.
    pub(in crate::schema) fn limited_blocks(
        &self,
        limiting: &BlockSchema,
    ) -> impl Iterator<Item = &Block<'t>> {
        let blocks = self.blocks.iter();
        blocks
            .filter(move |(declared, _)| ptr::eq(self.limiting_type(declared), limiting))
            .map(|(_, block)| block)
    }

    /// Checks whether a further block of this type would exceed the maximum.
    #[inline]
    pub(super) fn is_at_maximum(&self, declared: &'s BlockSchema) -> bool {
        let BlockSchema { block_type, max, .. } = self.limiting_type(declared);
        max.is_some_and(|max| {
            let aliases = self.aliases_of(SchemaItemKind::Block, block_type);
            self.block_count(block_type) + aliases.map_or(0, |uses| uses.uncapped) >= max
        })
    }

    /// Like [`Self::mentions`], for any name that the item can have.
    pub(in crate::schema) fn provides(&self, name: &str) -> bool {
        let current = self.declared.current_name(name);
        let is_meant = |intended: &String| self.declared.current_name(intended) == current;

        self.written_name(current).is_some()
            || (!self.faults.is_empty() && self.intended_names().iter().any(is_meant))
    }

    /// Checks whether the body contains an item with this name, including misspelled items and
    /// items of the wrong kind. Such an item is not reported as missing.
    pub(crate) fn mentions(&self, name: &str) -> bool {
        self.attribute(name).is_some() || self.block_count(name) > 0 || self.is_misread(name)
    }

    /// Checks whether the body contains a misspelled or wrongly used item that is meant to have
    /// this name.
    #[inline]
    pub(crate) fn is_misread(&self, name: &str) -> bool {
        !self.faults.is_empty() && self.intended_names().contains(name)
    }

    fn intended_names(&self) -> &BTreeSet<String> {
        self.intended_names.get_or_init(|| {
            let names = self.faults.iter().filter_map(|fault| self.intended_name(fault));
            names.map(str::to_owned).collect()
        })
    }

    /// Returns the declared name that the item with a fault is meant to have.
    fn intended_name<'f>(&'f self, fault: &'f Fault<'t, 's>) -> Option<&'f str> {
        match fault {
            Fault::NotAnAttribute(attribute, _)
            | Fault::DuplicateAttribute { again: attribute, .. } => Some(&attribute.name.text),
            Fault::NotABlock(block, _) | Fault::NotABody(block) | Fault::WrongLabels(block, _) => {
                Some(&block.block_type.text)
            }
            _ => {
                let (kind, name) = fault.unknown_item()?;
                self.correction(kind, name)
            }
        }
    }

    /// Returns the declared attribute or type of blocks that is similar to an unknown name.
    fn correction(&self, kind: SchemaItemKind, name: &Name<'_>) -> Option<&'s str> {
        similar_name(&name.text, &self.declared.names(kind))
    }

    /// Returns the undeclared attributes (or blocks if `of_blocks` is set) that are not similar to
    /// a declared name.
    pub(crate) fn foreign_names(&self, of_blocks: bool) -> impl Iterator<Item = &Name<'t>> {
        let wanted_kind = SchemaItemKind::block_if(of_blocks);
        self.faults
            .iter()
            .filter_map(Fault::unknown_item)
            .filter(move |&(kind, name)| {
                kind == wanted_kind && self.correction(kind, name).is_none()
            })
            .map(|(_, name)| name)
    }

    /// Returns the names that must not be suggested for misspelled items: attributes that are
    /// already set, block types that have reached their maximum, and names that several misspelled
    /// items are similar to.
    pub(crate) fn taken_names(&self) -> Vec<&'s str> {
        let mut taken: IndexSet<&str> =
            self.attributes.iter().map(|(declared, _)| &*declared.name).collect();

        for (declared, _) in &self.blocks {
            if self.is_at_maximum(declared) {
                taken.insert(&declared.block_type);
                taken.insert(&self.limiting_type(declared).block_type);
            }
        }

        // Two typos cannot both be corrected to a name that may only be used once.
        let mut corrections = BTreeSet::new();
        for (kind, name) in self.faults.iter().filter_map(Fault::unknown_item) {
            let Some(correction) = self.correction(kind, name) else { continue };
            if self.is_allowed_once(kind, correction) && !corrections.insert(correction) {
                taken.insert(correction);
            }
        }

        taken.into_iter().collect()
    }

    fn is_allowed_once(&self, kind: SchemaItemKind, name: &str) -> bool {
        match kind {
            SchemaItemKind::Attribute => true,
            SchemaItemKind::Block => {
                self.declared.block(name).is_some_and(|block| block.max == Some(1))
            }
        }
    }
}
