//! Walks the blocks of a file, and passes each value to an [`ExpressionVisitor`].
//!
//! The position of a value decides what its names mean:
//!
//! ```hcl
//! resource "aws_subnet" "private" {
//!   provider   = aws.west         # a provider configuration
//!   depends_on = [module.network] # an address
//!   vpc_id     = aws_vpc.main.id  # an expression
//! }
//! ```

use super::FileReferences;
use super::expression::{BoundName, ExpressionVisitor};
use crate::languages::terraform::model::{Reference, SymbolKind, Usage, label_count};
use crate::source::file_types::Role;
use crate::span::Span;
use crate::syntax::document::json::{NestedString, strings};
use crate::syntax::document::{Document, DynamicNode, Node, ValueRef, ValueTree};
use crate::syntax::json::JsonString;
use crate::syntax::literal::trimmed;
use crate::syntax::template::is_template;
use crate::syntax::token::{Token, TokenKind};
use crate::syntax::visit::Visit;
use std::mem;

/// The state of the walk over one file.
pub(super) struct ReferenceCollector<'t> {
    pub(super) document: Document<'t>,
    role: Role,
    pub(super) collected: FileReferences,
    /// The iterators of the blocks around the current item.
    bindings: Vec<BoundName>,
}

/// The kind of block that an item is in. It decides whether a name such as `provider` is a meta-argument.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ParentBlock {
    /// A top-level block that cannot select providers, such as an output.
    Plain,
    /// A resource or a similar block.
    Resource,
    /// A `lifecycle` block.
    Lifecycle,
    /// Any other nested block.
    Nested,
}

/// The way in which Terraform interprets a value.
#[derive(Clone, Copy, PartialEq, Eq)]
enum AttributeMeaning {
    Expression,
    /// One or more addresses, which can be quoted.
    Addresses(Usage),
    /// One or more provider configurations, which can be quoted.
    Providers,
}

impl AttributeMeaning {
    /// Returns the usage of the references in a value with this meaning.
    const fn usage(self) -> Usage {
        match self {
            Self::Addresses(usage) => usage,
            Self::Expression | Self::Providers => Usage::Value,
        }
    }
}

