//! `unknown-argument`: a value for a variable that a Terraform module does not have.

pub(crate) mod messages;

use crate::diagnostic::{Diagnostic, FileDiagnostic};
use crate::edit::Fix;
use crate::lint::declare_lint;
use crate::messages::unknown_symbol::probable_typo;
use crate::suggest::Budget;
use crate::terraform::{
    Absence, LocalModules, Module, ModuleContext, ModulePass, Place, SymbolKind,
};

declare_lint! {
    name: "unknown-argument",
    group: Correctness,
    summary: "argument of a module, or value in a `*.tfvars` file, without a variable",
    languages: [Terraform, Packer, Terragrunt],
    fix: Unsafe,
    reported_for: Unit,
    passes: [ModulePass(check)],
}

fn check(
    module: &Module<'_>,
    local: LocalModules<'_>,
    _context: &ModuleContext<'_>,
    out: &mut Vec<FileDiagnostic>,
) {
    let mut budget = Budget::default();
    for (file, call, merged) in module.merged_calls() {
        let Some(called) = merged.path().and_then(local) else { continue };
        let arguments = call.arguments.iter();
        let unknown = arguments.filter_map(|argument| {
            let path = merged.path().unwrap_or_default();
            let message = || format!("module `{path}` has no variable `{}`", argument.name);
            unknown(called, argument, message, &mut budget)
        });
        out.extend(unknown.map(|diagnostic| FileDiagnostic { file, diagnostic }));
    }
    for (file, index) in module.files.iter().enumerate() {
        // Terraform only warns about these.
        let unknown = index.values.iter().filter_map(|value| {
            let message = || format!("unknown variable `{}`", value.name);
            Some(unknown(module, value, message, &mut budget)?.mild())
        });
        out.extend(unknown.map(|diagnostic| FileDiagnostic { file, diagnostic }));
    }
}

/// Returns a diagnostic with this message if `module` has no variable for `argument`.
fn unknown(
    module: &Module<'_>,
    argument: &Place,
    message: impl Fn() -> String,
    budget: &mut Budget,
) -> Option<Diagnostic> {
    let name = &argument.name;
    if module.symbol(&format!("var.{name}")).is_some() {
        return None;
    }
    let known = module.symbols(SymbolKind::Variable).map(|known| known.first.symbol.name());
    let diagnostic = Diagnostic::new(NAME, argument.span, message());
    match module.absence(name) {
        Absence::Certain | Absence::Probable => {}
        Absence::Possible if budget.spend() => {
            return Some(probable_typo(
                diagnostic,
                module.misspelled_name(SymbolKind::Variable, name)?,
            ));
        }
        _ => return None,
    }
    Some(match budget.similar_name(name, known) {
        Some(meant) => diagnostic.fix(Fix::rename(argument.span, meant)),
        None => diagnostic.help(format!("define `variable \"{name}\"` in the module")),
    })
}
