//! The items of a body with their declarations, and what its faulty items were meant to be.

use super::{Fault, names};
use crate::schema::{Attribute as AttributeSchema, Block as BlockSchema, Body};
use crate::span::Name;
use crate::suggest::similar_name;
use crate::syntax::document::{Attribute, Block};
use foldhash::HashMap;
use indexmap::IndexSet;
use std::cell::OnceCell;
use std::collections::BTreeSet;
use std::ptr;

/// Maximum number of attributes or blocks that are searched linearly, without an index.
const FEW: usize = 16;

/// Contents of a body.
#[derive(Clone, Debug)]
pub struct BodyContents<'t, 's> {
    /// Declared attributes without duplicates, in written order.
    pub attributes: Vec<(&'s AttributeSchema, Attribute<'t>)>,
    /// Declared blocks, in written order.
    pub blocks: Vec<(&'s BlockSchema, Block<'t>)>,
    /// Faults in the order of their spans, followed by missing items.
    pub faults: Vec<Fault<'t, 's>>,
    /// Schema of the body.
    pub declared: &'s Body,
    attribute_index: Index<'s>,
    block_index: Index<'s>,
    /// Names of misspelled or wrongly used items, computed on first use.
    intended_names: OnceCell<BTreeSet<String>>,
}

/// The positions in a list of items by their names. It is empty until the list has more than [`FEW`].
/// It is boxed, since contents are moved often.
#[derive(Clone, Default, Debug)]
struct Index<'s>(Option<Box<HashMap<&'s str, Vec<usize>>>>);

impl<'s> Index<'s> {
    /// Records the item that was just added to a list, which now has this `length`.
    fn update(&mut self, length: usize, name_at: impl Fn(usize) -> &'s str) {
        if length <= FEW {
            return;
        }

        let first_new = if self.0.is_some() { length - 1 } else { 0 };
        let positions = self.0.get_or_insert_default();
        for position in first_new..length {
            positions.entry(name_at(position)).or_default().push(position);
        }
    }

    /// Returns `None` if the list has to be searched.
    fn positions(&self, name: &str) -> Option<&[usize]> {
        Some(self.0.as_ref()?.get(name).map_or(&[], Vec::as_slice))
    }
}

impl<'t, 's> BodyContents<'t, 's> {
    pub(super) fn new(declared: &'s Body, (attributes, blocks): (usize, usize)) -> Self {
        Self {
            attributes: Vec::with_capacity(attributes),
            blocks: Vec::with_capacity(blocks),
            faults: Vec::new(),
            declared,
            attribute_index: Index::default(),
            block_index: Index::default(),
            intended_names: OnceCell::new(),
        }
    }

    pub(super) fn push_attribute(
        &mut self,
        declared: &'s AttributeSchema,
        attribute: Attribute<'t>,
    ) {
        self.attributes.push((declared, attribute));
        let name_at = |position: usize| &*self.attributes[position].0.name;
        self.attribute_index.update(self.attributes.len(), name_at);
    }

    pub(super) fn push_block(&mut self, declared: &'s BlockSchema, block: Block<'t>) {
        self.blocks.push((declared, block));
        let name_at = |position: usize| &*self.blocks[position].0.block_type;
        self.block_index.update(self.blocks.len(), name_at);
    }

    /// Returns the attribute with this name.
    #[inline]
    pub fn attribute(&self, name: &str) -> Option<&Attribute<'t>> {
        self.find_attribute(name, |declared| declared.name == name)
    }

    /// Like [`Self::attribute`], for a result of [`Body::attribute`]. It does not compare names.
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
    pub fn blocks(&self, block_type: &str) -> impl Iterator<Item = &Block<'t>> {
        self.blocks
            .iter()
            .filter(move |(declared, _)| declared.block_type == block_type)
            .map(|(_, found)| found)
    }

    /// Returns the number of blocks of this type, and the first of them.
    pub(super) fn count(&self, block_type: &str) -> (usize, Option<&Block<'t>>) {
        match self.block_index.positions(block_type) {
            Some(positions) => {
                (positions.len(), positions.first().map(|first| &self.blocks[*first].1))
            }
            None => (self.blocks(block_type).count(), self.blocks(block_type).next()),
        }
    }

    /// Checks whether the body contains an item with this name, including misspelled items and
    /// items of the wrong kind. Such an item is not reported as missing.
    pub fn mentions(&self, name: &str) -> bool {
        self.attribute(name).is_some() || self.count(name).0 > 0 || self.is_misread(name)
    }

    /// Checks whether the body contains a misspelled or wrongly used item that is meant to have
    /// this name.
    #[inline]
    pub fn is_misread(&self, name: &str) -> bool {
        let find_all = || {
            let intended = self.faults.iter().filter_map(|fault| self.intended_name(fault));
            intended.map(str::to_owned).collect()
        };
        !self.faults.is_empty() && self.intended_names.get_or_init(find_all).contains(name)
    }

    /// Returns the declared name that the item with a fault is meant to have.
    fn intended_name<'f>(&'f self, fault: &'f Fault<'t, 's>) -> Option<&'f str> {
        match fault {
            Fault::NotAnAttribute(attribute, _)
            | Fault::DuplicateAttribute { again: attribute, .. } => Some(&attribute.name.text),
            Fault::NotABlock(block, _) | Fault::NotABody(block) | Fault::WrongLabels(block, _) => {
                Some(&block.block_type.text)
            }
            _ => fault.unknown_name().and_then(|(name, is_block)| self.correction(name, is_block)),
        }
    }

    /// Returns the declared attribute or type of blocks that is similar to an unknown name.
    fn correction(&self, name: &Name<'_>, is_block: bool) -> Option<&'s str> {
        similar_name(&name.text, &names(self.declared, is_block))
    }

    /// Returns the undeclared attributes (or blocks if `of_blocks` is set) that are not similar to
    /// a declared name.
    pub fn foreign_names(&self, of_blocks: bool) -> impl Iterator<Item = &Name<'t>> {
        let unknown = self.faults.iter().filter_map(Fault::unknown_name);
        unknown
            .filter(move |(name, is_block)| {
                *is_block == of_blocks && self.correction(name, of_blocks).is_none()
            })
            .map(|(name, _)| name)
    }

    /// Returns the names that must not be suggested for misspelled items: attributes that are
    /// already set, block types that have reached their maximum, and names that several misspelled
    /// items are similar to.
    pub fn taken_names(&self) -> Vec<&'s str> {
        let attributes = self.attributes.iter().map(|(declared, _)| &*declared.name);
        let is_at_maximum = |declared: &&BlockSchema| {
            declared.max.is_some_and(|max| self.count(&declared.block_type).0 >= max)
        };
        let full = self.blocks.iter().map(|(declared, _)| *declared).filter(is_at_maximum);
        let block_types = full.map(|declared| &*declared.block_type);
        let mut taken: IndexSet<&str> = attributes.chain(block_types).collect();

        // Two typos cannot both be corrected to a name that may only be used once.
        let mut claimed = BTreeSet::new();
        for (name, is_block) in self.faults.iter().filter_map(Fault::unknown_name) {
            let is_single = |name: &&str| {
                !is_block || self.declared.block(name).is_some_and(|block| block.max == Some(1))
            };
            taken.extend(
                self.correction(name, is_block)
                    .filter(is_single)
                    .filter(|intended| !claimed.insert(*intended)),
            );
        }
        taken.into_iter().collect()
    }
}
