//! `untyped-variable`: a Terraform variable without a type.
//!
//! ```hcl
//! variable "zone" {
//!   default = "north" # the fix adds `type = string` above this line
//! }
//! ```

mod attributes;
mod collector;
mod fix;
mod inputs;
mod usage;
mod uses;

use crate::diagnostic::Diagnostic;
use crate::languages::terraform::model::SymbolKind;
use crate::languages::terraform::pass::{ModuleContext, ModulePass};
use crate::lint::declare_lint;

declare_lint! {
    name: "untyped-variable",
    group: Style,
    summary: "variable without a type",
    languages: [Terraform],
    fix: Unsafe,
    traits: [SelfContained],
    passes: [ModulePass(check)],
}

fn check(context: &ModuleContext<'_>) {
    context.fix_with(fix::add_fixes);

    for declaration in context.module.symbols(SymbolKind::Variable) {
        let Some(variable) = declaration.variable() else { continue };
        if variable.has_type {
            continue;
        }

        let message = format!("missing type for variable `{}`", declaration.symbol.name());
        let help = if variable.has_default {
            "add a `type` that matches the default"
        } else {
            "add a `type`"
        };
        let diagnostic =
            Diagnostic::new(NAME, declaration.header, message).quoting_no_secret().help(help);
        context.report(declaration.file, diagnostic);
    }
}
