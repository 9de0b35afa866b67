//! `unstable-argument`: an argument of a resource that has a different value in every plan.

use crate::diagnostic::Diagnostic;
use crate::lint::declare_lint;
use crate::syntax::document::{Node, ValueRef};
use crate::syntax::token::{Token, TokenKind};
use crate::terraform::model::{Declaration, SymbolKind};
use crate::terraform::pass::{ModuleContext, ModulePass};
use crate::text::file_contains;

declare_lint! {
    name: "unstable-argument",
    group: Suspicious,
    summary: "`timestamp()` or `uuid()` in an argument of a resource",
    languages: [Terraform],
    passes: [ModulePass(check)],
}

/// Functions with a different result in each call, each with the resource type that keeps the result stable.
const FUNCTIONS: [(&str, &str); 2] = [("timestamp", "time_static"), ("uuid", "random_uuid")];

/// Types of resources that exist to cause changes, or are cheap to create in each run.
const EXEMPT_TYPES: [&str; 5] = [
    "aws_api_gateway_deployment",
    "local_file",
    "local_sensitive_file",
    "null_resource",
    "terraform_data",
];

/// Words in the name of an argument or key which say that the change is intended.
const INTENT: [&str; 3] = ["force", "redeploy", "trigger"];

/// Items that exist to cause changes, or that are not stored.
const EXEMPT_ITEMS: [&str; 6] =
    ["connection", "keepers", "lifecycle", "provisioner", "triggers", "triggers_replace"];

fn check(context: &ModuleContext<'_>) {
    let may_call = |text: &str| FUNCTIONS.iter().any(|(name, _)| file_contains(text, name));
    if !context.module.configuration().any(|(file, _)| may_call(context.sources().text(file))) {
        return;
    }

    for resource in context.module.symbols(SymbolKind::Resource) {
        let is_exempt_type =
            resource.symbol.type_name().is_some_and(|name| EXEMPT_TYPES.contains(&name));
        if !is_exempt_type && context.module.is_reliable(resource) {
            check_resource(context, resource);
        }
    }
}

fn check_resource(context: &ModuleContext<'_>, resource: &Declaration) {
    let items = context.sources().items(resource);
    let mut lifecycles = items.iter().filter(|item| item.is("lifecycle"));
    let ignore_changes = lifecycles.find_map(|lifecycle| lifecycle.attribute("ignore_changes"));

    let mut pending: Vec<Node<'_>> =
        items.into_iter().filter(|item| !is_exempt(*item, ignore_changes)).collect();
    while let Some(item) = pending.pop() {
        match item.value() {
            // By convention, `_wo` marks a write-only argument, whose value is not stored.
            Some(_) if item.name().ends_with("_wo") => {}
            Some(_) => check_argument(context, item),
            None => pending.extend(item.items().iter()),
        }
    }
}

/// Checks whether an argument or a nested block of a resource is allowed to change in every plan.
fn is_exempt(item: Node<'_>, ignore_changes: Option<Node<'_>>) -> bool {
    let name = match item.dynamic_blocks().next() {
        Some(dynamic) => dynamic.label.text,
        None => item.name(),
    };
    EXEMPT_ITEMS.contains(&&*name) || ignore_changes.is_some_and(|list| ignores(list, &name))
}

/// Checks whether `ignore_changes` covers the item `name` or a part of it, as `tags["Date"]` does for `tags`.
fn ignores(ignore_changes: Node<'_>, name: &str) -> bool {
    // A value that is not a list, such as `all`, may cover anything.
    let Some(paths) = ignore_changes.elements() else { return true };

    paths.iter().any(|path| {
        let path = ignore_changes.text(path.span()).trim_matches('"');
        path.split(['.', '[']).next() == Some(name)
    })
}

/// Reports the calls of [`FUNCTIONS`] in the value of an argument.
fn check_argument(context: &ModuleContext<'_>, argument: Node<'_>) {
    let Some(ValueRef::Native(tokens)) = argument.value() else { return };
    if !FUNCTIONS.iter().any(|(name, _)| argument.has_name_in_code(name)) {
        return;
    }

    let tokens: Vec<Token> =
        tokens.iter().filter(|token| !token.kind.is_comment()).copied().collect();
    for (at, call) in tokens.windows(3).enumerate() {
        let [name, open, close] = call else { continue };
        if open.kind != TokenKind::OpenParen || close.kind != TokenKind::CloseParen {
            continue;
        }

        let called = argument.text(name.span);
        let Some((function, replacement)) =
            FUNCTIONS.iter().find(|(function, _)| *function == called)
        else {
            continue;
        };
        let before = &tokens[..at];
        if is_intended(argument, before) || may_be_fallback(argument, before) {
            continue;
        }

        let message = format!("`{function}()` changes `{}` in every plan", argument.name());
        let diagnostic = Diagnostic::new(NAME, name.span.to(close.span), message)
            .help(format!("use a `{replacement}` resource, or `ignore_changes`"));
        context.report(argument.file, diagnostic);
    }
}

/// Checks whether the name of an argument, or the last key in the tokens `before` a call, has a word of
/// [`INTENT`], as in `{ redeploy_at = timestamp() }`.
fn is_intended(argument: Node<'_>, before: &[Token]) -> bool {
    let assignment =
        before.iter().rposition(|token| matches!(token.kind, TokenKind::Equal | TokenKind::Colon));
    let before_assignment = &before[..assignment.unwrap_or(0)];
    let key = before_assignment
        .iter()
        .rfind(|token| matches!(token.kind, TokenKind::Identifier | TokenKind::QuotedText));

    let shows_intent = |name| {
        let name = argument.text(name).to_lowercase();
        INTENT.iter().any(|intent| name.contains(intent))
    };
    key.is_some_and(|key| shows_intent(key.span)) || shows_intent(argument.name_span())
}

/// Checks whether the call after the tokens `before` may only be used for some inputs, as in
/// `coalesce(var.id, uuid())`.
fn may_be_fallback(argument: Node<'_>, before: &[Token]) -> bool {
    before.iter().any(|token| match token.kind {
        TokenKind::Question => true,
        TokenKind::Identifier => matches!(argument.text(token.span), "coalesce" | "lookup" | "try"),
        _ => false,
    })
}
