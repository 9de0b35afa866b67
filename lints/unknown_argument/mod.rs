//! `unknown-argument`: a value for a variable that a Terraform module does not have.

use crate::diagnostic::{Diagnostic, FileDiagnostic};
use crate::edit::Fix;
use crate::lint::{Check, Context, FixKind, Group, Lint, Scope};
use crate::messages::unknown_symbol::probable_typo;
use crate::suggest::Budget;
use crate::terraform::{Absence, LocalModules, Module, Place, SymbolKind};

/// The entry in the catalogue.
pub static LINT: Lint = Lint {
    name: crate::messages::unknown_argument::NAME,
    group: Group::Correctness,
    codes: &[],
    scope: Scope::Module,
    summary: "argument of a module, or value in a `*.tfvars` file, without a variable",
    page: include_str!("page.md"),
    fix: FixKind::Unsafe,
    fixed_level: false,
    options: &[],
    checks: &[Check::Module(check)],
};

fn check(
    module: &Module<'_>,
    local: LocalModules<'_>,
    _context: &Context<'_>,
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
    let diagnostic = Diagnostic::new(LINT.name, argument.span, message());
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
