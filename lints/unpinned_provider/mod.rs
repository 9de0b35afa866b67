//! `unpinned-provider`: a Terraform provider in use without a version constraint.

use crate::diagnostic::{Diagnostic, FileDiagnostic};
use crate::lint::{TflintComments, declare_lint};
use crate::span::Span;
use crate::terraform::{
    Definition, Details, LocalModules, Module, ModuleContext, ModulePass, Place, Role, SymbolKind,
};
use foldhash::HashSet;

declare_lint! {
    name: "unpinned-provider",
    group: Style,
    summary: "provider without a version constraint in `required_providers`",
    languages: [Terraform],
    passes: [ModulePass(check)],
}

fn check(
    module: &Module<'_>,
    _local: LocalModules<'_>,
    context: &ModuleContext<'_>,
    out: &mut Vec<FileDiagnostic>,
) {
    if !module.is_complete {
        return;
    }
    let files = || module.files.iter().enumerate().filter(|(_, file)| file.role != Role::Test);
    let definitions =
        || files().flat_map(|(at, file)| file.definitions.iter().map(move |found| (at, found)));
    // The provider `terraform` is built in.
    let mut pinned: HashSet<&str> = HashSet::from_iter(["terraform"]);
    pinned.extend(definitions().filter_map(|(_, found)| match found.details {
        Details::Provider { has_version: true, .. } => provider(found),
        _ => None,
    }));
    let requirements = files().flat_map(|(_, file)| &file.requirements);
    pinned.extend(requirements.filter(|found| found.has_version).map(|found| &*found.name.name));
    let mut report = |file: usize, name: &str, span: Span, help: String| {
        let message = format!("no version constraint for provider `{name}`");
        let diagnostic = Diagnostic::new(NAME, span, message).help(help);
        out.push(FileDiagnostic { file, diagnostic });
    };
    for (file, index) in files() {
        for requirement in &index.requirements {
            let name = &*requirement.name.name;
            if pinned.insert(name) {
                report(file, name, requirement.name.span, "add a `version`".to_owned());
            }
        }
    }
    let is_missing = |name| !pinned.contains(name);
    if !definitions().any(|(_, found)| provider(found).is_some_and(is_missing)) {
        return;
    }
    // `tflint` reports a provider at another use than the first.
    let mut comments = TflintComments::new(context.texts);
    let ignored: HashSet<_> = uses(module, context)
        .filter_map(|(file, it)| comments.suppress(NAME, file, it.span).then_some(it.name))
        .collect();
    for (file, definition) in definitions() {
        if let Some(name) = provider(definition)
            && !ignored.contains(name)
            && pinned.insert(name)
        {
            let help = format!("add `{name}` with a `version` to `required_providers`");
            report(file, name, definition.header, help);
        }
    }
}

/// Returns the places that use or configure a provider, with its name and the index of the file.
pub(super) fn uses(
    module: &Module<'_>,
    context: &ModuleContext<'_>,
) -> impl Iterator<Item = (usize, Place)> {
    let mut found = Vec::new();
    for (file, index) in module.files.iter().enumerate() {
        let mut add = |name: &str, span| found.push((file, Place { name: name.into(), span }));
        for definition in &index.definitions {
            if let Some(name) = provider(definition) {
                add(name, definition.header);
            }
        }
        for it in index.references.iter().filter(|it| it.symbol.kind == SymbolKind::Provider) {
            add(it.symbol.type_name().unwrap_or(it.symbol.name()), it.span);
        }
        let source = (context.texts)(file);
        for (at, prefix) in source.text.match_indices("provider::") {
            if let Some((name, _)) = source.text[at + prefix.len()..].split_once("::") {
                add(name, Span::new(at, at + prefix.len()));
            }
        }
    }
    found.into_iter()
}

/// Returns the name of the provider that a definition uses or configures.
fn provider(definition: &Definition) -> Option<&str> {
    let symbol = &definition.symbol;
    match &definition.details {
        Details::Provider { .. } => Some(symbol.type_name().unwrap_or(symbol.full_name())),
        Details::Resource { provider: Some(provider), .. } => Some(provider),
        Details::Resource { provider: None, .. } => symbol.type_name()?.split('_').next(),
        _ => None,
    }
}
