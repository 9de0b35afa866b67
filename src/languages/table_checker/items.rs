//! The nodes of a unit with their declarations in the schema, and with links to the blocks around them.
//!
//! The `content` of `dynamic "x"` appears as a block `x` without labels, next to the `dynamic` block.
//!
//! ```hcl
//! group "web" {
//!   dynamic "task" {       # a child of the group, whose only child is `for_each`
//!     for_each = var.tasks
//!     content {            # another child of the group: a `task`, whose *generator* is the `dynamic` block
//!       driver = "docker"
//!     }
//!   }
//! }
//! ```
//!
//! All items are in one list, and an *id* is an index into that list. A [`TableItem`] is an id with its list.

use super::ToolLanguage;
use crate::db::ParsedFile;
use crate::id::{FileId, Id};
use crate::schema::rules::AttributeRules;
use crate::schema::{BodyId, Labels};
use crate::span::{Name, Span};
use crate::syntax::document::{BodyItems, DynamicNode, Node, ValueRef};
use foldhash::HashMap;
use hcl_edit::expr::Expression;
use std::borrow::Cow;
use std::cell::RefCell;
use std::iter::successors;
use std::ops::Deref;
use std::path::{Path, PathBuf};
use std::rc::Rc;
use std::sync::Arc;

/// Maximum nesting depth of the blocks that are read.
const MAX_DEPTH: usize = 64;

/// All attributes and blocks of a unit.
pub(crate) struct UnitItems<'t> {
    pub(crate) paths: &'t [PathBuf],
    pub(crate) parsed: &'t [Arc<ParsedFile>],
    /// Whether all items of all files were read.
    pub(crate) is_complete: bool,
    tool: &'static ToolLanguage,
    /// The items at any depth, by their ids.
    entries: Vec<ItemData<'t>>,
    /// The ids of the items at the top level of all files.
    top_level: Vec<usize>,
    /// The ids of the items at each path that was selected. Some checks ask once for each item.
    selections: RefCell<HashMap<&'static str, Rc<[usize]>>>,
}

/// The data of a [`TableItem`]. It refers to other items by their ids.
pub(crate) struct ItemData<'t> {
    pub(crate) node: Node<'t>,
    /// The index of its file.
    pub(crate) file: FileId,
    /// In JSON, an item is only a block if the schema declares it as a block.
    pub(crate) is_block: bool,
    /// The declaration of an attribute.
    pub(crate) rules: Option<&'static AttributeRules>,
    /// The declaration of the body of a block.
    pub(crate) body: Option<BodyId>,
    /// For a `dynamic` block and its content, the name of the current element.
    pub(crate) iterator: Option<Cow<'t, str>>,
    key: Name<'t>,
    labels: Vec<Name<'t>>,
    /// The `dynamic` block whose content it is.
    generator: Option<usize>,
    parent: Option<usize>,
    children: Vec<usize>,
}

/// An attribute or a block, with access to the items around it.
#[derive(Clone, Copy)]
pub(crate) struct TableItem<'t> {
    unit: &'t UnitItems<'t>,
    /// Its index in the unit.
    pub(crate) id: usize,
}

/// The body that is being read.
#[derive(Clone, Copy)]
struct BodyContext {
    /// The id of the block that has the body, or `None` at the top level.
    parent: Option<usize>,
    /// The declaration of the body in the schema.
    declared: Option<BodyId>,
    /// The number of blocks around the items of the body.
    depth: usize,
}

impl<'t> UnitItems<'t> {
    pub(super) fn new(
        tool: &'static ToolLanguage,
        paths: &'t [PathBuf],
        parsed: &'t [Arc<ParsedFile>],
    ) -> Self {
        let mut unit = Self {
            paths,
            parsed,
            is_complete: true,
            tool,
            entries: Vec::new(),
            top_level: Vec::new(),
            selections: RefCell::default(),
        };

        let (_, root) = tool.schema.root();
        for (index, (path, file)) in FileId::enumerate(paths.iter().zip(parsed)) {
            if !tool.rules.describes(path, file) {
                continue;
            }

            unit.is_complete &= file.valid_document().is_some();
            if let Some(document) = file.document() {
                let context = BodyContext { parent: None, declared: Some(root), depth: 0 };
                unit.add_all(document.top_level_of_file(index), context);
            }
        }
        unit
    }

    fn add_all(&mut self, items: BodyItems<'t>, context: BodyContext) {
        for node in items.iter() {
            self.add(node, context);
        }
    }

