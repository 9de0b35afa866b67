//! The declaration of `deprecated-block`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;
use crate::migration;
use crate::terraform::pass::{ModuleContext, ModulePass};

declare_lint! {
    name: "deprecated-block",
    group: Deprecated,
    summary: "block that is marked as deprecated in the schema",
    languages: [Terraform, Nomad, WithSchema],
    fix: Unsafe,
    no_fix: "no replacement is known to be equivalent here",
    reported_for: File,
    passes: [ModulePass(check)],
}

fn check(context: &ModuleContext<'_>) {
    migration::offer_fixes(context);
    for found in migration::own_diagnostics(context, NAME) {
        context.report(found.file, found.diagnostic);
    }
}
