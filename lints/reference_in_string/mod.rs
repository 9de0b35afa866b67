//! `reference-in-string`: a reference that is in quotes by mistake, such as `"var.zone"`, or that lacks
//! the dollar sign of an interpolation, such as `"{var.zone}-a"`.

mod rootform;

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::lint::declare_lint;
use crate::rootform::passes::SourcePass;
use crate::span::Span;
use crate::syntax::document::{Document, Node, ValueRef, ValueTree};
use crate::syntax::parse::{key_name, step_name};
use crate::syntax::token::{Token, TokenKind};
use crate::terraform::model::{Declaration, Module, SymbolKind};
use crate::terraform::pass::{ModuleContext, ModulePass};
use crate::types::Type;
use hcl_edit::expr::{FuncCall, ObjectKey, ObjectValue, TraversalOperator};
use hcl_edit::visit::{Visit, visit_func_call, visit_traversal_operator};
use hcl_edit::{Decorated, Spanned};

declare_lint! {
    name: "reference-in-string",
    group: Suspicious,
    summary: "string that spells a reference",
    languages: [Rootform, Terraform],
    fix: Unsafe,
    passes: [SourcePass(rootform::check), ModulePass(check)],
}

/// Names of items that contain addresses. `quoted-reference` reports quotes in them.
const ADDRESSES: [&str; 4] = ["depends_on", "lifecycle", "provider", "providers"];

/// Ends of the names of arguments and keys whose values are text for people.
const PROSE: [&str; 3] = ["comment", "description", "message"];

/// The references to the instance of a repeated block.
const INSTANCE_KEYS: [&str; 3] = ["count.index", "each.key", "each.value"];

fn check(context: &ModuleContext<'_>) {
    let module = context.module;
    let mut documents = module.file_ids().filter_map(|file| context.sources().valid_document(file));
    let has_candidate = |document| match document {
        Document::Native { text, tokens, .. } => spells_symbol(module, text, tokens),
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

/// Checks quickly whether any string in these tokens may have the text of a reference.
fn spells_symbol(module: &Module, text: &str, tokens: &[Token]) -> bool {
    let is_symbol = |name: &str| spelled_symbol(module, name).is_some();
    let (Some(first), Some(last)) = (tokens.first(), tokens.last()) else { return false };

    let mut in_braces = names_in_braces(&text[first.span.to(last.span).range()]);
    let mut strings = tokens.iter().filter(|token| token.kind == TokenKind::QuotedText);
    in_braces.any(|(_, name)| INSTANCE_KEYS.contains(&name) || is_symbol(name))
        || strings.any(|string| is_symbol(string.text(text)))
}

/// Returns the texts in the source of a string that are in single braces without a `$` or `%` before them, each
/// with the offset of its `{`.
fn names_in_braces(source: &str) -> impl Iterator<Item = (usize, &str)> {
    memchr::memchr_iter(b'{', source.as_bytes()).filter_map(|start| {
        let rest = &source[start + 1..];
        if !rest.starts_with(char::is_alphabetic) || source[..start].ends_with(['$', '%', '{']) {
            return None;
        }

        let length = rest.find(|c: char| !c.is_alphanumeric() && !"._-[]*".contains(c))?;
        rest[length..].starts_with('}').then(|| (start, &rest[..length]))
    })
}

/// Checks a block or an attribute of the declaration `owner`, and all items inside of it.
fn check_item(context: &ModuleContext<'_>, owner: &Declaration, outermost: Node<'_>) {
    let has_addresses = |item: &Node<'_>| ADDRESSES.iter().any(|name| item.is(name));

    let mut pending = vec![outermost];
    while let Some(item) = pending.pop() {
        let Some(ValueRef::Native(tokens)) = item.value() else {
            pending.extend(item.items().iter().filter(|inner| !has_addresses(inner)));
            continue;
        };

        if spells_symbol(context.module, item.document().text(), tokens)
            && !is_prose(&item.name())
            && let Some(tree) = item.tree()
        {
            StringFinder { context, owner, attribute: item, tree: &tree, is_in_replace: false }
                .visit_expr(tree.expression());
        }
    }
}

/// Checks whether an argument or a key with this name holds a description or a message.
fn is_prose(name: &str) -> bool {
    let name = name.to_lowercase();
    PROSE.iter().any(|end| name.ends_with(end))
}

/// A visitor of the strings in a value, except for keys, indexes and prose.
struct StringFinder<'a> {
    context: &'a ModuleContext<'a>,
    /// The declaration that contains the attribute.
    owner: &'a Declaration,
    attribute: Node<'a>,
    tree: &'a ValueTree<'a>,
    /// Whether it is in a call of `replace`, where a text in braces can be a placeholder.
    is_in_replace: bool,
}

impl StringFinder<'_> {
    /// Reports the references in braces in the literal text at `span`.
    fn check_braces(&self, span: Span) {
        for (offset, name) in names_in_braces(self.attribute.text(span)) {
            let target = spelled_symbol(self.context.module, name);
            let is_defined = match target {
                Some(target) => target.id != self.owner.id,
                None => INSTANCE_KEYS.contains(&name) && self.owner.repetition.is_some(),
            };
            if !is_defined || self.is_in_replace {
                continue;
            }

            let start = span.start as usize + offset;
            let braces = Span::new(start, start + name.len() + 2);
            let mut diagnostic =
                Diagnostic::new(NAME, braces, format!("missing `$` before `{{{name}}}`"))
                    .label("this is text, and not an interpolation")
                    .fix(Fix::risky("add the `$`", [Edit::insert(start, "$")]));
            if !self.is_primitive_variable(name) {
                diagnostic.fix_in_words();
            }
            self.context.report(self.attribute.file, diagnostic);
        }
    }

    /// Checks whether a reference is a variable that can be interpolated, and cannot form a cycle.
    fn is_primitive_variable(&self, reference: &str) -> bool {
        let Some(name) = reference.strip_prefix("var.") else { return false };
        self.context.interface().variable_type(name).is_some_and(Type::is_primitive)
    }
}

