//! `unstable-argument`: an argument of a resource that has a different value in every plan.
//!
//! ```hcl
//! resource "aws_sqs_queue" "jobs" {
//!   tags = { Created = timestamp() }
//! }
//! ```

use crate::diagnostic::Diagnostic;
use crate::languages::terraform::constructs::ignore_changes::may_cover;
use crate::languages::terraform::model::{Declaration, SymbolKind};
use crate::languages::terraform::pass::{ModuleContext, ModulePass};
use crate::lint::declare_lint;
use crate::migration::setting_name;
use crate::span::Span;
use crate::syntax::document::{Expressions, Node, ValueTree};
use crate::syntax::parse::{builtin_name, is_call_of, key_name};
use crate::syntax::visit::{Visit, visit_expr, visit_object_item};
use hcl_edit::expr::{Expression, FuncCall, ObjectKey, ObjectValue};

declare_lint! {
    name: "unstable-argument",
    group: Suspicious,
    severity: Advice,
    summary: "`timestamp()` or `uuid()` in a resource argument",
    languages: [Terraform],
    passes: [ModulePass(check)],
}

/// Functions with a different result in each call, each with the resource type that keeps the result stable.
const UNSTABLE_FUNCTIONS: [(&str, &str); 2] =
    [("timestamp", "time_static"), ("uuid", "random_uuid")];

/// Functions whose arguments may only be used for some inputs, as in `coalesce(var.id, uuid())`.
const FALLBACK_FUNCTIONS: [&str; 3] = ["coalesce", "lookup", "try"];

/// Types of resources that exist to cause changes, or are cheap to create in each run.
const EXEMPT_TYPES: [&str; 5] = [
    "aws_api_gateway_deployment",
    "local_file",
    "local_sensitive_file",
    "null_resource",
    "terraform_data",
];

/// Words in the name of an argument or key which say that the change is intended.
const INTENT_WORDS: [&str; 3] = ["force", "redeploy", "trigger"];

/// Items that exist to cause changes, or that are not stored.
const EXEMPT_ITEMS: [&str; 6] =
    ["connection", "keepers", "lifecycle", "provisioner", "triggers", "triggers_replace"];

fn check(context: &ModuleContext<'_>) {
    // Fast path: most modules call none of these functions.
    let mut files =
        context.module.file_ids().filter_map(|file| context.sources().expressions(file));
    if !files.any(may_call_unstable_function) {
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

fn may_call_unstable_function(expressions: Expressions<'_>) -> bool {
    let mut has_call = false;
    expressions.visit_trees_with(&UNSTABLE_FUNCTIONS.map(|(name, _)| name), |_| has_call = true);
    has_call
}

/// Checks the arguments of a resource, including those in its nested blocks.
fn check_resource(context: &ModuleContext<'_>, resource: &Declaration) {
    let items = context.sources().items(resource);
    let ignore_changes = context.lifecycle(resource, "ignore_changes");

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
    let name = setting_name(item);
    EXEMPT_ITEMS.contains(&&*name) || ignore_changes.is_some_and(|list| may_cover(list, &name))
}

/// Reports the calls of [`UNSTABLE_FUNCTIONS`] in the value of an argument.
fn check_argument(context: &ModuleContext<'_>, argument: Node<'_>) {
    let may_call = UNSTABLE_FUNCTIONS.iter().any(|(name, _)| argument.has_name_in_code(name));
    if !may_call || argument.is_json() || shows_intent(&argument.name()) {
        return;
    }

    if let Some(tree) = argument.tree() {
        UnstableCallFinder { context, argument, tree: &tree }.visit_expr(tree.expression());
    }
}

/// Checks whether the name of an argument or a key has a word of [`INTENT_WORDS`], as `redeploy_at` does.
fn shows_intent(name: &str) -> bool {
    let name = name.to_lowercase();
    INTENT_WORDS.iter().any(|intent| name.contains(intent))
}

/// A visitor of the parts of a value that are used for all inputs, and whose change is not intended.
struct UnstableCallFinder<'a> {
    context: &'a ModuleContext<'a>,
    argument: Node<'a>,
    tree: &'a ValueTree<'a>,
}

impl Visit for UnstableCallFinder<'_> {
    fn visit_expr(&mut self, node: &Expression) {
        match node {
            // A branch may only be a fallback, as in `var.id != null ? var.id : uuid()`.
            Expression::Conditional(conditional) => self.visit_expr(&conditional.cond_expr),
            Expression::FuncCall(call) if is_fallback(call) => {}
            Expression::FuncCall(call) if call.args.is_empty() => {
                self.check_call(call, self.tree.span_of(node));
            }
            _ => visit_expr(self, node),
        }
    }

    fn visit_object_item(&mut self, key: &ObjectKey, value: &ObjectValue) {
        if !key_name(key).is_some_and(shows_intent) {
            visit_object_item(self, key, value);
        }
    }
}

impl UnstableCallFinder<'_> {
    /// Reports a call without arguments if its function is unstable.
    fn check_call(&self, call: &FuncCall, span: Span) {
        let Some(function) = builtin_name(call) else { return };
        let Some((_, replacement)) = UNSTABLE_FUNCTIONS.iter().find(|(name, _)| *name == function)
        else {
            return;
        };

        let message = format!("`{function}()` changes `{}` in every plan", self.argument.name());
        let help = format!("use a `{replacement}` resource, or `ignore_changes`");
        self.context.report(self.argument.file, Diagnostic::new(NAME, span, message).help(help));
    }
}

fn is_fallback(call: &FuncCall) -> bool {
    is_call_of(call, &FALLBACK_FUNCTIONS)
}
