//! `reference-in-string`: a reference that is in quotes by mistake, such as `"var.zone"`.

use crate::diagnostic::Diagnostic;
use crate::edit::Fix;
use crate::lint::declare_lint;
use crate::syntax::document::{Document, Node, ValueRef, ValueTree};
use crate::syntax::parse::{key_name, step_name};
use crate::syntax::token::{Token, TokenKind};
use crate::terraform::model::{Declaration, Module, SymbolKind};
use crate::terraform::pass::{ModuleContext, ModulePass};
use hcl_edit::Decorated;
use hcl_edit::expr::{ObjectKey, ObjectValue, TraversalOperator};
use hcl_edit::visit::{Visit, visit_traversal_operator};

declare_lint! {
    name: "reference-in-string",
    group: Suspicious,
    summary: "string that spells a reference",
    languages: [Terraform],
    fix: Unsafe,
    passes: [ModulePass(check)],
}

/// Names of items that contain addresses. `quoted-reference` reports quotes in them.
const ADDRESSES: [&str; 4] = ["depends_on", "lifecycle", "provider", "providers"];

/// Ends of the names of arguments and keys whose values are text for people.
const PROSE: [&str; 3] = ["comment", "description", "message"];

fn check(context: &ModuleContext<'_>) {
    let module = context.module;
    let mut documents =
        (0..module.files.len()).filter_map(|file| context.sources().valid_document(file));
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

/// Checks quickly whether any string in these tokens has the text of a reference, such as `"var.zone"`.
fn spells_symbol(module: &Module, text: &str, tokens: &[Token]) -> bool {
    let mut strings = tokens.iter().filter(|token| token.kind == TokenKind::QuotedText);
    strings.any(|string| spelled_symbol(module, string.text(text)).is_some())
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
            StringFinder { context, owner, attribute: item, tree: &tree }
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
}

impl Visit for StringFinder<'_> {
    fn visit_string(&mut self, string: &Decorated<String>) {
        // The source is read, because an author who writes an escape means text.
        let span = self.tree.span_of(string);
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
