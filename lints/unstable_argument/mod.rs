//! `unstable-argument`: an argument of a resource that has another value in every plan.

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

/// Functions with another result in each call, and the resources that store such a value.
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
    let ignored = lifecycles.find_map(|lifecycle| lifecycle.attribute("ignore_changes"));
    let mut left: Vec<Node<'_>> =
        items.into_iter().filter(|item| !is_exempt(*item, ignored)).collect();
    while let Some(item) = left.pop() {
        match item.value() {
            // By convention, this is the name of a write-only argument.
            Some(_) if item.name().ends_with("_wo") => {}
            Some(_) => check_argument(context, item),
            None => left.extend(item.items().iter()),
        }
    }
}

/// Checks whether an item of a resource may change. `ignored` is its `ignore_changes`.
fn is_exempt(item: Node<'_>, ignored: Option<Node<'_>>) -> bool {
    let name =
        item.dynamic_blocks().next().map_or_else(|| item.name(), |dynamic| dynamic.label.text);
    let is_ignored = |list: Node<'_>| {
        let starts_here = |path: &ValueRef<'_>| {
            list.text(path.span()).trim_matches('"').split(['.', '[']).next() == Some(&*name)
        };
        list.elements().is_none_or(|paths| paths.iter().any(starts_here))
    };
    EXEMPT_ITEMS.contains(&&*name) || ignored.is_some_and(is_ignored)
}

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
        if let Some((function, replacement)) =
            FUNCTIONS.iter().find(|(function, _)| *function == called)
            && !is_intended(argument, &tokens[..at])
            && !may_be_skipped(argument, &tokens[..at])
        {
            let message = format!("`{function}()` changes `{}` in every plan", argument.name());
            let help = format!("use a `{replacement}` resource, or `ignore_changes`");
            context.report(
                argument.file,
                Diagnostic::new(NAME, name.span.to(close.span), message).help(help),
            );
        }
    }
}

/// Checks the name of an argument, and the last key in the tokens `before` a call, for [`INTENT`].
fn is_intended(argument: Node<'_>, before: &[Token]) -> bool {
    let assignment =
        before.iter().rposition(|token| matches!(token.kind, TokenKind::Equal | TokenKind::Colon));
    let before_assignment = &before[..assignment.unwrap_or(0)];
    let key = before_assignment
        .iter()
        .rfind(|token| matches!(token.kind, TokenKind::Identifier | TokenKind::QuotedText));

    key.map(|key| key.span).into_iter().chain([argument.name_span()]).any(|name| {
        let name = argument.text(name).to_lowercase();
        INTENT.iter().any(|intent| name.contains(intent))
    })
}

/// Checks whether only some inputs may use what follows the tokens `before` in an argument.
fn may_be_skipped(argument: Node<'_>, before: &[Token]) -> bool {
    before.iter().any(|token| match token.kind {
        TokenKind::Question => true,
        TokenKind::Identifier => matches!(argument.text(token.span), "coalesce" | "lookup" | "try"),
        _ => false,
    })
}
