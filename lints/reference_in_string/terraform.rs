//! Strings in a Terraform module that spell a reference to one of its declarations.

use super::NAME;
use super::spelling::{BracedName, names_in_braces, spelled_attribute_of_self, spelled_symbol};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::languages::terraform::model::{Declaration, Module};
use crate::languages::terraform::pass::ModuleContext;
use crate::semantic::types::Type;
use crate::span::Span;
use crate::syntax::document::{Document, Node, ValueRef, ValueTree};
use crate::syntax::parse::{is_call_of, key_name, step_name};
use crate::syntax::token::{Token, TokenKind};
use crate::syntax::visit::{Visit, visit_func_call, visit_traversal_operator};
use hcl_edit::expr::{FuncCall, ObjectKey, ObjectValue, TraversalOperator};
use hcl_edit::{Decorated, Spanned};

/// The names of the items that contain addresses. `quoted-reference` reports quotes in them.
const ADDRESS_ITEMS: [&str; 4] = ["depends_on", "lifecycle", "provider", "providers"];

/// The ends of the names of arguments and keys whose values are text for people.
const PROSE_SUFFIXES: [&str; 3] = ["comment", "description", "message"];

/// The references to the instance of a repeated block.
const INSTANCE_KEYS: [&str; 3] = ["count.index", "each.key", "each.value"];

pub(super) fn check(context: &ModuleContext<'_>) {
    let module = context.module;

    // Fast path: most modules have no such string in any file.
    let mut documents = module.file_ids().filter_map(|file| context.sources().valid_document(file));
    let has_candidate = |document| match document {
        Document::Native { text, tokens, .. } => may_spell_reference(module, text, tokens),
        Document::Json { .. } => false,
    };
    if !documents.any(has_candidate) {
        return;
    }

    for owner in &module.declarations {
        // The default of a variable cannot refer to anything.
        if owner.variable().is_some() {
            continue;
        }

        for node in context.sources().nodes(owner).filter(|node| !node.is_json()) {
            check_item(context, owner, node);
        }
    }
}

/// Checks whether any string in these tokens may spell a reference. This only avoids parsing values.
fn may_spell_reference(module: &Module, text: &str, tokens: &[Token]) -> bool {
    let Some(first) = tokens.first() else { return false };
    let Some(last) = tokens.last() else { return false };
    let is_symbol = |name: &str| spelled_symbol(module, name).is_some();

    let source = &text[first.span.to(last.span).range()];
    if names_in_braces(source)
        .any(|braced| INSTANCE_KEYS.contains(&braced.name) || is_symbol(braced.name))
    {
        return true;
    }

    let strings = tokens.iter().filter(|token| token.kind == TokenKind::QuotedText);
    strings
        .map(|token| token.text(text))
        .any(|string| string.starts_with("self.") || is_symbol(string))
}

/// Checks a block or an attribute of the declaration `owner`, and all items inside of it.
fn check_item(context: &ModuleContext<'_>, owner: &Declaration, outermost: Node<'_>) {
    let has_addresses = |item: &Node<'_>| ADDRESS_ITEMS.iter().any(|name| item.is(name));

    let mut pending = vec![outermost];
    while let Some(item) = pending.pop() {
        let Some(ValueRef::Native(tokens)) = item.value() else {
            pending.extend(item.items().iter().filter(|inner| !has_addresses(inner)));
            continue;
        };

        if may_spell_reference(context.module, item.document().text(), tokens)
            && !is_prose(&item.name())
            && let Some(tree) = item.tree()
        {
            StringChecker { context, owner, attribute: item, tree: &tree, is_in_replace: false }
                .visit_expr(tree.expression());
        }
    }
}

/// Checks whether an argument or a key with this name holds a description or a message.
fn is_prose(name: &str) -> bool {
    let name = name.to_lowercase();
    PROSE_SUFFIXES.iter().any(|suffix| name.ends_with(suffix))
}

/// A visitor that checks the strings in a value, except for keys, indexes and prose.
struct StringChecker<'a> {
    context: &'a ModuleContext<'a>,
    /// The declaration that contains the attribute.
    owner: &'a Declaration,
    attribute: Node<'a>,
    tree: &'a ValueTree<'a>,
    /// Whether the visitor is in a call of `replace`, where a text in braces can be a placeholder.
    is_in_replace: bool,
}

