//! `unknown-argument`: a value for a variable that a Terraform module does not have.

pub(crate) mod messages;

use super::unknown_symbol::terraform::check_interface_name;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::full::UnitDiagnostic;
use crate::id::{FileId, Id};
use crate::lint::declare_lint;
use crate::suggest::Budget;
use crate::terraform::model::{Module, Place, SymbolKind};
use crate::terraform::pass::{ModuleContext, ModulePass};
use crate::terraform::purpose::Purpose;
use crate::types::is_known_to_fit;

declare_lint! {
    name: "unknown-argument",
    group: Correctness,
    summary: "argument of a module, or value in a `*.tfvars` file, without a variable",
    languages: [Terraform, Packer, Terragrunt],
    fix: Unsafe,
    reported_for: Unit,
    passes: [ModulePass(check)],
}

fn check(context: &ModuleContext<'_>) {
    context.fix_with(confirm_suggestions);

    let mut budget = Budget::default();
    check_calls(context, &mut budget);
    check_value_files(context, &mut budget);
}

/// Checks the arguments of `module` blocks against the variables of the called modules.
fn check_calls(context: &ModuleContext<'_>, budget: &mut Budget) {
    for block in context.module.call_blocks() {
        let Some(called) = context.called(block.merged) else { continue };
        let Some(source) = block.merged.source() else { continue };

        for argument in &block.call.arguments {
            let message =
                || format!("module `{}` has no variable `{}`", source.text, argument.name.name);
            if let Some(diagnostic) = check_argument(&called, &argument.name, message, budget) {
                context.report(block.file, diagnostic);
            }
        }
    }
}

/// Checks the values in `*.tfvars` files against the variables of their module.
fn check_value_files(context: &ModuleContext<'_>, budget: &mut Budget) {
    let module = context.module;
    for (index, file) in FileId::enumerate(&module.files) {
        if file.values.is_empty() || module.purpose_of(file) == Purpose::BackendSettings {
            continue;
        }

        let other = context.module_of_values(file);

        // A directory with only variables shares them with modules that can have further ones.
        let is_whole =
            |other: &&Module| other.declarations.iter().any(|found| found.variable().is_none());
        let module = other.as_deref().filter(is_whole).unwrap_or(module);

        // A shared file may set variables that only some of its modules have.
        let users = context.modules_that_load(file);
        for value in &file.values {
            if users.iter().any(|user| may_have_variable(user, &value.name.name)) {
                continue;
            }

            let message = || format!("unknown variable `{}`", value.name.name);
            if let Some(diagnostic) = check_argument(module, &value.name, message, budget) {
                // Terraform only warns about an unknown variable in a `*.tfvars` file.
                context.report(index, diagnostic.warning());
            }
        }
    }
}

fn may_have_variable(module: &Module, name: &str) -> bool {
    module.named(SymbolKind::Variable, &[name]).is_some() || module.may_hide(&[name])
}

/// Returns a diagnostic with this message if `module` has no variable for `argument`.
fn check_argument(
    module: &Module,
    argument: &Place,
    message: impl Fn() -> String,
    budget: &mut Budget,
) -> Option<Diagnostic> {
    let describe = || Diagnostic::new(NAME, argument.span, message());
    check_interface_name(module, SymbolKind::Variable, argument, budget, &describe)
}

/// Confirms each suggestion for an argument whose value fits the suggested variable.
fn confirm_suggestions(context: &ModuleContext<'_>, found: &mut [&mut UnitDiagnostic]) {
    for UnitDiagnostic { file, diagnostic } in found.iter_mut().map(|found| &mut **found) {
        if let Some(fix) = &diagnostic.fix
            && let suggestion = fix.edits[0].text.clone()
            && let Some(call) = context.declaration_at(*file, diagnostic.span)
            && let Some(target) = context
                .interface()
                .called(call)
                .and_then(|called| called.variable_type(&suggestion))
            && let Some(argument) = context
                .sources()
                .items(call)
                .into_iter()
                .find(|item| item.name_span() == diagnostic.span)
            && is_known_to_fit(&context.value_of(argument), target)
            && context.why_not_rewritable(*file).is_none()
        {
            diagnostic.text_mut().confirm_suggestion(&argument.name(), &suggestion);
        }
    }
}
