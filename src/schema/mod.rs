//! Body schemas: which attributes and blocks a body can contain, how many of them, in which order,
//! and which values the attributes accept.
//!
//! All languages built on HCL use the same types. The grammar of Rootform is defined in source code
//! ([`crate::languages::rootform::grammar`]); schema documents are converted to a [`Schema`] when they are
//! loaded. Bodies refer to each other by index, so that a body can contain itself.

pub(crate) mod aliases;
mod body;
pub(crate) mod built_in;
pub(crate) mod bundle;
pub(crate) mod conversion_helps;
pub(crate) mod docs;
pub(crate) mod evaluate;
pub(crate) mod find;
pub(crate) mod infer;
mod items;
pub(crate) mod load;
mod lookup;
pub(crate) mod match_body;
pub(crate) mod meta_schema;
pub(crate) mod misspellings;
mod name_words;
pub(crate) mod recover;
pub(crate) mod rules;
mod tolerance;
pub(crate) mod tool_deprecation;
pub(crate) mod types;
pub(crate) mod validate;

pub(crate) use body::{Attribute, Block, Body, Item, Labels, Value};
pub(crate) use body::{ExampleSyntax, SchemaItemKind};

use crate::diagnostic::{Diagnostic, RelatedFile};
use aliases::RenamedNames;
use foldhash::HashSet;
use rules::Origin;
use std::borrow::Cow;
use std::sync::{Arc, OnceLock};

/// Name in a schema: borrowed from the source code of this program or owned if read from a
/// document.
pub(crate) type Name = Cow<'static, str>;

/// Set of bodies that refer to each other.
#[derive(Default, Debug)]
pub(crate) struct Schema {
    bodies: Vec<Body>,
    /// Index of items in all bodies, computed on first use.
    index: OnceLock<SchemaIndex>,
    /// Documents that the schema was loaded from, with their texts. Empty for languages defined in
    /// source code.
    pub(crate) files: Vec<Arc<RelatedFile>>,
}

/// Positions of items in the bodies of a schema, so that large schemas are only searched once.
#[derive(Default, Debug)]
struct SchemaIndex {
    /// All blocks, starting with the last body.
    blocks: Vec<ItemPosition>,
    /// One attribute for each name that is sensitive in at least one body.
    secrets: Vec<ItemPosition>,
    /// Computed on first use, which few runs get to.
    renamed_names: OnceLock<RenamedNames>,
}

/// Position of an item in a [`Schema`].
#[derive(Clone, Copy, Debug)]
struct ItemPosition {
    body: BodyId,
    /// Index in [`Body::items`].
    item: usize,
}

/// Index of a [`Body`] in its [`Schema`].
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) struct BodyId(pub(crate) usize);

impl Schema {
    /// Adds a body and returns its index.
    pub(crate) fn add(&mut self, mut body: Body) -> BodyId {
        body.rebuild_index();
        self.index = OnceLock::new();
        self.bodies.push(body);
        BodyId(self.bodies.len() - 1)
    }

    /// Returns the body with the index `id`, which must belong to this schema.
    pub(crate) fn body(&self, id: BodyId) -> &Body {
        &self.bodies[id.0]
    }

    /// Replaces the body with the index `id`, which must belong to this schema.
    pub(crate) fn replace(&mut self, id: BodyId, mut body: Body) {
        body.rebuild_index();
        self.index = OnceLock::new();
        self.bodies[id.0] = body;
    }

    pub(crate) fn all_bodies(&self) -> impl Iterator<Item = &Body> {
        self.bodies.iter()
    }

    /// Returns all bodies for modification.
    pub(crate) fn bodies_mut(&mut self) -> impl Iterator<Item = &mut Body> {
        self.index = OnceLock::new();
        self.bodies.iter_mut()
    }

    /// Checks whether any attribute is sensitive.
    pub(crate) fn has_secrets(&self) -> bool {
        self.secrets().next().is_some()
    }

    /// Returns the names of attributes that are sensitive in at least one body.
    pub(crate) fn secret_names(&self) -> Vec<&str> {
        self.secrets().map(|attribute| attribute.name.as_ref()).collect()
    }

    pub(crate) fn renamed_names(&self) -> &RenamedNames {
        self.index().renamed_names.get_or_init(|| RenamedNames::new(&self.bodies))
    }

    /// Returns `diagnostic` with a reference to the schema rule that it is about. `label` says what
    /// the rule is, such as "limit defined here".
    #[must_use]
    pub(crate) fn pointed(
        &self,
        diagnostic: Diagnostic,
        rule: Option<Origin>,
        label: &str,
    ) -> Diagnostic {
        let Some(rule) = rule else { return diagnostic };
        let Some(file) = self.files.get(rule.file) else { return diagnostic };
        diagnostic.related_in(Arc::clone(file), rule.span, label)
    }

