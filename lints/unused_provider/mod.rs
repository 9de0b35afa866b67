//! `unused-provider`: required provider that the module does not use.
//!
//! ```hcl
//! terraform {
//!   required_providers {
//!     random = { source = "hashicorp/random" } # there is no `random_…` resource
//!   }
//! }
//! ```

use super::unpinned_provider::uses::used_providers;
use crate::diagnostic::Diagnostic;
use crate::id::{FileId, Id};
use crate::languages::terraform::pass::{ModuleContext, ModulePass};
use crate::lint::declare_lint;

declare_lint! {
    name: "unused-provider",
    group: Pedantic,
    summary: "unused entry in `required_providers`",
    languages: [Terraform],
    traits: [ReportsUnusedCode, ReadsOnlyNames],
    passes: [ModulePass(check)],
}

fn check(context: &ModuleContext<'_>) {
    let module = context.module;

    // A part that cannot be read may use the provider.
    if module.may_hide(&["resource", "data", "ephemeral", "action", "module", "provider"]) {
        return;
    }

    // The requirement also constrains the version of the provider in a called module, which may use it.
    if module.call_blocks().next().is_some() {
        return;
    }

    let used_names = used_providers(context);
    for (file_id, file) in FileId::enumerate(&module.files) {
        for requirement in &file.required_providers {
            let provider = &requirement.name;
            if used_names.contains(&provider.name) {
                continue;
            }

            let message = format!("unused provider `{}`", provider.name);
            let diagnostic = Diagnostic::new(NAME, provider.span, message)
                .help("remove it from `required_providers`");
            context.report(file_id, diagnostic);
        }
    }
}
