//! `legacy-provider-requirement`: a provider requirement in the style from before Terraform 0.13.
//!
//! ```hcl
//! terraform {
//!   required_providers {
//!     random = "~> 3.6" # has no `source`
//!   }
//! }
//!
//! provider "aws" {
//!   version = "~> 5.0" # belongs in `required_providers`
//! }
//! ```

mod fix;

use super::unpinned_provider::other_source_in_caller;
use super::unpinned_provider::uses::used_providers;
use crate::diagnostic::Diagnostic;
use crate::id::FileId;
use crate::languages::terraform::model::ModuleFile;
use crate::languages::terraform::pass::{ModuleContext, ModulePass};
use crate::lint::declare_lint;
use crate::providers::{address, is_built_in};
use crate::source::file_types::Role;
use crate::span::Span;
use foldhash::HashSet;
use std::cell::LazyCell;

declare_lint! {
    name: "legacy-provider-requirement",
    group: Style,
    summary: "provider missing its `source`, or `version` set in a `provider` block",
    languages: [Terraform],
    fix: Either,
    traits: [ReadsOnlyNames],
    passes: [ModulePass(check)],
}

fn check(context: &ModuleContext<'_>) {
    context.fix_with(fix::add_sources);

    let module = context.module;
    let used_names = LazyCell::new(|| used_providers(context));

    // An entry in an override file replaces the entry with the same name, so only the override is checked.
    let overridden_names: HashSet<_> = module
        .files
        .iter()
        .filter(|file| file.role == Role::Override)
        .flat_map(|file| &file.required_providers)
        .map(|provider| &provider.name.name)
        .collect();

    for (file_id, file) in module.configuration_files() {
        for provider in file.required_providers.iter().filter(|provider| provider.lacks_source()) {
            let name = &provider.name.name;
            if file.role != Role::Override && overridden_names.contains(name) {
                continue;
            }
            // This provider is a part of Terraform.
            if &**name == "terraform" {
                continue;
            }

            if is_built_in(&address(name)) || used_names.contains(name) {
                context.report(file_id, missing_source(context, provider.name.span, name));
            }
        }

        check_provider_blocks(context, file_id, file);
    }
}

fn missing_source(context: &ModuleContext<'_>, span: Span, provider: &str) -> Diagnostic {
    let default = format!("the default source is `hashicorp/{provider}`");
    let help = match other_source_in_caller(context, provider) {
        Some(source) => format!("add `source = \"{source}\"`, as in the calling module; {default}"),
        None => format!("write `{{ source = …, version = … }}`; {default}"),
    };
    Diagnostic::new(NAME, span, format!("missing `source` for provider `{provider}`")).help(help)
}

/// Reports the `provider` blocks with a `version` in one file.
fn check_provider_blocks(context: &ModuleContext<'_>, file_id: FileId, file: &ModuleFile) {
    for definition in &file.definitions {
        if definition.provider().is_some_and(|provider| provider.version.is_some()) {
            let message = "`version` in a `provider` block is deprecated";
            let diagnostic = Diagnostic::new(NAME, definition.header, message)
                .help("move it to `required_providers`");
            context.report(file_id, diagnostic);
        }
    }
}
