//! Body schemas: which attributes and blocks a body can contain, how many of them, in which order,
//! and which values the attributes accept.
//!
//! All languages built on HCL use the same types. The grammar of Rootform is defined in source code
//! ([`crate::rootform::grammar`]); schema documents are converted to a [`Schema`] when they are
//! loaded. Bodies refer to each other by index, so that a body can contain itself.

pub(crate) mod built_in;
pub mod bundle;
mod diagnostics;
pub mod docs;
pub mod evaluate;
pub mod find;
pub mod infer;
mod items;
pub mod load;
mod lookup;
pub mod match_body;
pub mod meta_schema;
pub mod recover;
/// Keeping sensitive values out of diagnostics.
pub mod redact {
    pub use crate::diagnostic::redact::hide;
}
pub(crate) mod insertion;
pub(crate) mod misspellings;
pub mod removal;
pub mod rules;
pub mod types;
pub mod validate;

/// The former path of [`crate::syntax::document`].
pub mod source {
    pub use crate::syntax::document::{
        Attribute, Block, BodyRef, Document, Item, ValueRef, is_bodies,
    };
}

use crate::diagnostic::{Diagnostic, RelatedFile};
use foldhash::{HashMap, HashSet, HashSetExt};
use rules::{AttributeRules, BlockRules, Group, Origin, Variant};
use std::borrow::Cow;
use std::sync::{Arc, OnceLock};

/// Name in a schema: borrowed from the source code of this program or owned if read from a
/// document.
pub type Name = Cow<'static, str>;

/// Set of bodies that refer to each other.
#[derive(Default, Debug)]
pub struct Schema {
    bodies: Vec<Body>,
    /// Index of items in all bodies, computed on first use.
    index: OnceLock<ItemIndex>,
    /// Documents that the schema was loaded from, with their texts. Empty for languages defined in
    /// source code.
    pub files: Vec<Arc<RelatedFile>>,
}

/// Positions of items in the bodies of a schema, so that large schemas are only searched once.
#[derive(Default, Debug)]
struct ItemIndex {
    /// Blocks, as index of the body and index of the item in it, starting with the last body.
    blocks: Vec<(usize, usize)>,
    /// One attribute for each name that is sensitive in at least one body.
    secrets: Vec<(usize, usize)>,
}

/// Index of a [`Body`] in its [`Schema`].
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct BodyId(pub(crate) usize);

/// Attributes and blocks that a body can contain.
#[derive(Clone, Default, Debug)]
pub struct Body {
    /// Items in canonical order.
    pub items: Vec<Item>,
    /// Whether undeclared items are allowed.
    pub open: bool,
    /// Variants of the body. If there are any, exactly one of them must match.
    pub variants: Vec<Variant>,
    /// Groups of attributes of which at least one must be set.
    pub groups: Vec<Group>,
    /// Location of the declaration.
    pub origin: Option<Origin>,
    /// Positions of attributes and blocks by name. Only filled for bodies with more than [`FEW`]
    /// items.
    pub(crate) index: [HashMap<Name, usize>; 2],
}

/// Attribute or block of a body.
#[derive(Clone, Debug)]
pub enum Item {
    /// Attribute.
    Attribute(Attribute),
    /// Blocks of one type.
    Block(Block),
}

/// Attribute of a body.
#[derive(Clone, Debug)]
pub struct Attribute {
    /// Name of the attribute.
    pub name: Name,
    /// Whether the attribute must be set.
    pub required: bool,
    /// Kind of value that the attribute accepts.
    pub value: Value,
    /// Additional rules from a schema document.
    pub rules: Option<Box<AttributeRules>>,
}

/// Blocks of one type in a body.
#[derive(Clone, Debug)]
pub struct Block {
    /// Type of the blocks.
    pub block_type: Name,
    /// Number of labels.
    pub labels: Labels,
    /// Minimum number of blocks.
    pub min: usize,
    /// Maximum number of blocks, if there is one.
    pub max: Option<usize>,
    /// Whether the formatter keeps blocks of this type in their written order among those of the
    /// previously declared type, instead of moving them after those.
    pub mixed_with_previous: bool,
    /// Schema of the block body.
    pub body: BodyId,
    /// Additional rules from a schema document.
    pub rules: Option<Box<BlockRules>>,
}

/// Number of labels of a block.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Labels {
    /// Exactly this number of labels.
    Exactly(usize),
    /// At most one label.
    Optional,
}

