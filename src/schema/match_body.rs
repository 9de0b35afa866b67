//! Structural check of a single body against its schema: finds unknown, missing and duplicate
//! items, and wrong labels. Callers check nested blocks and values, and can report the faults as
//! their own lints.

pub use super::diagnostics::FaultContext;

use super::{Attribute as AttributeSchema, Block as BlockSchema, Body, BodyId, Schema};
use crate::span::{Name, Span};
use crate::suggest::similar_name;
use crate::syntax::document::{Attribute, Block, BodyRef, Document, Item};
use foldhash::{HashMap, HashSet, HashSetExt};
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
    /// Only allocated for large bodies, because contents are moved often.
    index: Option<Box<Index<'s>>>,
    /// Names of misspelled or wrongly used items, computed on first use.
    intended_names: OnceCell<BTreeSet<String>>,
}

#[derive(Clone, Default, Debug)]
struct Index<'s> {
    /// Index of each attribute by name. Only filled for more than [`FEW`] attributes.
    attributes: HashMap<&'s str, usize>,
    /// Number of blocks and index of the first one by type. Only filled for more than [`FEW`]
    /// blocks.
    blocks: HashMap<&'s str, (usize, usize)>,
}

/// Fault in a body.
#[derive(Clone, Debug)]
pub enum Fault<'t, 's> {
    /// Attribute that is not declared.
    UnknownAttribute(Attribute<'t>),
    /// Block whose type is not declared.
    UnknownBlock(Block<'t>),
    /// Attribute with the name of a block type.
    NotAnAttribute(Attribute<'t>, &'s BlockSchema),
    /// Block with the name of an attribute.
    NotABlock(Block<'t>, &'s AttributeSchema),
    /// Attribute that is already set.
    DuplicateAttribute {
        /// Span of the name of the first attribute.
        first: Span,
        /// Second attribute.
        again: Attribute<'t>,
    },
    /// Required attribute that is not set.
    MissingAttribute(&'s AttributeSchema),
    /// Block type with fewer blocks than required.
    TooFewBlocks(&'s BlockSchema),
    /// Block that exceeds the maximum number of blocks of its type.
    TooManyBlocks {
        /// Schema of the block.
        declared: &'s BlockSchema,
        /// Header of the first block.
        first: Span,
        /// Block that exceeds the maximum.
        again: Block<'t>,
    },
    /// Block with a wrong number of labels.
    WrongLabels(Block<'t>, &'s BlockSchema),
    /// JSON value that is not an object although a body is expected.
    NotABody(Block<'t>),
}

impl<'t, 's> BodyContents<'t, 's> {
    /// Returns the attribute with this name.
    #[inline]
    pub fn attribute(&self, name: &str) -> Option<&Attribute<'t>> {
        if self.attributes.len() > FEW {
            return self.indexed(name);
        }
        self.attributes.iter().find(|(declared, _)| declared.name == name).map(|(_, found)| found)
    }

    /// Like [`Self::attribute`], for a result of [`Body::attribute`]. It does not compare names.
    fn attribute_of(&self, declared: &AttributeSchema) -> Option<&Attribute<'t>> {
        if self.attributes.len() > FEW {
            return self.indexed(&declared.name);
        }
        self.attributes.iter().find(|(other, _)| ptr::eq(*other, declared)).map(|(_, found)| found)
    }

    #[cold]
    fn indexed(&self, name: &str) -> Option<&Attribute<'t>> {
        self.index.as_ref()?.attributes.get(name).map(|at| &self.attributes[*at].1)
    }

    fn push_attribute(&mut self, declared: &'s AttributeSchema, attribute: Attribute<'t>) {
        self.attributes.push((declared, attribute));
        if self.attributes.len() > FEW {
            let index = &mut self.index.get_or_insert_default().attributes;
            for (at, (declared, _)) in self.attributes.iter().enumerate().skip(index.len()) {
                index.insert(declared.name.as_ref(), at);
            }
        }
    }

    fn push_block(&mut self, declared: &'s BlockSchema, block: Block<'t>) {
        self.blocks.push((declared, block));
        if self.blocks.len() > FEW {
            let index = &mut self.index.get_or_insert_default().blocks;
            let known = if index.is_empty() { 0 } else { self.blocks.len() - 1 };
            for (at, (declared, _)) in self.blocks.iter().enumerate().skip(known) {
                index.entry(declared.block_type.as_ref()).or_insert((0, at)).0 += 1;
            }
        }
    }

    /// Returns the number of blocks of this type, and the first of them.
    fn count(&self, block_type: &str) -> (usize, Option<&Block<'t>>) {
        if let Some(index) = self.index.as_ref().filter(|_| self.blocks.len() > FEW) {
            let known = index.blocks.get(block_type);
            return known.map_or((0, None), |(count, at)| (*count, Some(&self.blocks[*at].1)));
        }
        self.blocks(block_type)
            .fold((0, None), |(count, first), block| (count + 1, first.or(Some(block))))
    }

    /// Returns the names that must not be suggested for misspelled items: attributes that are
    /// already set, block types that have reached their maximum, and names that several misspelled
    /// items are similar to.
    pub fn full(&self) -> Vec<&'s str> {
        let mut full: Vec<&str> = self.attributes.iter().map(|(a, _)| a.name.as_ref()).collect();
        let mut counted = HashSet::new();
        for (declared, _) in &self.blocks {
            let name = declared.block_type.as_ref();
            if counted.insert(name) && declared.max.is_some_and(|max| self.count(name).0 >= max) {
                full.push(name);
            }
        }

        let mut misspelled: Vec<&str> = Vec::new();
        for (name, of_blocks) in self.faults.iter().filter_map(Fault::unknown_name) {
            let single = |name: &str| {
                !of_blocks || self.declared.block(name).is_some_and(|block| block.max == Some(1))
            };
            let intended = similar_name(&name.text, &names(self.declared, of_blocks));
            let Some(intended) = intended.filter(|name| single(name)) else { continue };
            if misspelled.contains(&intended) && !full.contains(&intended) {
                full.push(intended);
            }
            misspelled.push(intended);
        }
        full
    }

    /// Returns the blocks of this type.
    pub fn blocks(&self, block_type: &str) -> impl Iterator<Item = &Block<'t>> {
        self.blocks
            .iter()
            .filter(move |(declared, _)| declared.block_type == block_type)
            .map(|(_, found)| found)
    }
}

