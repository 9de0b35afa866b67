//! `missing-argument`: a call of a Terraform module that does not set a required variable.

pub(crate) mod messages;

use crate::diagnostic::FileDiagnostic;
use crate::lint::declare_lint;
use crate::messages::missing_argument;
use crate::terraform::{LocalModules, Module, ModuleContext, ModulePass, Role, SymbolKind};
use foldhash::HashSet;

declare_lint! {
    name: "missing-argument",
    group: Correctness,
    summary: "call of a module that does not set a required variable",
    languages: [Terraform, Terragrunt],
    reported_for: Unit,
    passes: [ModulePass(check)],
}

fn check(
    module: &Module<'_>,
    local: LocalModules<'_>,
    _context: &ModuleContext<'_>,
    out: &mut Vec<FileDiagnostic>,
) {
    // An override file that cannot be read may set the argument.
    if module.files.iter().any(|file| file.incomplete && file.role == Role::Override) {
        return;
    }
    for call in module.symbols(SymbolKind::Module) {
        // A file that is not there yet can add variables, but only a broken one can hide a default.
        let is_read = |called: &&Module<'_>| {
            called.files.iter().all(|file| !file.incomplete || !file.role.is_configuration())
        };
        let called = call.path().and_then(local).filter(is_read);
        let Some(called) = called else { continue };
        let arguments = call.calls().flat_map(|call| &call.arguments);
        let set: HashSet<&str> = arguments.map(|argument| &*argument.name).collect();
        let variables = called.symbols(SymbolKind::Variable);
        let required = variables.filter(|variable| !variable.variable().has_default);
        let mut missing: Vec<&str> = required
            .map(|variable| variable.first.symbol.name())
            .filter(|name| !set.contains(name))
            .collect();
        if missing.is_empty() {
            continue;
        }
        missing.sort_unstable();
        let diagnostic = missing_argument::missing(call.first.header, "argument", &missing);
        out.push(FileDiagnostic { file: call.file, diagnostic });
    }
}