impl Visit for StringFinder<'_> {
    fn visit_literal(&mut self, literal: &Spanned<String>) {
        self.check_braces(self.tree.span_of(literal));
    }

    fn visit_func_call(&mut self, call: &FuncCall) {
        let was_in_replace = self.is_in_replace;
        self.is_in_replace |= call.name.name.as_str() == "replace";
        visit_func_call(self, call);
        self.is_in_replace = was_in_replace;
    }

    fn visit_string(&mut self, string: &Decorated<String>) {
        // The source is read, because an author who writes an escape means text.
        let span = self.tree.span_of(string);
        self.check_braces(span);

        let text = self.attribute.text(span).trim_matches('"');
        let Some(target) = spelled_symbol(self.context.module, text) else { return };

        // Without the quotes, the declaration would refer to itself.
        if target.id == self.owner.id {
            return;
        }

        let noun = target.symbol.kind.noun();
        let diagnostic = Diagnostic::new(NAME, span, format!("`{text}` is in quotes"))
            .label(format!("this is text, and not the value of the {noun}"))
            .fix(Fix::unquote(span, text));
        self.context.report(self.attribute.file, diagnostic);
    }

    fn visit_object_item(&mut self, key: &ObjectKey, value: &ObjectValue) {
        if !key_name(key).is_some_and(is_prose) {
            self.visit_expr(value.expr());
        }
    }

    fn visit_traversal_operator(&mut self, step: &TraversalOperator) {
        if step_name(step).is_none() {
            visit_traversal_operator(self, step);
        }
    }
}

/// Returns the declaration that a text would refer to if it were not in quotes.
fn spelled_symbol<'m>(module: &'m Module, text: &str) -> Option<&'m Declaration> {
    let root_length =
        text.bytes().position(|byte| !matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'_'))?;
    let (root, rest) = text.split_at(root_length);
    let rest = rest.strip_prefix('.')?;

    let (kind, path) = match root {
        "var" => (SymbolKind::Variable, rest),
        "local" => (SymbolKind::Local, rest),
        "module" => (SymbolKind::Module, rest),
        "data" => (SymbolKind::Data, rest),
        // The type of a resource, such as `aws_vpc`, is a part of its address.
        _ if root.contains('_') => (SymbolKind::Resource, text),
        _ => return None,
    };

    let names = path.split('.').map(name_of_step).collect::<Option<Vec<&str>>>()?;
    let address = match kind {
        SymbolKind::Variable | SymbolKind::Local | SymbolKind::Module => names.get(..1)?,
        // Resources and data sources have a type and a name.
        _ => names.get(..2)?,
    };

    // The address of a resource or a module call without an attribute is often meant as its name.
    let needs_attribute = !matches!(kind, SymbolKind::Variable | SymbolKind::Local);
    if needs_attribute && names.len() == address.len() {
        return None;
    }
    module.named(kind, address)
}

/// Returns the name in `name`, `name[0]` or `name[*]`.
fn name_of_step(step: &str) -> Option<&str> {
    let name = match step.strip_suffix(']').and_then(|step| step.split_once('[')) {
        Some((name, index)) if index == "*" || index.parse::<usize>().is_ok() => name,
        _ => step,
    };
    hcl_edit::Ident::try_new(name).is_ok().then_some(name)
}
