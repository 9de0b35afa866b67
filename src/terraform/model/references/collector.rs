//! The walk over the blocks of a file, which hands each value to an [`ExpressionVisitor`].

use super::FileReferences;
use super::expression::{Binding, ExpressionVisitor, Meaning};
use crate::span::Span;
use crate::syntax::document::json::{StringIn, strings};
use crate::syntax::document::{Document, Dynamic, Node, ValueRef, ValueTree};
use crate::syntax::json::JsonString;
use crate::syntax::literal::trimmed;
use crate::syntax::template::is_template;
use crate::syntax::token::TokenKind;
use crate::terraform::model::file_definitions::label_count;
use crate::terraform::model::{
    Role, Usage, {Reference, SymbolKind},
};
use hcl_edit::visit::Visit;
use std::mem;

/// The state of the walk over one file.
pub(super) struct Collector<'t> {
    pub(super) document: Document<'t>,
    role: Role,
    pub(super) found: FileReferences,
    /// The iterators of the blocks around the current item.
    bindings: Vec<Binding>,
}

/// The kind of block that an item is in. It decides whether a name such as `provider` is a meta-argument.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Level {
    /// A top-level block that cannot select providers, such as an output.
    Plain,
    /// A resource or a similar block.
    Resource,
    Lifecycle,
    Nested,
}

impl<'t> Collector<'t> {
    pub(super) fn collect(document: Document<'t>, role: Role) -> FileReferences {
        let mut collector =
            Self { document, role, found: FileReferences::default(), bindings: Vec::new() };

        for item in document.top_level().iter() {
            if !item.is_block() {
                collector.visit_attribute(item, Meaning::Expression);
            }

            let block_type = item.name();
            for block in item.blocks(label_count(&block_type)) {
                collector.visit_top_level_block(&block_type, block);
                collector.bindings.clear();
            }
        }
        collector.found
    }

    fn visit_top_level_block(&mut self, block_type: &str, block: Node<'t>) {
        match block_type {
            // The skipped arguments, here and in `terraform`, are not evaluated with the module.
            "variable" => {
                self.visit_items_except(block, &["type", "default", "description", "deprecated"]);
            }
            // In JSON, the skipped arguments are literal text and not templates.
            "output" if block.is_json() => {
                self.visit_items_except(block, &["description", "deprecated"]);
            }
            "terraform" => {
                self.visit_items_except(block, &["required_version", "required_providers"]);
            }
            "locals" => block.items().iter().for_each(|local| self.visit_ordinary_item(local)),
            "module" | "resource" | "data" | "ephemeral" => {
                self.visit_block_with_iterator(block, "each", Level::Resource);
            }
            "check" => self.visit_check(block),
            "moved" | "removed" | "import" => self.visit_refactoring(block_type, block),
            "action" => {
                // `caller` is the resource that triggers the action.
                self.bindings.push(Binding::plain("caller"));
                self.visit_items(block, Level::Resource);
            }
            "list" => self.visit_items(block, Level::Resource),
            "run" if self.role == Role::Test => self.visit_run(block),
            "variables" | "override_module" if self.role == Role::Test => {
                self.visit_test_block(block);
            }
            _ => self.visit_items(block, Level::Plain),
        }
    }

    fn visit_items(&mut self, block: Node<'t>, level: Level) {
        block.items().iter().for_each(|item| self.visit_item(item, level));
    }

    fn visit_items_except(&mut self, block: Node<'t>, skipped: &[&str]) {
        for item in block.items().iter() {
            if skipped.iter().any(|name| item.is(name)) {
                self.visit_unevaluated(item);
            } else {
                self.visit_item(item, Level::Plain);
            }
        }
    }

    /// Visits an item in which references are not allowed, or only in some releases. They still show that a
    /// definition is meant to be used.
    fn visit_unevaluated(&mut self, item: Node<'t>) {
        // In JSON, the others are literal text.
        if item.is_json() && !item.is("required_providers") {
            return;
        }

        let outer = mem::take(&mut self.found);
        self.visit_ordinary_item(item);
        let inner = mem::replace(&mut self.found, outer);

        for reference in inner.references {
            if matches!(
                reference.symbol.kind,
                SymbolKind::Variable | SymbolKind::Local | SymbolKind::Data
            ) {
                self.found.references.push(Reference { usage: Usage::Address, ..reference });
            }
        }
    }

