//! `reference-in-string`: a reference that is in quotes by mistake, such as `"var.zone"`.

use crate::diagnostic::Diagnostic;
use crate::edit::Fix;
use crate::lint::declare_lint;
use crate::syntax::document::{Document, Node, ValueRef};
use crate::syntax::token::{Token, TokenKind};
use crate::terraform::model::{Declaration, Module, SymbolKind};
use crate::terraform::pass::{ModuleContext, ModulePass};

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
    if !documents.any(|document| spells_symbol(module, document)) {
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

/// Checks quickly whether any string in a document has the text of a reference, such as `"var.zone"`.
fn spells_symbol(module: &Module, document: Document<'_>) -> bool {
    let Document::Native { text, tokens, .. } = document else { return false };
    let mut strings = tokens.iter().filter(|token| token.kind == TokenKind::QuotedText);
    strings.any(|string| spelled_symbol(module, string.text(text)).is_some())
}

/// Checks a block or an attribute of the declaration `owner`, and all items inside of it.
fn check_item(context: &ModuleContext<'_>, owner: &Declaration, outermost: Node<'_>) {
    let has_addresses = |item: &Node<'_>| ADDRESSES.iter().any(|name| item.is(name));

    let mut pending = vec![outermost];
    while let Some(item) = pending.pop() {
        match item.value() {
            Some(ValueRef::Native(tokens)) => check_value(context, owner, item, tokens),
            _ => pending.extend(item.items().iter().filter(|inner| !has_addresses(inner))),
        }
    }
}

/// Checks the strings among the `tokens` of the value of an attribute.
fn check_value(
    context: &ModuleContext<'_>,
    owner: &Declaration,
    attribute: Node<'_>,
    tokens: &[Token],
) {
    let tokens: Vec<Token> =
        tokens.iter().filter(|token| !token.kind.is_comment()).copied().collect();

    for (at, string) in tokens.windows(3).enumerate() {
        let [open, quoted, close] = string else { continue };
        if open.kind != TokenKind::OpenQuote || close.kind != TokenKind::CloseQuote {
            continue;
        }

        let text = attribute.text(quoted.span);
        let Some(target) = spelled_symbol(context.module, text) else { continue };
        // Without the quotes, the declaration would refer to itself.
        if target.id == owner.id {
            continue;
        }

        let (before, after) = without_parentheses(&tokens[..at], &tokens[at + string.len()..]);
        if is_key(before, after) || is_prose(attribute, before) {
            continue;
        }

        let span = open.span.to(close.span);
        let noun = target.symbol.kind.noun();
        let diagnostic = Diagnostic::new(NAME, span, format!("`{text}` is in quotes"))
            .label(format!("this is text, and not the value of the {noun}"))
            .fix(Fix::unquote(span, text));
        context.report(attribute.file, diagnostic);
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

/// Checks whether the string between these tokens is the key of an object, or an index.
fn is_key(before: &[Token], after: &[Token]) -> bool {
    use TokenKind::{CloseBracket, CloseParen, Colon, Equal, Identifier, OpenBracket, Question};

    match (before, after.first().map(|next| next.kind)) {
        // `"key" = value`
        (_, Some(Equal)) => true,
        // `"key" : value`, but not `condition ? "text" : other`
        ([.., last], Some(Colon)) => last.kind != Question,
        // `map["key"]`, but not the list `["text"]`
        ([.., indexed, last], Some(CloseBracket)) => {
            last.kind == OpenBracket
                && matches!(indexed.kind, Identifier | CloseBracket | CloseParen)
        }
        _ => false,
    }
}

/// Returns the tokens before and after a string, without the parentheses around it.
fn without_parentheses<'t>(
    mut before: &'t [Token],
    mut after: &'t [Token],
) -> (&'t [Token], &'t [Token]) {
    while let [outside @ .., open] = before
        && let [close, rest @ ..] = after
        && (open.kind, close.kind) == (TokenKind::OpenParen, TokenKind::CloseParen)
    {
        (before, after) = (outside, rest);
    }
    (before, after)
}

/// Checks whether the string after the tokens `before` in an attribute is a description or a message.
fn is_prose(attribute: Node<'_>, before: &[Token]) -> bool {
    let is_separator = |token: &Token| matches!(token.kind, TokenKind::Equal | TokenKind::Colon);
    let name = match before {
        // `"key" = "text"`
        [.., key, quote, last] if quote.kind == TokenKind::CloseQuote && is_separator(last) => {
            attribute.text(key.span)
        }
        // `key = "text"`
        [.., key, last] if is_separator(last) => attribute.text(key.span),
        // The string does not follow the key of an object.
        _ => attribute.text(attribute.name_span()),
    };
    PROSE.iter().any(|end| name.to_lowercase().ends_with(end))
}
