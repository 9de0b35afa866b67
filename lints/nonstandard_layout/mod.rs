//! `nonstandard-layout`: module that is not split into `main.tf`, `variables.tf` and `outputs.tf`.

use crate::diagnostic::{Diagnostic, FileDiagnostic};
use crate::lint::declare_lint;
use crate::span::Span;
use crate::terraform::{LocalModules, Module, ModuleContext, ModulePass, SymbolKind};

declare_lint! {
    name: "nonstandard-layout",
    group: Pedantic,
    summary: "module that is not split into `main.tf`, `variables.tf` and `outputs.tf`",
    languages: [Terraform],
    passes: [ModulePass(check)],
}

fn check(
    module: &Module<'_>,
    _local: LocalModules<'_>,
    context: &ModuleContext<'_>,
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
                let diagnostic = Diagnostic::new(NAME, Span::at(0), message)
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
            let diagnostic = Diagnostic::new(NAME, found.first.header, message)
                .help(format!("move it to `{stem}.tf`"));
            out.push(FileDiagnostic { file, diagnostic });
        }
    }
}
