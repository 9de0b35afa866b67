//! `legacy-provider-requirement`: a provider that is required as before Terraform 0.13.

use super::unpinned_provider::uses;
use crate::diagnostic::{Diagnostic, FileDiagnostic};
use crate::lint::declare_lint;
use crate::terraform::{Details, LocalModules, Module, ModuleContext, ModulePass, Role};
use foldhash::HashSet;
use std::cell::LazyCell;

declare_lint! {
    name: "legacy-provider-requirement",
    group: Style,
    summary: "required provider without `source`, or `version` in a `provider` block",
    languages: [Terraform],
    passes: [ModulePass(check)],
}

fn check(
    module: &Module<'_>,
    _local: LocalModules<'_>,
    context: &ModuleContext<'_>,
    out: &mut Vec<FileDiagnostic>,
) {
    let used =
        LazyCell::new(|| uses(module, context).map(|(_, it)| it.name).collect::<HashSet<_>>());
    let overrides = module.files.iter().filter(|file| file.role == Role::Override);
    let replaced: HashSet<_> =
        overrides.flat_map(|file| &file.requirements).map(|it| &it.name.name).collect();
    for (file, index) in module.files.iter().enumerate().filter(|(_, it)| it.role != Role::Test) {
        for place in module.connections.get(file).into_iter().flat_map(|it| &it.without_source) {
            let name = &place.name;
            let applies = index.role == Role::Override || !replaced.contains(name);
            if applies && &**name != "terraform" && used.contains(name) {
                let message = format!("missing `source` for provider `{name}`");
                let help = format!(
                    "write `{{ source = …, version = … }}`; the default source is `hashicorp/{name}`"
                );
                let diagnostic = Diagnostic::new(NAME, place.span, message).help(help);
                out.push(FileDiagnostic { file, diagnostic });
            }
        }
        for definition in &index.definitions {
            if matches!(definition.details, Details::Provider { has_version: true, .. }) {
                let message = "`version` in a `provider` block is deprecated";
                let diagnostic = Diagnostic::new(NAME, definition.header, message)
                    .help("move it to `required_providers`");
                out.push(FileDiagnostic { file, diagnostic });
            }
        }
    }
}