    /// Visits a block in which `iterator` is the current element of its `for_each`.
    fn visit_block_with_iterator(&mut self, block: Node<'t>, iterator: &str, level: Level) {
        // With `for_each = module.app`, `each.value.id` uses the output `id` of that call. The search for
        // `module` avoids parsing any other `for_each` here.
        let mut visited_for_each = false;
        let mut element = None;
        if let Some(for_each) = block.attribute("for_each")
            && !for_each.is_json()
            && for_each.has_name_in_code("module")
            && let Some(tree) = for_each.tree()
        {
            element =
                self.visitor(Some(&tree), Meaning::Expression).visit_collection(tree.expression());
            visited_for_each = true;
        }

        let outer_count = self.bindings.len();
        self.bindings.push(Binding { name: iterator.to_owned(), is_iterator: true, element });
        for item in block.items().iter().filter(|item| !visited_for_each || !item.is("for_each")) {
            self.visit_item(item, level);
        }
        self.bindings.truncate(outer_count);
    }

    /// Visits a `check` block, which can contain data sources.
    fn visit_check(&mut self, block: Node<'t>) {
        for item in block.items().iter() {
            if item.is("data") && item.is_block() {
                for data in item.blocks(label_count("data")) {
                    self.visit_block_with_iterator(data, "each", Level::Resource);
                }
            } else {
                self.visit_item(item, Level::Plain);
            }
        }
    }

    /// Visits a `moved`, `removed` or `import` block. Its `from` and `to` are addresses, which need not
    /// exist in this module.
    fn visit_refactoring(&mut self, block_type: &str, block: Node<'t>) {
        for item in block.items().iter() {
            if item.is_block() || !(item.is("from") || item.is("to")) {
                self.visit_item(item, Level::Resource);
                continue;
            }

            match block_type {
                "moved" => self.found.moved.push(item.extent()),
                "removed" => self.found.removed.push(item.extent()),
                _ => {}
            }
            self.visit_attribute(item, Meaning::Addresses(Usage::Address));
        }
    }

    /// Visits an attribute or a block, which may be a meta-argument such as `depends_on`.
    pub(super) fn visit_item(&mut self, item: Node<'t>, level: Level) {
        let meaning = match (&*item.name(), level) {
            ("depends_on", Level::Plain | Level::Resource) => Meaning::Addresses(Usage::Value),
            ("provider" | "providers", Level::Resource) => Meaning::Providers,
            // It lists attributes of the resource itself.
            ("ignore_changes", Level::Lifecycle) => return self.visit_unevaluated(item),
            ("target" | "targets" | "replace", _) if self.role == Role::Test => {
                Meaning::Addresses(Usage::Address)
            }
            _ => return self.visit_ordinary_item(item),
        };

        if item.is_block() {
            for entry in item.items().iter() {
                self.visit_attribute(entry, meaning);
            }
            return;
        }

        // A meta-argument only names a module call, and does not use the values of its outputs.
        let first = self.found.call_uses.len();
        self.visit_attribute(item, meaning);
        for used in &mut self.found.call_uses[first..] {
            used.escapes = false;
            used.is_dependency = item.is("depends_on");
        }
    }

    /// Visits an item that is not a meta-argument.
    pub(super) fn visit_ordinary_item(&mut self, item: Node<'t>) {
        if item.is_json() {
            // JSON does not show whether an object is a block or a value. In a value, a key is a template
            // that can contain references.
            let name = JsonString { span: item.key().span, escaped: true };
            self.visit_json_string(&name, Meaning::Expression);
        }

        if !item.is_block() {
            self.visit_attribute(item, Meaning::Expression);
        } else if item.is("dynamic") {
            for block in item.blocks(1) {
                self.visit_dynamic(block);
            }
        } else if item.is("lifecycle") {
            self.visit_items(item, Level::Lifecycle);
        } else {
            self.visit_items(item, Level::Nested);
        }
    }