impl<'t> ReferenceCollector<'t> {
    /// Returns the references in a document.
    pub(super) fn collect(document: Document<'t>, role: Role) -> FileReferences {
        let mut collector =
            Self { document, role, collected: FileReferences::default(), bindings: Vec::new() };

        for item in document.top_level().iter() {
            if !item.is_block() {
                collector.visit_attribute(item, AttributeMeaning::Expression);
            }

            let block_type = item.name();
            for block in item.blocks(label_count(&block_type)) {
                collector.visit_top_level_block(&block_type, block);
                collector.bindings.clear();
            }
        }
        collector.collected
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
            "locals" => {
                for local in block.items().iter() {
                    self.visit_ordinary_item(local);
                }
            }
            "module" | "resource" | "data" | "ephemeral" => {
                self.visit_block_with_iterator(block, "each", ParentBlock::Resource);
            }
            "check" => self.visit_check(block),
            "moved" | "removed" | "import" => self.visit_refactoring(block_type, block),
            "action" => {
                // `caller` is the resource that triggers the action.
                self.bindings.push(BoundName::plain("caller"));
                self.visit_items(block, ParentBlock::Resource);
            }
            "list" => self.visit_items(block, ParentBlock::Resource),
            "run" if self.role == Role::Test => self.visit_run(block),
            "variables" | "override_module" if self.role == Role::Test => {
                self.visit_test_block(block);
            }
            _ => self.visit_items(block, ParentBlock::Plain),
        }
    }

    fn visit_items(&mut self, block: Node<'t>, parent: ParentBlock) {
        for item in block.items().iter() {
            self.visit_item(item, parent);
        }
    }

    fn visit_items_except(&mut self, block: Node<'t>, skipped: &[&str]) {
        for item in block.items().iter() {
            if skipped.iter().any(|name| item.is(name)) {
                self.visit_unevaluated(item);
            } else {
                self.visit_item(item, ParentBlock::Plain);
            }
        }
    }

    /// Visits an item in which references are not allowed, or only in some releases. Such references still show
    /// that a definition is meant to be used, so they are recorded as addresses.
    fn visit_unevaluated(&mut self, item: Node<'t>) {
        // In JSON, these items are literal text, except for `required_providers`.
        if item.is_json() && !item.is("required_providers") {
            return;
        }

        // Collect into an empty record, so that only the references are kept.
        let earlier_findings = mem::take(&mut self.collected);
        self.visit_ordinary_item(item);
        let item_findings = mem::replace(&mut self.collected, earlier_findings);

        for reference in item_findings.references {
            if matches!(
                reference.symbol.kind,
                SymbolKind::Variable | SymbolKind::Local | SymbolKind::Data
            ) {
                self.collected.references.push(Reference { usage: Usage::Address, ..reference });
            }
        }
    }

    /// Visits a block in which `iterator` is the current element of its `for_each`.
    fn visit_block_with_iterator(&mut self, block: Node<'t>, iterator: &str, parent: ParentBlock) {
        // With `for_each = module.app`, `each.value.id` uses the output `id` of that call. Only a
        // `for_each` with the name `module` can do that, so no other `for_each` is parsed here.
        let mut is_for_each_visited = false;
        let mut element = None;
        if let Some(for_each) = block.attribute("for_each")
            && !for_each.is_json()
            && for_each.has_name_in_code("module")
            && let Some(tree) = for_each.tree()
        {
            element = self
                .visitor(Some(&tree), AttributeMeaning::Expression)
                .visit_collection(tree.expression());
            is_for_each_visited = true;
        }

        let outer_count = self.bindings.len();
        self.bindings.push(BoundName { name: iterator.to_owned(), is_iterator: true, element });
        for item in block.items().iter() {
            if is_for_each_visited && item.is("for_each") {
                continue;
            }
            self.visit_item(item, parent);
        }
        self.bindings.truncate(outer_count);
    }

    /// Visits a `check` block, which can contain data sources.
    fn visit_check(&mut self, block: Node<'t>) {
        for item in block.items().iter() {
            if item.is("data") && item.is_block() {
                for data in item.blocks(label_count("data")) {
                    self.visit_block_with_iterator(data, "each", ParentBlock::Resource);
                }
            } else {
                self.visit_item(item, ParentBlock::Plain);
            }
        }
    }

    /// Visits a `moved`, `removed` or `import` block. Its `from` and `to` are addresses, which need not
    /// exist in this module.
    fn visit_refactoring(&mut self, block_type: &str, block: Node<'t>) {
        for item in block.items().iter() {
            if item.is_block() || !(item.is("from") || item.is("to")) {
                self.visit_item(item, ParentBlock::Resource);
                continue;
            }

            match block_type {
                "moved" => self.collected.moved_addresses.push(item.extent()),
                "removed" => self.collected.removed_addresses.push(item.extent()),
                _ => {}
            }
            self.visit_attribute(item, AttributeMeaning::Addresses(Usage::Address));
        }
    }

    /// Visits an attribute or a block, which may be a meta-argument such as `depends_on`.
    pub(super) fn visit_item(&mut self, item: Node<'t>, parent: ParentBlock) {
        match (&*item.name(), parent) {
            ("depends_on", ParentBlock::Plain | ParentBlock::Resource) => {
                self.visit_meta_argument(item, AttributeMeaning::Addresses(Usage::Value));
            }
            ("provider" | "providers", ParentBlock::Resource) => {
                self.visit_meta_argument(item, AttributeMeaning::Providers);
            }
            ("target" | "targets" | "replace", _) if self.role == Role::Test => {
                self.visit_meta_argument(item, AttributeMeaning::Addresses(Usage::Address));
            }
            // `ignore_changes` lists attributes of the resource itself.
            ("ignore_changes", ParentBlock::Lifecycle) => self.visit_unevaluated(item),
            _ => self.visit_ordinary_item(item),
        }
    }

    fn visit_meta_argument(&mut self, item: Node<'t>, meaning: AttributeMeaning) {
        if item.is_block() {
            for entry in item.items().iter() {
                self.visit_attribute(entry, meaning);
            }
            return;
        }

        // A meta-argument only names a module call, and does not use the values of its outputs.
        let first_new_use = self.collected.call_uses.len();
        self.visit_attribute(item, meaning);
        for call_use in &mut self.collected.call_uses[first_new_use..] {
            call_use.is_value_passed_on = false;
            call_use.is_dependency = item.is("depends_on");
        }
    }

    /// Visits an item that is not a meta-argument.
    pub(super) fn visit_ordinary_item(&mut self, item: Node<'t>) {
        if item.is_json() {
            // JSON does not show whether an object is a block or a value. In a value, a key is a template
            // that can contain references.
            let name = JsonString { span: item.key().span, escaped: true };
            self.visit_json_string(&name, AttributeMeaning::Expression);
        }

        if !item.is_block() {
            self.visit_attribute(item, AttributeMeaning::Expression);
        } else if item.is("dynamic") {
            for block in item.blocks(1) {
                self.visit_dynamic(block);
            }
        } else if item.is("lifecycle") {
            self.visit_items(item, ParentBlock::Lifecycle);
        } else {
            self.visit_items(item, ParentBlock::Nested);
        }
    }

    /// Visits a `dynamic` block with its iterator in scope.
    fn visit_dynamic(&mut self, block: Node<'t>) {
        if !block.is_block() {
            self.visit_attribute(block, AttributeMeaning::Expression);
        } else if let Some(dynamic) = DynamicNode::new(block) {
            self.visit_block_with_iterator(block, &dynamic.iterator, ParentBlock::Nested);
        } else {
            self.visit_items(block, ParentBlock::Nested);
        }
    }

    fn visit_attribute(&mut self, attribute: Node<'t>, meaning: AttributeMeaning) {
        match attribute.value() {
            Some(ValueRef::Json(value)) => {
                for string in strings(self.document.text(), value) {
                    match string {
                        NestedString::Key(key) => {
                            self.visit_json_string(key, AttributeMeaning::Expression);
                        }
                        NestedString::Value(string) => self.visit_json_string(string, meaning),
                    }
                }
            }
            Some(value) if meaning == AttributeMeaning::Expression => {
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
    fn visit_address(&mut self, address: ValueRef<'t>, meaning: AttributeMeaning) {
        let document = self.document;
        if address.string(document.text()).is_none() {
            self.visit_native_value(address, meaning, || document.tree(address));
        } else if let Some(tree) = document.unquoted_tree(address) {
            self.visit_tree(&tree, meaning);
        }
    }

    /// Visits a value in native syntax. `parse` is only called if the tokens do not show the references.
    fn visit_native_value(
        &mut self,
        value: ValueRef<'t>,
        meaning: AttributeMeaning,
        parse: impl FnOnce() -> Option<ValueTree<'t>>,
    ) {
        let ValueRef::Native(tokens) = value else { return };
        let tokens = trimmed(tokens);

        // Every reference has a step, except for a quoted provider configuration such as `"aws.west"`.
        if meaning != AttributeMeaning::Providers && !has_traversal_step(tokens) {
            return;
        }

        let text = self.document.text();
        if !self.visitor(None, meaning).try_add_plain_traversal(text, tokens) {
            self.visit_parsed_value(parse(), value.span(), meaning);
        }
    }

    /// Visits a JSON string, which is a template or an address.
    fn visit_json_string(&mut self, string: &JsonString, meaning: AttributeMeaning) {
        let text = self.document.text();
        if is_template(&string.value(text)) {
            self.visit_parsed_value(ValueTree::of_template(text, string), string.span, meaning);
        } else if meaning != AttributeMeaning::Expression
            && let Some(tree) = ValueTree::of_json_string(text, string)
        {
            self.visit_tree(&tree, meaning);
        }
    }

    /// Visits the tree of the value at `span`. If the value could not be parsed, records that its references are
    /// unknown.
    fn visit_parsed_value(
        &mut self,
        tree: Option<ValueTree<'_>>,
        span: Span,
        meaning: AttributeMeaning,
    ) {
        match tree {
            Some(tree) => self.visit_tree(&tree, meaning),
            None => self.collected.unparsed_values.push(span),
        }
    }

    fn visit_tree(&mut self, tree: &ValueTree<'_>, meaning: AttributeMeaning) {
        self.visitor(Some(tree), meaning).visit_expr(tree.expression());
    }

    fn visitor<'a>(
        &'a mut self,
        tree: Option<&'a ValueTree<'a>>,
        meaning: AttributeMeaning,
    ) -> ExpressionVisitor<'a> {
        ExpressionVisitor {
            tree,
            bindings: &mut self.bindings,
            usage: meaning.usage(),
            refers_to_providers: meaning == AttributeMeaning::Providers,
            is_in_test: self.role == Role::Test,
            collected: &mut self.collected,
        }
    }
}

/// Checks whether `tokens` may have a step of a traversal, as in `var.name` or `var["name"]`.
fn has_traversal_step(tokens: &[Token]) -> bool {
    tokens.array_windows().any(|[token, next]| {
        matches!(
            (token.kind, next.kind),
            (_, TokenKind::Dot) | (TokenKind::Identifier, TokenKind::OpenBracket)
        )
    })
}