    /// Adds an attribute, or the blocks that a node defines. In JSON, one property can define several blocks.
    fn add(&mut self, node: Node<'t>, context: BodyContext) {
        let outer_body = context.declared.map(|id| self.tool.body(id));
        let declared = outer_body.and_then(|body| body.block(&node.name()));

        let is_block = if node.is_json() { declared.is_some() } else { node.is_block() };
        if !is_block {
            let id = self.push(node, context);
            let attribute = outer_body.and_then(|body| body.attribute(&node.name()));
            self.entries[id].rules = attribute.and_then(|attribute| attribute.rules.as_deref());
            return;
        }

        let label_count = match declared.map(|block| block.labels) {
            Some(Labels::Exactly(count)) => count,
            Some(Labels::Optional) | None => 0,
        };
        for block in node.blocks(label_count).into_iter().filter(|block| block.is_block()) {
            self.add_block(block, context);
        }
    }

    /// Adds a block with everything in it, and returns its id.
    fn add_block(&mut self, block: Node<'t>, context: BodyContext) -> usize {
        let id = self.push(block, context);
        self.entries[id].is_block = true;
        self.entries[id].labels = block.labels();
        if context.depth > MAX_DEPTH {
            self.is_complete = false;
            return id;
        }

        let outer_body = context.declared.map(|id| self.tool.body(id));
        let declared =
            outer_body.and_then(|body| body.block(&block.name())).map(|block| block.body);
        self.entries[id].body = declared;

        let inside = BodyContext { parent: Some(id), declared, depth: context.depth + 1 };

        // At the top level, `dynamic` has no special meaning.
        if block.is("dynamic")
            && context.depth > 0
            && let Some(dynamic) = DynamicNode::new(block)
        {
            // The `dynamic` block keeps its other items, such as `for_each`.
            let is_content = |node: &Node<'_>| node.is("content") && node.is_block();
            for node in block.items().iter().filter(|node| !is_content(node)) {
                self.add(node, inside);
            }

            // The generated blocks belong to the outer body, but count as nested for `MAX_DEPTH`.
            self.add_generated(&dynamic, id, BodyContext { depth: inside.depth, ..context });
        } else {
            self.add_all(block.items(), inside);
        }
        id
    }

    /// Adds the blocks that a `dynamic` block generates. `generator` is the id of the `dynamic` block.
    fn add_generated(&mut self, dynamic: &DynamicNode<'t>, generator: usize, context: BodyContext) {
        self.entries[generator].iterator = Some(dynamic.iterator.clone());

        for content in dynamic.generated() {
            let id = self.add_block(content, context);
            self.entries[id].iterator = Some(dynamic.iterator.clone());
            self.entries[id].generator = Some(generator);
        }
    }

    /// Adds a node as an attribute without a declaration, and returns its id.
    fn push(&mut self, node: Node<'t>, context: BodyContext) -> usize {
        let id = self.entries.len();
        self.entries.push(ItemData {
            node,
            file: node.file,
            is_block: false,
            rules: None,
            body: None,
            iterator: None,
            key: node.key(),
            labels: Vec::new(),
            generator: None,
            parent: context.parent,
            children: Vec::new(),
        });

        match context.parent {
            Some(parent) => self.entries[parent].children.push(id),
            None => self.top_level.push(id),
        }
        id
    }

