//! `nonstandard-layout`: module that is not split into `main.tf`, `variables.tf` and `outputs.tf`.

use crate::diagnostic::Diagnostic;
use crate::lint::declare_lint;
use crate::span::Span;
use crate::terraform::model::SymbolKind;
use crate::terraform::pass::{ModuleContext, ModulePass};

declare_lint! {
    name: "nonstandard-layout",
    group: Pedantic,
    summary: "module that is not split into `main.tf`, `variables.tf` and `outputs.tf`",
    languages: [Terraform],
    passes: [ModulePass(check)],
}

fn check(context: &ModuleContext<'_>) {
    let module = context.module;
    let kinds = [(SymbolKind::Variable, "variables"), (SymbolKind::Output, "outputs")];
    let is_json =
        |file| context.related(file).path.extension().is_some_and(|extension| extension == "json");
    if module.is_complete
        && let Some((first, _)) = module.configuration().find(|(index, _)| !is_json(*index))
    {
        // If there are definitions for a missing file, they are reported instead.
        let empty = kinds.iter().filter(|(kind, _)| module.symbols(*kind).next().is_none());
        for stem in ["main"].into_iter().chain(empty.map(|(_, stem)| *stem)) {
            if module.configuration().all(|(_, file)| &*file.stem != stem) {
                let message = format!("this module has no `{stem}.tf`");
                context.report(
                    first,
                    Diagnostic::new(NAME, Span::at(0), message)
                        .help("create the file; it can be empty"),
                );
            }
        }
    }
    for (kind, stem) in kinds {
        for found in module.symbols(kind) {
            if &*module.files[found.file].stem != stem && !is_json(found.file) {
                let message =
                    format!("{} `{}` is not in `{stem}.tf`", kind.noun(), found.symbol.name());
                context.report(
                    found.file,
                    Diagnostic::new(NAME, found.header, message)
                        .help(format!("move it to `{stem}.tf`")),
                );
            }
        }
    }
}
