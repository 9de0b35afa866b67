//! `nonstandard-layout`: module that is not split into `main.tf`, `variables.tf` and `outputs.tf`.
//!
//! ```hcl
//! # main.tf
//! variable "port" {} # belongs in `variables.tf`
//! ```

use crate::diagnostic::Diagnostic;
use crate::languages::terraform::model::SymbolKind;
use crate::languages::terraform::pass::{ModuleContext, ModulePass};
use crate::lint::declare_lint;
use crate::span::Span;

declare_lint! {
    name: "nonstandard-layout",
    group: Pedantic,
    summary: "module not split into `main.tf`, `variables.tf`, and `outputs.tf`",
    languages: [Terraform],
    traits: [ReadsOnlyNames],
    passes: [ModulePass(check)],
}

/// The kinds of definitions that belong in a file of their own, each with the stem of that file.
const DEDICATED_FILES: [(SymbolKind, &str); 2] =
    [(SymbolKind::Variable, "variables"), (SymbolKind::Output, "outputs")];

fn check(context: &ModuleContext<'_>) {
    check_missing_files(context);
    check_misplaced_definitions(context);
}

/// Reports each missing file at the start of the first file of the module that is not JSON.
fn check_missing_files(context: &ModuleContext<'_>) {
    let module = context.module;
    if !module.is_complete {
        return;
    }

    let native_files = module.configuration_files().filter(|(_, file)| !file.is_json());
    let starts: Vec<_> = native_files.map(|(file_id, _)| (file_id, Span::at(0))).collect();

    let require_file = |stem: &str| {
        if module.configuration_files().all(|(_, file)| &*file.stem != stem) {
            let message = format!("this module has no `{stem}.tf`");
            let diagnostic = Diagnostic::new(NAME, Span::at(0), message)
                .with_subjects([stem])
                .help("create the file; it can be empty");
            context.report_module_fact(starts.iter().copied(), &diagnostic);
        }
    };

    require_file("main");
    for (kind, stem) in DEDICATED_FILES {
        // If the module has such definitions, `check_misplaced_definitions` reports each of them instead.
        if module.symbols(kind).next().is_none() {
            require_file(stem);
        }
    }
}

/// Reports each variable and output that is not in its dedicated file.
fn check_misplaced_definitions(context: &ModuleContext<'_>) {
    let module = context.module;
    for (kind, stem) in DEDICATED_FILES {
        for declaration in module.symbols(kind) {
            let file = declaration.file;
            if &*module.files[file].stem == stem || context.module.files[file].is_json() {
                continue;
            }

            let name = declaration.symbol.name();
            let message = format!("{} `{name}` is not in `{stem}.tf`", kind.noun());
            let diagnostic = Diagnostic::new(NAME, declaration.header, message)
                .help(format!("move it to `{stem}.tf`"));
            context.report(file, diagnostic);
        }
    }
}