impl<'t> Fault<'t, '_> {
    /// Returns the name of an item that is not declared, or is not of the declared kind.
    pub(crate) fn misplaced_name(&self) -> Option<&Name<'t>> {
        match self {
            Self::UnknownAttribute(attribute) | Self::NotAnAttribute(attribute, _) => {
                Some(&attribute.name)
            }
            Self::UnknownBlock(block) | Self::NotABlock(block, _) => Some(&block.block_type),
            _ => None,
        }
    }

    /// Returns the undeclared name, and whether it is a block type.
    pub fn unknown_name(&self) -> Option<(&Name<'t>, bool)> {
        match self {
            Self::UnknownAttribute(attribute) => Some((&attribute.name, false)),
            Self::UnknownBlock(block) => Some((&block.block_type, true)),
            _ => None,
        }
    }
}

/// Checks one body of `document` against the body `id` of `schema`.
pub fn check<'t, 's>(
    document: Document<'t>,
    body: BodyRef<'t>,
    schema: &'s Schema,
    id: BodyId,
) -> BodyContents<'t, 's> {
    let declared = schema.body(id);
    let (attributes, blocks) = document.size_hint(body);
    let mut found = BodyContents {
        attributes: Vec::with_capacity(attributes),
        blocks: Vec::with_capacity(blocks),
        faults: Vec::new(),
        declared,
        index: None,
        intended_names: OnceCell::new(),
    };

    document.for_each_item(body, schema, declared, |item| match item {
        Item::Attribute(attribute) => found.add_attribute(attribute, declared),
        Item::Block(block) => found.add_block(document.text(), block, declared),
    });
    found.find_missing(declared);
    found
}

impl<'t, 's> BodyContents<'t, 's> {
    fn add_attribute(&mut self, attribute: Attribute<'t>, body: &'s Body) {
        let name = &attribute.name.text;
        if let Some(declared) = body.attribute(name) {
            match self.attribute_of(declared).map(|first| first.name.span) {
                Some(first) => {
                    self.faults.push(Fault::DuplicateAttribute { first, again: attribute });
                }
                None => self.push_attribute(declared, attribute),
            }
        } else if let Some(declared) = body.block(name) {
            self.faults.push(Fault::NotAnAttribute(attribute, declared));
        } else if !body.open {
            self.faults.push(Fault::UnknownAttribute(attribute));
        }
    }

