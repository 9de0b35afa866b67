//! `redundant-call`: a call whose result is one of its arguments.
//!
//! ```hcl
//! tags  = merge(local.tags)
//! name  = format("%s", "app-${var.name}")
//! paths = try(var.paths, [])
//! ```

mod forms;

use crate::diagnostic::Diagnostic;
use crate::diagnostic::refusal::FixHazard;
use crate::languages::interface::{UnitContext, UnitPass};
use crate::languages::terraform::pass::{IdleTry, ModuleContext, ModulePass};
use crate::lint::declare_lint;
use crate::semantic::condition::{ConditionText, reduction};
use crate::syntax::document::{Document, ValueTree};
use crate::syntax::parse::builtin_call;
use crate::syntax::reach::visit_parts;
use forms::{CallChecker, FUNCTIONS};
use hcl_edit::expr::Expression;

declare_lint! {
    name: "redundant-call",
    group: Style,
    summary: "call that only returns its argument",
    languages: [Terraform, Nomad, Packer, Bake, Terragrunt],
    fix: Either,
    traits: [RewritesExpressions],
    passes: [UnitPass(check_calls), ModulePass(check_tries)],
}

/// A call that has the value of an expression inside it.
struct RedundantCall<'e> {
    message: &'static str,
    kept: &'e Expression,
    /// The case in which that expression can't take its place.
    hazard: Option<FixHazard>,
}

fn check_calls(context: &UnitContext<'_>) {
    context.visit_values(FUNCTIONS, |file, tree| {
        let checker = CallChecker { context, file, tree };
        visit_parts(tree.expression(), &mut |part, reach| {
            let Some(found) = part.as_func_call().and_then(|call| checker.check(call)) else {
                return;
            };

            // `try(concat(var.zones), [])` relies on the failure for `null`.
            if !(reach.is_caught && found.hazard == Some(FixHazard::Null)) {
                context.report(file, found.diagnostic(part, tree, context.document(file)));
            }
        });
    });
}

/// Other programs may leave a variable undefined, so `try` is only judged in Terraform's own files.
fn check_tries(context: &ModuleContext<'_>) {
    for (file, _) in context.module.configuration_files() {
        let Some(expressions) = context.sources().expressions(file) else { continue };
        expressions.visit_trees_with(&["try"], |tree| {
            visit_parts(tree.expression(), &mut |part, reach| {
                let Some(call) = part.as_func_call().and(builtin_call(part, "try")) else { return };
                let message = match context.idle_try(file, tree, call, reach) {
                    Some(IdleTry::NoFallback) => "`try` has no effect without a fallback",
                    Some(IdleTry::Infallible) => {
                        "`try` has no effect, because this value cannot fail"
                    }
                    // `ineffective-try` reports that as a likely mistake.
                    Some(IdleTry::MissesNull) | None => return,
                };

                let Some(kept) = call.args.iter().next() else { return };
                let found =
                    RedundantCall { message, kept, hazard: Some(FixHazard::NeedsDependencies) };
                context.report(file, found.diagnostic(part, tree, expressions.document));
            });
        });
    }
}

impl RedundantCall<'_> {
    fn diagnostic(
        &self,
        call: &Expression,
        tree: &ValueTree<'_>,
        document: Document<'_>,
    ) -> Diagnostic {
        let whole = tree.span_of(call);
        let (title, safety) = FixHazard::qualify_if(self.hazard, "remove the call");
        let replacements = reduction(whole, tree.span_of(self.kept));

        let diagnostic = Diagnostic::new(NAME, whole, self.message);
        ConditionText::new(document).with_replacements(diagnostic, &replacements, &title, safety)
    }
}