impl StringChecker<'_> {
    /// Reports the string at `span` if its whole text is a reference, as in `"var.zone"`.
    fn check_quotes(&self, span: Span) {
        let text = self.attribute.text(span).trim_matches('"');
        let noun = match spelled_symbol(self.context.module, text) {
            // Without the quotes, the declaration would refer to itself.
            Some(target) if target.id == self.owner.id => return,
            Some(target) => target.symbol.kind.noun(),
            None if self.spells_own_attribute(text) => "attribute",
            None => return,
        };

        let diagnostic = Diagnostic::new(NAME, span, format!("`{text}` is in quotes"))
            .label(format!("this is literal text, not the value of the {noun}"))
            .fix(Fix::unquote(span, text));
        self.context.report(self.attribute.file, diagnostic);
    }

    /// Checks for a text such as `self.public_ip` in a provisioner or a connection, where `self` is the resource.
    fn spells_own_attribute(&self, text: &str) -> bool {
        let Some(name) = spelled_attribute_of_self(text) else { return false };

        let contains_text = |item: &Node<'_>| {
            item.file == self.attribute.file && item.extent().covers(self.attribute.extent())
        };
        let items = self.context.sources().items(self.owner);
        let has_self = items.into_iter().find(contains_text).is_some_and(|item| {
            item.is_block() && (item.is("provisioner") || item.is("connection"))
        });

        // `self.sh` is a file and `self.example.com` is a host. Without a schema, only a `_` rules these out.
        let is_attribute = match self.context.schema(self.owner) {
            Some(schema) => schema.get(name).is_some(),
            None => name == "id" || name.contains('_'),
        };
        self.owner.resource().is_some() && has_self && is_attribute
    }

    /// Reports the references in braces in the literal text at `span`, as in `"{var.zone}-a"`.
    fn check_braces(&self, span: Span) {
        if self.is_in_replace {
            return;
        }

        for BracedName { offset, name } in names_in_braces(self.attribute.text(span)) {
            if !self.can_refer_to(name) {
                continue;
            }

            let start = span.start as usize + offset;
            let with_braces = Span::new(start, start + name.len() + "{}".len());
            let message = format!("missing `$` before `{{{name}}}`");
            let mut diagnostic = Diagnostic::new(NAME, with_braces, message)
                .label("this is literal text, not an interpolation")
                .fix(Fix::unsafe_edits("add the `$`", [Edit::insert(start, "$")]));

            // Any other value may fail in an interpolation, or form a cycle.
            if !self.is_primitive_variable(name) {
                diagnostic.replace_fix_with_help();
            }
            self.context.report(self.attribute.file, diagnostic);
        }
    }

    /// Checks whether `reference` names another declaration, or the instance of the block that contains it.
    fn can_refer_to(&self, reference: &str) -> bool {
        match spelled_symbol(self.context.module, reference) {
            Some(target) => target.id != self.owner.id,
            None => INSTANCE_KEYS.contains(&reference) && self.owner.repetition.is_some(),
        }
    }

    fn is_primitive_variable(&self, reference: &str) -> bool {
        let Some(name) = reference.strip_prefix("var.") else { return false };
        self.context.interface().variable_type(name).is_some_and(Type::is_primitive)
    }
}

impl Visit for StringChecker<'_> {
    fn visit_string(&mut self, string: &Decorated<String>) {
        // The source is read in place of the value, because an author who writes an escape means text.
        let span = self.tree.span_of(string);
        self.check_braces(span);
        self.check_quotes(span);
    }

    fn visit_literal(&mut self, literal: &Spanned<String>) {
        self.check_braces(self.tree.span_of(literal));
    }

    fn visit_func_call(&mut self, call: &FuncCall) {
        let was_in_replace = self.is_in_replace;
        self.is_in_replace |= is_call_of(call, &["replace"]);
        visit_func_call(self, call);
        self.is_in_replace = was_in_replace;
    }

    fn visit_object_item(&mut self, key: &ObjectKey, value: &ObjectValue) {
        if !key_name(key).is_some_and(is_prose) {
            self.visit_expr(value.expr());
        }
    }

    fn visit_traversal_operator(&mut self, step: &TraversalOperator) {
        // The string in `settings["var.zone"]` is a key.
        if step_name(step).is_none() {
            visit_traversal_operator(self, step);
        }
    }
}