/// Kind of value that an attribute accepts. Each position of a Rootform expression has its own
/// grammar and therefore its own variant.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Value {
    /// Any expression.
    Any,
    /// Constant expression that evaluates to a string.
    Static,
    /// Constant expression that evaluates to one of these strings.
    Enum(&'static [&'static str]),
    /// Predicate on a single resource instance.
    Predicate,
    /// Assertion about facts.
    Assertion,
    /// Name of a symbol.
    Reference,
    /// Traversal into evidence.
    Traversal,
    /// List of values of this kind.
    List(Box<Value>),
    /// Single value of this kind or a list of them.
    OneOrList(Box<Value>),
}

/// Maximum number of items that are searched linearly, without an index.
const FEW: usize = 10;

impl Schema {
    /// Adds a body and returns its index.
    pub fn add(&mut self, mut body: Body) -> BodyId {
        body.make_index();
        self.index = OnceLock::new();
        self.bodies.push(body);
        BodyId(self.bodies.len() - 1)
    }

    /// Returns the body with the index `id`, which must belong to this schema.
    pub fn body(&self, id: BodyId) -> &Body {
        &self.bodies[id.0]
    }

    /// Replaces the body with the index `id`, which must belong to this schema.
    pub fn replace(&mut self, id: BodyId, mut body: Body) {
        body.make_index();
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
    pub fn has_secrets(&self) -> bool {
        self.secrets().next().is_some()
    }

    /// Returns the names of attributes that are sensitive in at least one body.
    pub fn secret_names(&self) -> Vec<&str> {
        self.secrets().map(|attribute| attribute.name.as_ref()).collect()
    }

    fn secrets(&self) -> impl Iterator<Item = &Attribute> {
        let items =
            self.index().secrets.iter().map(|(body, item)| &self.bodies[*body].items[*item]);
        items.filter_map(Item::as_attribute)
    }

    fn index(&self) -> &ItemIndex {
        self.index.get_or_init(|| {
            let mut index = ItemIndex::default();
            let mut names = HashSet::new();
            for (of, body) in self.bodies.iter().enumerate().rev() {
                for (at, item) in body.items.iter().enumerate() {
                    match item {
                        Item::Block(_) => index.blocks.push((of, at)),
                        Item::Attribute(attribute) => {
                            if attribute.is_sensitive() && names.insert(&attribute.name) {
                                index.secrets.push((of, at));
                            }
                        }
                    }
                }
            }
            index
        })
    }

    /// Returns `diagnostic` with a reference to the schema rule that it is about. `label` says what
    /// the rule is, such as "limit defined here".
    #[must_use]
    pub fn pointed(&self, diagnostic: Diagnostic, rule: Option<Origin>, label: &str) -> Diagnostic {
        let Some(rule) = rule else { return diagnostic };
        let Some(file) = self.files.get(rule.file) else { return diagnostic };
        diagnostic.related_in(Arc::clone(file), rule.span, label)
    }

    /// Returns the types of blocks whose bodies declare the attribute `name` (or blocks of that
    /// type if `block` is set), without duplicates. Types of blocks that use the body `but` are
    /// excluded.
    pub fn parents(&self, name: &str, block: bool, but: &Body) -> Vec<&str> {
        let (mut parents, mut own): (Vec<&str>, Vec<&str>) = (Vec::new(), Vec::new());
        for parent in self.blocks() {
            let body = self.body(parent.body);
            let declares = body.find(block, name).is_some();
            let block_type = parent.block_type.as_ref();
            if std::ptr::eq(body, but) {
                own.push(block_type);
            } else if declares && !parents.contains(&block_type) {
                parents.push(block_type);
            }
        }

        parents.retain(|parent| !own.contains(parent));
        parents
    }

    /// Checks whether blocks of this type are declared at the top level of a file, which is a body
    /// that no block uses. Always returns `false` for loaded schemas, because they can contain
    /// other unused bodies.
    pub fn top_declares(&self, block_type: &str) -> bool {
        let declares = |body: &Body| body.origin.is_none() && body.block(block_type).is_some();
        let mut ids = (0..self.bodies.len()).map(BodyId);
        ids.any(|id| declares(self.body(id)) && !self.blocks().any(|block| block.body == id))
    }

    /// Returns a body, and those of its variants and nested blocks at any depth, each once.
    fn reachable_from(&self, start: BodyId) -> impl Iterator<Item = BodyId> {
        let mut seen = HashSet::from_iter([start]);
        let mut pending = vec![start];
        std::iter::from_fn(move || {
            let id = pending.pop()?;
            let body = self.body(id);
            let variants = body.variants.iter().map(|variant| variant.body);
            let blocks = body.items.iter().filter_map(Item::as_block).map(|block| block.body);
            pending.extend(variants.chain(blocks).filter(|id| seen.insert(*id)));
            Some(id)
        })
    }

    /// Returns the blocks declared in all bodies, starting with the last body.
    fn blocks(&self) -> impl Iterator<Item = &Block> {
        let items = self.index().blocks.iter().map(|(body, item)| &self.bodies[*body].items[*item]);
        items.filter_map(Item::as_block)
    }
}

impl Attribute {
    /// Returns an example of the attribute in JSON or native syntax, with `…` as its value.
    pub fn written(&self, json: bool) -> String {
        assignment(&self.name, json)
    }

