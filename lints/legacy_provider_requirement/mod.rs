//! `legacy-provider-requirement`: a provider that is required as before Terraform 0.13.

use super::unpinned_provider::uses;
use crate::diagnostic::Diagnostic;
use crate::lint::declare_lint;
use crate::terraform::model::Role;
use crate::terraform::pass::{ModuleContext, ModulePass};
use foldhash::HashSet;
use std::cell::LazyCell;

declare_lint! {
    name: "legacy-provider-requirement",
    group: Style,
    summary: "required provider without `source`, or `version` in a `provider` block",
    languages: [Terraform],
    passes: [ModulePass(check)],
}

fn check(context: &ModuleContext<'_>) {
    let module = context.module;
    let used = LazyCell::new(|| {
        uses(context).into_iter().map(|used| used.provider).collect::<HashSet<_>>()
    });
    let overrides = module.files.iter().filter(|file| file.role == Role::Override);
    let replaced: HashSet<_> = overrides
        .flat_map(|file| &file.required_providers)
        .map(|provider| &provider.name.name)
        .collect();
    for (index, file) in module.configuration() {
        for provider in file.required_providers.iter().filter(|provider| provider.lacks_source()) {
            let name = &provider.name.name;
            let applies = file.role == Role::Override || !replaced.contains(name);
            if applies && &**name != "terraform" && used.contains(name) {
                let message = format!("missing `source` for provider `{name}`");
                let help = format!(
                    "write `{{ source = …, version = … }}`; the default source is `hashicorp/{name}`"
                );
                context
                    .report(index, Diagnostic::new(NAME, provider.name.span, message).help(help));
            }
        }
        for definition in &file.definitions {
            if definition.provider().is_some_and(|provider| provider.version.is_some()) {
                let message = "`version` in a `provider` block is deprecated";
                context.report(
                    index,
                    Diagnostic::new(NAME, definition.header, message)
                        .help("move it to `required_providers`"),
                );
            }
        }
    }
}
