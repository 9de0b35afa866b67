//! `nonstandard-layout`: variable or output outside of `variables.tf` or `outputs.tf`.

use crate::diagnostic::{Diagnostic, FileDiagnostic};
use crate::lint::{Check, Context, FixKind, Group, Lint, Scope};
use crate::terraform::{LocalModules, Module, SymbolKind};

/// The entry in the catalogue.
pub static LINT: Lint = Lint {
    name: "nonstandard-layout",
    group: Group::Pedantic,
    codes: &[],
    scope: Scope::Module,
    summary: "variable or output outside of `variables.tf` or `outputs.tf`",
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
    for (kind, stem) in [(SymbolKind::Variable, "variables"), (SymbolKind::Output, "outputs")] {
        for found in module.symbols(kind) {
            let file = found.file;
            let path = &(context.texts)(file).path;
            if path.file_stem().is_some_and(|it| it == stem)
                || path.extension().is_some_and(|it| it == "json")
            {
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
