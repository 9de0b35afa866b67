//! `untyped-variable`: a Terraform variable without a type.

use crate::diagnostic::{Diagnostic, FileDiagnostic};
use crate::lint::declare_lint;
use crate::terraform::{LocalModules, Module, ModuleContext, ModulePass, SymbolKind};

declare_lint! {
    name: "untyped-variable",
    group: Style,
    summary: "variable without a type",
    languages: [Terraform],
    passes: [ModulePass(check)],
}

fn check(
    module: &Module<'_>,
    _local: LocalModules<'_>,
    _context: &ModuleContext<'_>,
    out: &mut Vec<FileDiagnostic>,
) {
    for variable in module.symbols(SymbolKind::Variable) {
        if !variable.variable().has_type {
            let message = format!("missing type for variable `{}`", variable.first.symbol.name());
            let diagnostic = Diagnostic::new(NAME, variable.first.header, message).help(
                if variable.variable().has_default {
                    "add a `type` that fits the default value"
                } else {
                    "add a `type`, such as `type = string`"
                },
            );
            out.push(FileDiagnostic { file: variable.file, diagnostic });
        }
    }
}
