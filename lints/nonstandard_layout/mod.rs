//! `nonstandard-layout`: module that is not split into `main.tf`, `variables.tf` and `outputs.tf`.

use crate::diagnostic::{Diagnostic, FileDiagnostic};
use crate::lint::{Check, Context, FixKind, Group, Lint, Scope};
use crate::span::Span;
use crate::terraform::{LocalModules, Module, SymbolKind};

/// The entry in the catalogue.
pub static LINT: Lint = Lint {
    name: "nonstandard-layout",
    group: Group::Pedantic,
    codes: &[],
    scope: Scope::Module,
    summary: "module that is not split into `main.tf`, `variables.tf` and `outputs.tf`",
    page: include_str!("page.md"),
    fix: FixKind::None,
    fixed_level: false,
    options: &[],
    checks: &[Check::Module(check)],
};

fn check(
    module: &Module<'_>,
    _local: LocalModules<'_>,
    context: &Context<'_>,
    out: &mut Vec<FileDiagnostic>,
) {
    let kinds = [(SymbolKind::Variable, "variables"), (SymbolKind::Output, "outputs")];
    let is_json = |file| (context.texts)(file).path.extension().is_some_and(|it| it == "json");
    let files = || module.files.iter().enumerate().filter(|(_, it)| it.role.is_configuration());
    if module.is_complete
        && let Some((file, _)) = files().find(|(at, _)| !is_json(*at))
    {
        // If there are definitions for a missing file, they are reported instead.
        let empty = kinds.iter().filter(|(kind, _)| module.symbols(*kind).next().is_none());
        for stem in ["main"].into_iter().chain(empty.map(|(_, stem)| *stem)) {
            if files().all(|(_, it)| &*it.stem != stem) {
                let message = format!("this module has no `{stem}.tf`");
                let diagnostic = Diagnostic::new(LINT.name, Span::at(0), message)
                    .help("create the file; it can be empty");
                out.push(FileDiagnostic { file, diagnostic });
            }
        }
    }
    for (kind, stem) in kinds {
        for found in module.symbols(kind) {
            let file = found.file;
            if &*module.files[file].stem == stem || is_json(file) {
                continue;
            }
            let message =
                format!("{} `{}` is not in `{stem}.tf`", kind.noun(), found.first.symbol.name());
            let diagnostic = Diagnostic::new(LINT.name, found.first.header, message)
                .help(format!("move it to `{stem}.tf`"));
            out.push(FileDiagnostic { file, diagnostic });
        }
    }
}
