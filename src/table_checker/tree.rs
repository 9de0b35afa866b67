//! The attributes and blocks of a unit with their declarations, the same for native syntax and JSON.
//!
//! The `content` of `dynamic "x"` appears as a block `x` without labels, next to the `dynamic` block.

use crate::db::ParsedFile;
use crate::schema::rules::AttributeRules;
use crate::schema::{Body, BodyId, Schema};
use crate::span::{Name, Span};
use crate::syntax::document::{Attribute, Block, BodyRef, Document, Item, ValueRef};
use crate::table_checker::Tool;
use hcl_edit::expr::Expression;
use std::iter::successors;
use std::ops::Deref;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Maximum nesting depth of the blocks that are read.
const MAX_DEPTH: usize = 64;

pub(crate) struct Tree<'t> {
    pub(crate) paths: &'t [PathBuf],
    pub(crate) parsed: &'t [Arc<ParsedFile>],
    /// Whether all items of all files were read.
    pub(crate) is_complete: bool,
    schema: &'static Schema,
    entries: Vec<Entry<'t>>,
    top_level: Vec<usize>,
}

/// An attribute or a block.
pub(crate) struct Entry<'t> {
    pub(crate) file: usize,
    pub(crate) document: Document<'t>,
    pub(crate) item: Item<'t>,
    /// The declaration of an attribute.
    pub(crate) rules: Option<&'static AttributeRules>,
    /// The declaration of the body of a block.
    pub(crate) body: Option<BodyId>,
    /// For a `dynamic` block and its content, the name of the current element.
    pub(crate) iterator: Option<String>,
    parent: Option<usize>,
    children: Vec<usize>,
}

/// An [`Entry`] with access to those around it.
#[derive(Clone, Copy)]
pub(crate) struct Node<'t> {
    pub(crate) tree: &'t Tree<'t>,
    pub(crate) id: usize,
}

impl<'t> Tree<'t> {
    pub(crate) fn new(
        tool: &'static Tool,
        paths: &'t [PathBuf],
        parsed: &'t [Arc<ParsedFile>],
    ) -> Self {
        let (schema, root) = tool.schema.root();
        let (entries, top_level) = Default::default();
        let mut tree = Self { paths, parsed, is_complete: true, schema, entries, top_level };
        for (file, parsed) in parsed.iter().enumerate() {
            if tool.rules.describes(&paths[file], parsed) {
                tree.is_complete &= parsed.valid_document().is_some();
                let Some(document) = parsed.document() else { continue };
                for item in tree.items(document, document.root(), Some(root)) {
                    tree.add((file, document), item, (None, Some(root)), None, 0);
                }
            }
        }
        tree
    }

