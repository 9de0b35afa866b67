//! `unpinned-provider`: a Terraform provider in use without a version constraint.

use crate::diagnostic::{Diagnostic, FileDiagnostic};
use crate::lint::{Check, Context, FixKind, Group, Lint, Scope};
use crate::span::Span;
use crate::terraform::{Definition, Details, LocalModules, Module, Role};
use foldhash::HashSet;

/// The entry in the catalogue.
pub static LINT: Lint = Lint {
    name: "unpinned-provider",
    group: Group::Style,
    codes: &[],
    scope: Scope::Module,
    summary: "provider without a version constraint in `required_providers`",
    page: include_str!("page.md"),
    fix: FixKind::None,
    fixed_level: false,
    options: &[],
    checks: &[Check::Module(check)],
};

fn check(
    module: &Module<'_>,
    _local: LocalModules<'_>,
    _context: &Context<'_>,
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
        let diagnostic = Diagnostic::new(LINT.name, span, message).help(help);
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
    for (file, definition) in definitions() {
        if let Some(name) = provider(definition)
            && pinned.insert(name)
        {
            let help = format!("add `{name}` with a `version` to `required_providers`");
            report(file, name, definition.header, help);
        }
    }
}

/// Returns the name of the provider that a definition uses or configures.
pub(super) fn provider(definition: &Definition) -> Option<&str> {
    let symbol = &definition.symbol;
    match &definition.details {
        Details::Provider { .. } => Some(symbol.type_name().unwrap_or(symbol.full_name())),
        Details::Resource { provider: Some(provider), .. } => Some(provider),
        Details::Resource { provider: None, .. } => symbol.type_name()?.split('_').next(),
        _ => None,
    }
}
