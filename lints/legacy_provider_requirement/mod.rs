//! `legacy-provider-requirement`: a provider requirement in the style from before Terraform 0.13.

use super::unpinned_provider::uses::used_providers;
use crate::diagnostic::Diagnostic;
use crate::id::FileId;
use crate::lint::declare_lint;
use crate::span::Span;
use crate::terraform::model::{ModuleFile, Role};
use crate::terraform::pass::{ModuleContext, ModulePass};
use foldhash::HashSet;
use std::cell::LazyCell;

declare_lint! {
    name: "legacy-provider-requirement",
    group: Style,
    summary: "required provider without `source`, or `version` in a `provider` block",
    languages: [Terraform],
    reads_only_names: true,
    passes: [ModulePass(check)],
}

fn check(context: &ModuleContext<'_>) {
    let module = context.module;
    let used = LazyCell::new(|| used_providers(context));

    // An entry in an override file replaces the entry with the same name, so only the override is checked.
    let overridden: HashSet<_> = module
        .files
        .iter()
        .filter(|file| file.role == Role::Override)
        .flat_map(|file| &file.required_providers)
        .map(|provider| &provider.name.name)
        .collect();

    for (index, file) in module.configuration() {
        for provider in file.required_providers.iter().filter(|provider| provider.lacks_source()) {
            let name = &provider.name.name;
            let is_overridden = file.role != Role::Override && overridden.contains(name);
            let is_built_in = &**name == "terraform";

            if !is_overridden && !is_built_in && used.contains(name) {
                context.report(index, missing_source(provider.name.span, name));
            }
        }

        check_provider_blocks(context, index, file);
    }
}

fn missing_source(span: Span, provider: &str) -> Diagnostic {
    let help = format!(
        "write `{{ source = …, version = … }}`; the default source is `hashicorp/{provider}`"
    );
    Diagnostic::new(NAME, span, format!("missing `source` for provider `{provider}`")).help(help)
}

/// Reports the `provider` blocks with a `version` in the file that has this `index`.
fn check_provider_blocks(context: &ModuleContext<'_>, index: FileId, file: &ModuleFile) {
    for definition in &file.definitions {
        if definition.provider().is_some_and(|provider| provider.version.is_some()) {
            let message = "`version` in a `provider` block is deprecated";
            let diagnostic = Diagnostic::new(NAME, definition.header, message)
                .help("move it to `required_providers`");
            context.report(index, diagnostic);
        }
    }
}