    /// Returns the types of the blocks that declare an item, apart from aliases and the `excluded` body.
    fn parents_of_item(&self, kind: SchemaItemKind, name: &str, excluded: &Body) -> Vec<&str> {
        let mut parent_types = Vec::new();
        let mut excluded_types = Vec::new();
        for parent in self.blocks() {
            let body = self.body(parent.body);
            let block_type = parent.block_type.as_ref();
            if std::ptr::eq(body, excluded) {
                excluded_types.push(block_type);
            } else if body.find(kind, name).is_some()
                && parent.alias_of().is_none()
                && !parent_types.contains(&block_type)
            {
                parent_types.push(block_type);
            }
        }

        // Blocks of one type can have different bodies in different parents. A reader would take the type for that of
        // the body itself, or of a block in it.
        parent_types.retain(|block_type| {
            excluded
                .block(block_type)
                .is_none_or(|nested| self.body(nested.body).find(kind, name).is_some())
        });
        parent_types.retain(|block_type| !excluded_types.contains(block_type));
        parent_types
    }

    /// Returns the types of the blocks that are directly in `body` or around it, and that declare an item. Moving
    /// the item to any other block would change what it applies to.
    fn destinations(&self, kind: SchemaItemKind, name: &str, body: &Body) -> Vec<&str> {
        let is_neighbor = |block: &Block| {
            body.blocks().any(|nested| std::ptr::eq(nested, block))
                || self.reachable_from(block.body).any(|id| std::ptr::eq(self.body(id), body))
        };

        // Unlike `id` or `name`, the type of a block rarely has several meanings. And in a body without attributes,
        // an attribute can't be meant for that body.
        let mut block_types = self.parents_of_item(kind, name, body);
        let is_misplaced = kind == SchemaItemKind::Block || body.names(kind).is_empty();
        if is_misplaced && block_types.len() == 1 {
            return block_types;
        }

        block_types.retain(|block_type| {
            let mut blocks = self.blocks().filter(|block| block.block_type == *block_type);
            blocks
                .any(|block| self.body(block.body).find(kind, name).is_some() && is_neighbor(block))
        });
        block_types
    }

    /// Checks whether blocks of this type are declared at the top level of a file, which is a body
    /// that no block uses. Always returns `false` for loaded schemas, because they can contain
    /// other unused bodies.
    pub(crate) fn top_declares(&self, block_type: &str) -> bool {
        let is_nested = |id: BodyId| self.blocks().any(|block| block.body == id);

        self.bodies.iter().enumerate().any(|(index, body)| {
            body.origin.is_none() && body.block(block_type).is_some() && !is_nested(BodyId(index))
        })
    }

    /// Returns `start`, and the bodies of its variants and nested blocks at any depth, each once.
    fn reachable_from(&self, start: BodyId) -> impl Iterator<Item = BodyId> {
        let mut seen = HashSet::from_iter([start]);
        let mut pending = vec![start];

        std::iter::from_fn(move || {
            let id = pending.pop()?;
            let body = self.body(id);

            let variants = body.variants.iter().map(|variant| variant.body);
            let blocks = body.blocks().map(|block| block.body);
            for child in variants.chain(blocks) {
                if seen.insert(child) {
                    pending.push(child);
                }
            }
            Some(id)
        })
    }

    /// Returns the blocks declared in all bodies, starting with the last body.
    fn blocks(&self) -> impl Iterator<Item = &Block> {
        self.index().blocks.iter().filter_map(|&position| self.item_at(position).as_block())
    }

    /// Returns one attribute for each name that is sensitive in at least one body.
    fn secrets(&self) -> impl Iterator<Item = &Attribute> {
        self.index().secrets.iter().filter_map(|&position| self.item_at(position).as_attribute())
    }

    fn item_at(&self, position: ItemPosition) -> &Item {
        &self.body(position.body).items[position.item]
    }

    fn index(&self) -> &SchemaIndex {
        self.index.get_or_init(|| SchemaIndex::new(&self.bodies))
    }
}

impl SchemaIndex {
    fn new(bodies: &[Body]) -> Self {
        let mut index = Self::default();
        let mut secret_names = HashSet::default();

        for (body_index, body) in bodies.iter().enumerate().rev() {
            for (item_index, item) in body.items.iter().enumerate() {
                let position = ItemPosition { body: BodyId(body_index), item: item_index };
                match item {
                    Item::Block(_) => index.blocks.push(position),
                    Item::Attribute(attribute) => {
                        if attribute.is_sensitive() && secret_names.insert(&attribute.name) {
                            index.secrets.push(position);
                        }
                    }
                }
            }
        }
        index
    }
}