    pub(super) fn item(&'t self, id: usize) -> TableItem<'t> {
        TableItem { unit: self, id }
    }

    /// Returns the items at any depth, each before the items inside it.
    pub(crate) fn all(&'t self) -> impl ExactSizeIterator<Item = TableItem<'t>> {
        (0..self.entries.len()).map(|id| self.item(id))
    }

    /// Returns the expression that defines `local.name`.
    pub(crate) fn local_definition(&'t self, name: &str) -> Option<Expression> {
        let mut blocks = self.top_level().filter(|item| item.name() == "locals");
        Some(blocks.find_map(|block| block.attribute(name))?.node.tree()?.expression().clone())
    }

    pub(crate) fn top_level(&'t self) -> impl Iterator<Item = TableItem<'t>> {
        self.top_level.iter().map(|id| self.item(*id))
    }

    /// Returns the items at a path of names from the top level, such as `job.group`.
    pub(crate) fn select(&'t self, path: &'static str) -> Vec<TableItem<'t>> {
        self.selected_ids(path).iter().map(|id| self.item(*id)).collect()
    }

    /// Checks whether there is an item at a [path](Self::select).
    pub(crate) fn has(&'t self, path: &'static str) -> bool {
        !self.selected_ids(path).is_empty()
    }

    fn selected_ids(&'t self, path: &'static str) -> Rc<[usize]> {
        let search = || select(self.top_level(), path).iter().map(|item| item.id).collect();
        Rc::clone(self.selections.borrow_mut().entry(path).or_insert_with(search))
    }

    /// Returns the innermost item in which a span of a file starts.
    pub(super) fn item_around(&'t self, file: FileId, span: Span) -> Option<TableItem<'t>> {
        let mut innermost = None;
        let mut siblings = &self.top_level;
        while let Some(id) = self.sibling_at(siblings, file, span.start) {
            innermost = Some(self.item(id));
            siblings = &self.entries[id].children;
        }
        innermost
    }

    /// Returns the id of the item among `siblings` that contains an offset of a file.
    fn sibling_at(&self, siblings: &[usize], file: FileId, offset: u32) -> Option<usize> {
        let end = siblings.partition_point(|id| {
            let node = self.entries[*id].node;
            (node.file, node.extent().start) <= (file, offset)
        });

        // There are two candidates, since a `dynamic` block precedes its content and can end after it.
        siblings[..end].iter().rev().take(2).copied().find(|id| {
            let node = self.entries[*id].node;
            node.file == file && offset < node.extent().end
        })
    }
}

/// Returns the items at a path of names, such as `job.group`, whose first name is among `items`.
fn select<'t>(items: impl Iterator<Item = TableItem<'t>>, path: &str) -> Vec<TableItem<'t>> {
    match path.split_once('.') {
        Some((name, rest)) => {
            items.filter(|item| item.name() == name).flat_map(|item| item.select(rest)).collect()
        }
        None => items.filter(|item| item.name() == path).collect(),
    }
}

impl<'t> Deref for TableItem<'t> {
    type Target = ItemData<'t>;

    fn deref(&self) -> &ItemData<'t> {
        self.entry()
    }
}

impl<'t> TableItem<'t> {
    fn entry(self) -> &'t ItemData<'t> {
        &self.unit.entries[self.id]
    }

    pub(crate) fn path(self) -> &'t Path {
        &self.unit.paths[self.file]
    }

    /// Returns the name of an attribute or the type of a block.
    pub(crate) fn key(self) -> &'t Name<'t> {
        &self.entry().key
    }

    pub(crate) fn name(self) -> &'t str {
        &self.key().text
    }

    pub(crate) fn labels(self) -> &'t [Name<'t>] {
        &self.entry().labels
    }

    pub(crate) fn label(self) -> Option<&'t str> {
        Some(&self.labels().first()?.text)
    }

    pub(crate) fn value(self) -> Option<ValueRef<'t>> {
        if self.is_block { None } else { self.node.value() }
    }

    /// Returns the span of the value of an attribute, or of the header of a block.
    pub(crate) fn span(self) -> Span {
        if self.is_block { self.node.header() } else { self.node.value_span() }
    }

    pub(crate) fn parent(self) -> Option<Self> {
        Some(self.unit.item(self.parent?))
    }

    /// Checks whether it is directly in a block of this type.
    pub(crate) fn is_in(self, block_type: &str) -> bool {
        self.parent().is_some_and(|parent| parent.name() == block_type)
    }

    /// Returns the item and the blocks around it, from the inside to the outside.
    pub(crate) fn ancestors(self) -> impl Iterator<Item = Self> {
        successors(Some(self), |item| item.parent())
    }

    /// Returns the item at the top level that is or contains this item.
    pub(crate) fn top(self) -> Self {
        self.ancestors().last().unwrap_or(self)
    }

    /// Returns the `dynamic` block whose content this is.
    pub(super) fn generator(self) -> Option<Self> {
        Some(self.unit.item(self.generator?))
    }

    pub(crate) fn children(self) -> impl Iterator<Item = Self> {
        self.entry().children.iter().map(move |id| self.unit.item(*id))
    }

    pub(crate) fn attribute(self, name: &str) -> Option<Self> {
        self.children().find(|child| child.name() == name && !child.is_block)
    }

    /// Returns the items at a path of names in this block.
    pub(crate) fn select(self, path: &str) -> Vec<Self> {
        select(self.children(), path)
    }
}
