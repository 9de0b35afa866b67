//! The parsed files of a module, in which the block of a declaration can be looked up.

use super::SymbolKind;
use super::file_definitions::label_count;
use super::{Declaration, Module, ModuleFile};
use crate::db::{Files, ParsedFile};
use crate::id::{FileId, Id};
use crate::semantic::eval::Number;
use crate::semantic::types::Type;
use crate::span::Span;
use crate::syntax::document::Expressions;
use crate::syntax::document::{BodyItems, Document, Node, NodeId};
use hcl_edit::expr::Expression;
use std::cell::OnceCell;
use std::sync::Arc;

/// A module with its parsed files.
pub(crate) struct ModuleSources<'m> {
    pub(crate) module: &'m Module,
    /// In the order of [`Module::files`].
    parsed: Vec<Arc<ParsedFile>>,
    has_experiments: OnceCell<bool>,
}

impl<'m> ModuleSources<'m> {
    pub(crate) fn new(module: &'m Module, files: Files<'_>) -> Self {
        Self {
            module,
            has_experiments: OnceCell::new(),
            parsed: module.files.iter().map(|file| file.parsed(files)).collect(),
        }
    }

    pub(crate) fn parsed(&self, file: FileId) -> &Arc<ParsedFile> {
        &self.parsed[file]
    }

    pub(crate) fn text(&self, file: FileId) -> &str {
        &self.parsed[file].text
    }

    /// Returns the number of bytes in all files.
    pub(crate) fn size(&self) -> usize {
        self.parsed.iter().map(|file| file.text.len()).sum()
    }

    /// Returns the expressions of a file that has no syntax errors.
    pub(crate) fn expressions(&self, file: FileId) -> Option<Expressions<'_>> {
        Some(self.valid_document(file)?.expressions_in_file(&self.module.files[file].path))
    }

    /// Returns the document of a file that has no syntax errors.
    pub(crate) fn valid_document(&self, file: FileId) -> Option<Document<'_>> {
        let document = self.parsed[file].document()?;
        if self.module.files[file].is_broken() { None } else { Some(document) }
    }

    /// Returns the items at the top level of a file, which can have syntax errors.
    pub(crate) fn top_level(&self, file: FileId) -> impl Iterator<Item = Node<'_>> {
        let body = self.parsed[file].document().map(|document| document.top_level_of_file(file));
        body.into_iter().flat_map(BodyItems::iter)
    }

    /// Returns the top-level blocks of a type in the module's own valid files that `is_wanted` accepts.
    pub(crate) fn blocks(
        &self,
        block_type: &str,
        is_wanted: impl Fn(&ModuleFile) -> bool,
    ) -> Vec<Node<'_>> {
        let mut blocks = Vec::new();
        for (file_id, file) in FileId::enumerate(&self.module.files) {
            if file.is_own()
                && is_wanted(file)
                && let Some(document) = self.valid_document(file_id)
            {
                let body = document.top_level_of_file(file_id);
                blocks.extend(body.blocks(block_type, label_count(block_type)));
            }
        }
        blocks
    }

    /// Checks whether the module turns on experiments of Terraform.
    pub(crate) fn has_experiments(&self) -> bool {
        *self.has_experiments.get_or_init(|| {
            let terraform_blocks = self.blocks("terraform", |file| {
                file.is_primary() && !file.terraform_headers.is_empty()
            });
            terraform_blocks.iter().any(|block| block.attribute("experiments").is_some())
        })
    }

    /// Returns the block or attribute with an id, such as the `node` of a definition.
    pub(crate) fn node(&self, file: FileId, id: Option<NodeId>) -> Option<Node<'_>> {
        self.parsed[file].document()?.node(file, id?)
    }

    /// Returns the attribute at any depth that contains a span.
    pub(crate) fn attribute_at(&self, file: FileId, span: Span) -> Option<Node<'_>> {
        let attribute = self.parsed[file].document()?.attribute_at(span)?;
        self.node(file, Some(attribute.id()))
    }

    /// Returns the node of a declaration, followed by the nodes that override it. The node is a block, or an
    /// attribute for a local value.
    pub(crate) fn nodes(&self, declaration: &Declaration) -> impl Iterator<Item = Node<'_>> {
        let base = self.node(declaration.file, declaration.node);
        let overrides = declaration
            .overrides
            .iter()
            .filter_map(|definition| self.node(definition.file, definition.node));
        base.into_iter().chain(overrides)
    }

    /// Returns the expression that defines `local.name`, after override files are applied.
    pub(crate) fn local_definition(&self, name: &str) -> Option<Expression> {
        let local = self.module.find_by_names(SymbolKind::Local, &[name])?;
        Some(self.nodes(local).last()?.tree()?.expression().clone())
    }

    /// Returns an argument of a declaration, after override files are applied.
    pub(crate) fn argument(&self, declaration: &Declaration, name: &str) -> Option<Node<'_>> {
        self.nodes(declaration).filter_map(|block| block.attribute(name)).last()
    }

    /// Returns an argument in the `lifecycle` block of a declaration, after override files are applied.
    pub(crate) fn lifecycle(&self, declaration: &Declaration, name: &str) -> Option<Node<'_>> {
        self.nodes(declaration)
            .flat_map(|block| block.items().blocks("lifecycle", 0))
            .filter_map(|lifecycle| lifecycle.attribute(name))
            .last()
    }

    /// Checks whether a declaration has no instance, as with `count = 0`. `value_of` evaluates its arguments.
    pub(crate) fn is_disabled<'s>(
        &'s self,
        declaration: &Declaration,
        mut value_of: impl FnMut(Node<'s>) -> Type,
    ) -> bool {
        let count = self.argument(declaration, "count").map(&mut value_of);
        let elements = self.argument(declaration, "for_each").map(&mut value_of);
        let enabled = self.lifecycle(declaration, "enabled").map(value_of);

        count.is_some_and(|count| count.as_number().is_some_and(Number::is_zero))
            || elements.is_some_and(|elements| elements.length() == Some(0))
            || enabled.is_some_and(|enabled| enabled.as_bool() == Some(false))
    }

    /// Returns the items in the block of a declaration, after override files are applied.
    pub(crate) fn items(&self, declaration: &Declaration) -> Vec<Node<'_>> {
        let mut items: Vec<Node<'_>> = Vec::with_capacity(8);
        for block in self.nodes(declaration) {
            // An override replaces all earlier items with the same name.
            items.retain(|earlier| block.items().find(&earlier.name()).is_none());
            items.extend(block.items().iter());
        }
        items
    }
}
