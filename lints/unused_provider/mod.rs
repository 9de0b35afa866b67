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
use crate::lint::declare_lint;
use crate::terraform::pass::{ModuleContext, ModulePass};

declare_lint! {
    name: "unused-provider",
    group: Pedantic,
    summary: "required provider that the module does not use",
    languages: [Terraform],
    topic: UnusedCode,
    reads_only_names: true,
    passes: [ModulePass(check)],
}

fn check(context: &ModuleContext<'_>) {
    let module = context.module;
    // A part that cannot be read may use the provider. So may a called module, whose version of the
    // provider the requirement also constrains.
    if module.may_hide(&["resource", "data", "ephemeral", "action", "module", "provider"])
        || module.call_blocks().next().is_some()
    {
        return;
    }

    let used = used_providers(context);
    for (index, file) in FileId::enumerate(&module.files) {
        let required = file.required_providers.iter().map(|provider| &provider.name);
        for unused in required.filter(|provider| !used.contains(&provider.name)) {
            let message = format!("unused provider `{}`", unused.name);
            let diagnostic = Diagnostic::new(NAME, unused.span, message)
                .help("remove it from `required_providers`");
            context.report(index, diagnostic);
        }
    }
}