    fn is_sensitive(&self) -> bool {
        self.rules.as_ref().is_some_and(|rules| rules.sensitive)
    }
}

/// Returns an example of the attribute `name` in JSON or native syntax, with `…` as its value.
fn assignment(name: &str, json: bool) -> String {
    if json { format!("\"{name}\": …") } else { format!("{name} = …") }
}

impl Block {
    /// Returns an example of a block of this type in JSON or native syntax, with the label names as
    /// labels and `…` as its content.
    pub fn written(&self, json: bool) -> String {
        let named = self.rules.iter().flat_map(|rules| &rules.labels);
        let mut labels: Vec<&str> = named.map(|label| label.name.as_str()).collect();
        if let Labels::Exactly(count) = self.labels {
            if labels.is_empty() && count == 2 {
                labels.push("type");
            }
            labels.resize(count, "name");
        }

        let mut out =
            if json { format!("\"{}\": ", self.block_type) } else { self.block_type.to_string() };
        for label in &labels {
            out.extend(if json { ["{ \"", label, "\": "] } else { [" \"", label, "\""] });
        }
        out.push_str(if json { "{ … }" } else { " { … }" });
        if json {
            out.push_str(&" }".repeat(labels.len()));
        }
        out
    }
}

impl Labels {
    fn accepts(self, count: usize) -> bool {
        match self {
            Self::Exactly(expected) => count == expected,
            Self::Optional => count <= 1,
        }
    }
}

impl Item {
    /// Returns whether the item is a block, and its name.
    pub(crate) fn key(&self) -> (bool, &Name) {
        match self {
            Self::Attribute(attribute) => (false, &attribute.name),
            Self::Block(block) => (true, &block.block_type),
        }
    }

    fn as_attribute(&self) -> Option<&Attribute> {
        if let Self::Attribute(attribute) = self { Some(attribute) } else { None }
    }

    fn as_block(&self) -> Option<&Block> {
        if let Self::Block(block) = self { Some(block) } else { None }
    }
}

impl Body {
    fn make_index(&mut self) {
        self.index = Default::default();
        if self.items.len() > FEW {
            for (at, item) in self.items.iter().enumerate() {
                let (block, name) = item.key();
                self.index[usize::from(block)].entry(name.clone()).or_insert(at);
            }
        }
    }

    #[inline]
    fn find(&self, block: bool, name: &str) -> Option<&Item> {
        if self.items.len() <= FEW {
            return self.items.iter().find(|item| {
                let (is_block, own) = item.key();
                is_block == block && own == name
            });
        }
        self.find_in_index(block, name)
    }

    #[inline(never)]
    fn find_in_index(&self, block: bool, name: &str) -> Option<&Item> {
        self.index[usize::from(block)].get(name).map(|at| &self.items[*at])
    }

    /// Returns the attribute with this name.
    pub fn attribute(&self, name: &str) -> Option<&Attribute> {
        self.find(false, name)?.as_attribute()
    }

    /// Returns the blocks of this type.
    pub fn block(&self, block_type: &str) -> Option<&Block> {
        self.find(true, block_type)?.as_block()
    }

    /// Returns the position of an attribute (or of blocks if `block` is set) in the canonical
    /// order, or `None` if it is not declared. Items with the same rank keep their written order.
    pub fn rank(&self, name: &str, block: bool) -> Option<usize> {
        let mut rank = 0;
        for item in &self.items {
            let (declared, is_block, mixed) = match item {
                Item::Attribute(a) => (&a.name, false, false),
                Item::Block(b) => (&b.block_type, true, b.mixed_with_previous),
            };
            rank += usize::from(!mixed);
            if is_block == block && declared == name {
                return Some(rank);
            }
        }
        None
    }
}