    /// Visits a `dynamic` block with its iterator in scope.
    fn visit_dynamic(&mut self, block: Node<'t>) {
        if !block.is_block() {
            self.visit_attribute(block, Meaning::Expression);
        } else if let Some(dynamic) = Dynamic::new(block) {
            self.visit_block_with_iterator(block, &dynamic.iterator, Level::Nested);
        } else {
            self.visit_items(block, Level::Nested);
        }
    }

    fn visit_attribute(&mut self, attribute: Node<'t>, meaning: Meaning) {
        match attribute.value() {
            Some(ValueRef::Json(value)) => {
                for string in strings(self.document.text(), value) {
                    match string {
                        StringIn::Key(key) => self.visit_json_string(key, Meaning::Expression),
                        StringIn::Value(string) => self.visit_json_string(string, meaning),
                    }
                }
            }
            Some(value) if meaning == Meaning::Expression => {
                self.visit_native_value(value, meaning, || attribute.tree());
            }
            Some(value) => {
                for address in attribute.elements().unwrap_or_else(|| vec![value]) {
                    self.visit_address(address, meaning);
                }
            }
            None => {}
        }
    }

    /// Visits an address or a provider configuration in native syntax, which can be quoted.
    fn visit_address(&mut self, address: ValueRef<'t>, meaning: Meaning) {
        let document = self.document;
        if address.string(document.text()).is_none() {
            self.visit_native_value(address, meaning, || document.tree(address));
        } else if let Some(tree) = document.unquoted_tree(address) {
            self.visit_tree(&tree, meaning);
        }
    }

    /// Visits a value in native syntax. `tree` is only called if the tokens are not enough.
    fn visit_native_value(
        &mut self,
        value: ValueRef<'t>,
        meaning: Meaning,
        tree: impl FnOnce() -> Option<ValueTree<'t>>,
    ) {
        let ValueRef::Native(tokens) = value else { return };
        let tokens = trimmed(tokens);

        // Every reference has a step, except for a quoted provider configuration such as `"aws.west"`.
        let has_step = tokens.windows(2).any(|pair| {
            matches!(
                (pair[0].kind, pair[1].kind),
                (_, TokenKind::Dot) | (TokenKind::Identifier, TokenKind::OpenBracket)
            )
        });
        if meaning != Meaning::Providers && !has_step {
            return;
        }

        let text = self.document.text();
        if !self.visitor(None, meaning).try_add_plain_traversal(text, tokens) {
            self.visit_or_mark_unread(tree(), value.span(), meaning);
        }
    }

    /// Visits a JSON string, which is a template or an address.
    fn visit_json_string(&mut self, string: &JsonString, meaning: Meaning) {
        let text = self.document.text();
        if is_template(&string.value(text)) {
            self.visit_or_mark_unread(ValueTree::of_template(text, string), string.span, meaning);
        } else if meaning != Meaning::Expression
            && let Some(tree) = ValueTree::of_json_string(text, string)
        {
            self.visit_tree(&tree, meaning);
        }
    }

    /// Visits the tree of the value at `span`, or records that it has none.
    fn visit_or_mark_unread(&mut self, tree: Option<ValueTree<'_>>, span: Span, meaning: Meaning) {
        match tree {
            Some(tree) => self.visit_tree(&tree, meaning),
            None => self.found.unread.push(span),
        }
    }

    fn visit_tree(&mut self, tree: &ValueTree<'_>, meaning: Meaning) {
        self.visitor(Some(tree), meaning).visit_expr(tree.expression());
    }

    fn visitor<'a>(
        &'a mut self,
        tree: Option<&'a ValueTree<'a>>,
        meaning: Meaning,
    ) -> ExpressionVisitor<'a> {
        ExpressionVisitor {
            tree,
            bindings: &mut self.bindings,
            usage: if let Meaning::Addresses(usage) = meaning { usage } else { Usage::Value },
            refers_to_providers: meaning == Meaning::Providers,
            is_in_test: self.role == Role::Test,
            found: &mut self.found,
        }
    }
}