    fn add_block(&mut self, text: &str, block: Block<'t>, body: &'s Body) {
        let name = &block.block_type.text;
        let Some(declared) = body.block(name) else {
            match body.attribute(name) {
                Some(declared) => self.faults.push(Fault::NotABlock(block, declared)),
                None if !body.open => self.faults.push(Fault::UnknownBlock(block)),
                None => {}
            }
            return;
        };

        let fits = declared.labels.accepts(block.labels.len());
        if !fits {
            self.faults.push(Fault::WrongLabels(block.clone(), declared));
            if block.is_bare(text) {
                return;
            }
        }

        if let BodyRef::Json(value) = block.body
            && value.as_object().is_none()
            && (fits || value.as_array().is_none())
        {
            self.faults.push(Fault::NotABody(block));
            return;
        }

        if let Some(max) = declared.max
            && self.count(name).0 >= max
        {
            let first = self.count(name).1.map_or(block.header, |first| first.header);
            let again = block.clone();
            self.faults.push(Fault::TooManyBlocks { declared, first, again });
        }
        self.push_block(declared, block);
    }

    fn find_missing(&mut self, body: &'s Body) {
        for item in &body.items {
            match item {
                super::Item::Attribute(declared) => {
                    if declared.required
                        && self.attribute_of(declared).is_none()
                        && !self.stands(&declared.name)
                    {
                        self.faults.push(Fault::MissingAttribute(declared));
                    }
                }
                super::Item::Block(declared) => {
                    if declared.min == 0 {
                        continue;
                    }
                    let (count, _) = self.count(&declared.block_type);
                    let is_certain = count > 0 || !self.stands(&declared.block_type);
                    if count < declared.min && is_certain {
                        self.faults.push(Fault::TooFewBlocks(declared));
                    }
                }
            }
        }
    }

    /// Checks whether the body contains an item with this name, including misspelled items and
    /// items of the wrong kind. Such an item is not reported as missing.
    pub fn stands(&self, name: &str) -> bool {
        self.attribute(name).is_some() || self.count(name).0 > 0 || self.is_misread(name)
    }

    /// Checks whether the body contains a misspelled or wrongly used item that is meant to have
    /// this name.
    #[inline]
    pub fn is_misread(&self, name: &str) -> bool {
        !self.faults.is_empty()
            && self.intended_names.get_or_init(|| self.find_intended_names()).contains(name)
    }

    /// Returns the undeclared attributes (or blocks if `of_blocks` is set) that are not similar to
    /// a declared name.
    pub fn strangers(&self, of_blocks: bool) -> impl Iterator<Item = &Name<'t>> {
        let unknown = self.faults.iter().filter_map(Fault::unknown_name);
        let unknown = unknown.filter(move |(_, blocks)| *blocks == of_blocks);
        let own = if self.faults.is_empty() { Vec::new() } else { names(self.declared, of_blocks) };
        unknown
            .filter(move |(name, _)| similar_name(&name.text, &own).is_none())
            .map(|(name, _)| name)
    }

    /// Returns the intended names of misspelled and wrongly used items. Must only be called after
    /// all items have been added.
    fn find_intended_names(&self) -> BTreeSet<String> {
        let attributes = names(self.declared, false);
        let block_types = names(self.declared, true);

        let name = |fault: &Fault<'t, 's>| match fault {
            Fault::NotAnAttribute(attribute, _)
            | Fault::DuplicateAttribute { again: attribute, .. } => {
                Some(attribute.name.text.to_string())
            }
            Fault::NotABlock(block, _) | Fault::NotABody(block) | Fault::WrongLabels(block, _) => {
                Some(block.block_type.text.to_string())
            }
            Fault::UnknownAttribute(attribute) => {
                similar_name(&attribute.name.text, &attributes).map(str::to_owned)
            }
            Fault::UnknownBlock(block) => {
                similar_name(&block.block_type.text, &block_types).map(str::to_owned)
            }
            _ => None,
        };
        self.faults.iter().filter_map(name).collect()
    }
}

/// Returns the names of the attributes (or blocks if `of_blocks` is set) that a body declares.
pub fn names(body: &Body, of_blocks: bool) -> Vec<&str> {
    let keys = body.items.iter().map(super::Item::key);
    keys.filter(|(is_block, _)| *is_block == of_blocks).map(|(_, name)| name.as_ref()).collect()
}