    /// Returns the items of a body. In JSON, all that are not declared as blocks are attributes.
    pub(crate) fn items(
        &self,
        document: Document<'t>,
        body: BodyRef<'t>,
        of: Option<BodyId>,
    ) -> Vec<Item<'t>> {
        let open = Body::default();
        let of = of.map_or(&open, |id| self.schema.body(id));
        let mut items = document.items(body, self.schema, of);
        if let BodyRef::Json(value) = body {
            items.retain(|item| of.block(&item.name().text).is_some());
            let objects = value.as_array().unwrap_or(std::slice::from_ref(value));
            for property in objects.iter().filter_map(|it| it.as_object()).flatten() {
                let name =
                    Name { text: property.name.value(document.text()), span: property.name.span };
                if name.text != "//" && of.block(&name.text).is_none() {
                    let (span, value) =
                        (name.span.to(property.value.span), ValueRef::Json(&property.value));
                    items.push(Item::Attribute(Attribute { name, span, value }));
                }
            }
        }
        items
    }

    fn add(
        &mut self,
        (file, document): (usize, Document<'t>),
        item: Item<'t>,
        (parent, outer): (Option<usize>, Option<BodyId>),
        mut iterator: Option<String>,
        depth: usize,
    ) {
        let (id, declared) = (self.entries.len(), outer.map(|id| self.schema.body(id)));
        let (mut rules, mut body, mut inner, mut generated) = (None, None, Vec::new(), None);
        let name = &*item.name().text;
        match &item {
            Item::Attribute(_) => {
                rules = declared.and_then(|it| it.attribute(name)?.rules.as_deref());
            }
            Item::Block(_) if depth > MAX_DEPTH => self.is_complete = false,
            Item::Block(block) => {
                body = declared.and_then(|it| Some(it.block(name)?.body));
                inner = self.items(document, block.body, body);
                generated =
                    block.labels.first().filter(|_| name == "dynamic" && depth > 0).cloned();
            }
        }
        if let Some(label) = &generated {
            let renamed = inner.iter().find_map(|item| match item {
                Item::Attribute(it) if it.name.text == "iterator" => Some(it.value.span().range()),
                _ => None,
            });
            iterator = Some(
                renamed.map_or(&*label.text, |at| document.text()[at].trim_matches('"')).to_owned(),
            );
        }
        let (own, children) = (iterator.clone(), Vec::new());
        self.entries.push(Entry {
            file,
            document,
            item,
            rules,
            body,
            iterator: own,
            parent,
            children,
        });
        parent.map_or(&mut self.top_level, |at| &mut self.entries[at].children).push(id);
        for item in inner {
            match (item, &generated) {
                (Item::Block(block), Some(label)) if block.block_type.text == "content" => {
                    let item = Item::Block(Block { block_type: label.clone(), ..block });
                    self.add((file, document), item, (parent, outer), iterator.clone(), depth + 1);
                }
                (item, _) => self.add((file, document), item, (Some(id), body), None, depth + 1),
            }
        }
    }

    pub(crate) fn node(&'t self, id: usize) -> Node<'t> {
        Node { tree: self, id }
    }

    pub(crate) fn nodes(&'t self) -> impl ExactSizeIterator<Item = Node<'t>> {
        (0..self.entries.len()).map(|id| self.node(id))
    }

    pub(crate) fn top_level(&'t self) -> impl Iterator<Item = Node<'t>> {
        self.top_level.iter().map(|id| self.node(*id))
    }

    /// Returns the items at a path of names from the top level, such as `job.group`.
    pub(crate) fn select(&'t self, path: &str) -> Vec<Node<'t>> {
        select(self.top_level(), path)
    }
}

fn select<'t>(nodes: impl Iterator<Item = Node<'t>>, path: &str) -> Vec<Node<'t>> {
    match path.split_once('.') {
        Some((name, rest)) => {
            nodes.filter(|it| it.name() == name).flat_map(|it| it.select(rest)).collect()
        }
        None => nodes.filter(|it| it.name() == path).collect(),
    }
}

impl<'t> Deref for Node<'t> {
    type Target = Entry<'t>;

    fn deref(&self) -> &Entry<'t> {
        self.entry()
    }
}

impl<'t> Node<'t> {
    fn entry(self) -> &'t Entry<'t> {
        &self.tree.entries[self.id]
    }

    pub(crate) fn path(self) -> &'t Path {
        &self.tree.paths[self.file]
    }

    /// Returns the name of an attribute or the type of a block.
    pub(crate) fn key(self) -> &'t Name<'t> {
        self.entry().item.name()
    }

    pub(crate) fn name(self) -> &'t str {
        &self.key().text
    }

    pub(crate) fn block(self) -> Option<&'t Block<'t>> {
        if let Item::Block(block) = &self.entry().item { Some(block) } else { None }
    }

    pub(crate) fn labels(self) -> &'t [Name<'t>] {
        self.block().map_or(&[], |block| &block.labels)
    }

    pub(crate) fn label(self) -> Option<&'t str> {
        Some(&self.labels().first()?.text)
    }

    pub(crate) fn value(self) -> Option<ValueRef<'t>> {
        if let Item::Attribute(attribute) = &self.item { Some(attribute.value) } else { None }
    }

    pub(crate) fn expression(self) -> Option<&'t Expression> {
        self.document.expression(self.value()?)
    }

    /// Returns the span of the whole item.
    pub(crate) fn extent(self) -> Span {
        let (Item::Attribute(Attribute { span, .. }) | Item::Block(Block { span, .. })) = self.item;
        span
    }

    /// Returns the span of the value of an attribute, or of the header of a block.
    pub(crate) fn span(self) -> Span {
        match &self.item {
            Item::Attribute(attribute) => attribute.value.span(),
            Item::Block(block) => block.header,
        }
    }

    /// Returns the text at a span of its file.
    pub(crate) fn text(self, span: Span) -> &'t str {
        self.document.text().get(span.range()).unwrap_or_default()
    }

    pub(crate) fn parent(self) -> Option<Self> {
        Some(self.tree.node(self.entry().parent?))
    }

    /// Returns the item and the blocks around it, from the inside to the outside.
    pub(crate) fn ancestors(self) -> impl Iterator<Item = Self> {
        successors(Some(self), |node| node.parent())
    }

    /// Returns the item at the top level that is or contains this one.
    pub(crate) fn top(self) -> Self {
        self.ancestors().last().unwrap_or(self)
    }

    /// Returns the `dynamic` block whose content this is.
    pub(crate) fn generator(self) -> Option<Self> {
        self.iterator.as_ref().filter(|_| self.name() != "dynamic")?;
        let siblings = &self.parent()?.entry().children;
        Some(self.tree.node(*siblings[..siblings.binary_search(&self.id).ok()?].last()?))
    }

    pub(crate) fn children(self) -> impl Iterator<Item = Self> {
        self.entry().children.iter().map(move |id| self.tree.node(*id))
    }

    pub(crate) fn attribute(self, name: &str) -> Option<Self> {
        self.children().find(|it| it.name() == name && it.value().is_some())
    }

    /// Returns the items at a path of names in this block.
    pub(crate) fn select(self, path: &str) -> Vec<Self> {
        select(self.children(), path)
    }
}
