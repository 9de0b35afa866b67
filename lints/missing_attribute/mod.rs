//! The declaration of `missing-attribute`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::diagnostic::Diagnostic;
use crate::lint::declare_lint;
use crate::migration::new_demands;
use crate::terraform::pass::{ModuleContext, ModulePass};

declare_lint! {
    name: "missing-attribute",
    group: Correctness,
    summary: "block without a required attribute",
    languages: [Rootform, Terraform, Nomad, Packer, Bake, Terragrunt, WithSchema],
    codes: ["MISSING_ATTRIBUTE"],
    fix: Unsafe,
    reported_for: File,
    passes: [ModulePass(check_new_demands)],
}

/// Reports the arguments that a new version of a provider needs in some cases, although its schema does not say so.
fn check_new_demands(context: &ModuleContext<'_>) {
    for (found, schema_fit) in
        new_demands(context, |migration| migration.is_required && migration.default.is_none())
    {
        if found.setting.items.is_empty() {
            let message =
                format!("missing attribute `{}`, which is now required here", found.setting.name);
            let mut diagnostic =
                schema_fit.adjust_error(Diagnostic::new(NAME, found.block.header(), message));
            diagnostic.text_mut().help.clone_from(&found.migration.help);
            context.report(found.block.file, diagnostic);
        }
    }
}
