//! The declaration of `deprecated-attribute`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;
mod modules;

use crate::lint::declare_lint;
use crate::migration;
use crate::terraform::pass::{ModuleContext, ModulePass};
use foldhash::HashSet;

declare_lint! {
    name: "deprecated-attribute",
    group: Deprecated,
    summary: "attribute that is marked as deprecated in the schema",
    languages: [Terraform, Nomad, Packer, Terragrunt, WithSchema],
    fix: Unsafe,
    no_fix: "no replacement is known to be equivalent here",
    reported_for: File,
    passes: [ModulePass(check)],
}

fn check(context: &ModuleContext<'_>) {
    migration::offer_fixes(context);

    // A migration may be for a variable that its module deprecates too.
    let mut all = migration::own_diagnostics(context, NAME);
    all.extend(modules::deprecated_uses(context));
    let mut places = HashSet::default();
    for found in all.into_iter().filter(|found| places.insert((found.file, found.diagnostic.span)))
    {
        context.report(found.file, found.diagnostic);
    }
}
