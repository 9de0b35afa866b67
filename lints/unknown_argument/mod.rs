//! `unknown-argument`: a value for a variable that a Terraform module does not have.
//!
//! ```hcl
//! module "network" {
//!   source = "./network"
//!   regoin = "north" # the variable is `region`
//! }
//! ```
//!
//! Besides its pass, these modules report it, with the texts in `messages.rs`:
//!
//! - `src/languages/packer/variable_files.rs`
//! - `src/languages/terraform/checks/test_runs/variables.rs`
//! - `src/languages/terraform/example_calls/mod.rs`
//! - `src/languages/terragrunt/checks/`

pub(crate) mod messages;

use super::unknown_symbol::interface::check_interface_name;
use crate::diagnostic::{Assumptions, Diagnostic, UnitDiagnostic};
use crate::id::{FileId, Id};
use crate::languages::terraform::model::{Module, Place, SymbolKind};
use crate::languages::terraform::pass::{ModuleContext, ModulePass};
use crate::languages::terraform::purpose::VariableFilePurpose;
use crate::lint::declare_lint;
use crate::semantic::types::{convert, infer_constant, is_known_to_fit};
use crate::source::file_types::Role;
use crate::suggest::SuggestionBudget;
use foldhash::HashSet;

declare_lint! {
    name: "unknown-argument",
    group: Correctness,
    summary: "module argument or `*.tfvars` value with no matching variable",
    languages: [Terraform, Packer, Terragrunt],
    fix: Unsafe,
    reported_for: Unit,
    traits: [ChecksModuleInterface],
    passes: [ModulePass(check)],
}

fn check(context: &ModuleContext<'_>) {
    context.fix_with(review_suggestions);

    let mut budget = SuggestionBudget::default();
    check_calls(context, &mut budget);
    check_variable_files(context, &mut budget);
}

/// Checks the arguments of `module` blocks against the variables of the called modules.
fn check_calls(context: &ModuleContext<'_>, budget: &mut SuggestionBudget) {
    for block in context.module.call_blocks() {
        let Some(child_module) = context.child_module_of(block.merged) else { continue };
        let Some(source) = block.merged.source() else { continue };

        for argument in &block.call.arguments {
            let message =
                || format!("module `{}` has no variable `{}`", source.text, argument.name.name);
            if let Some(diagnostic) = check_argument(&child_module, &argument.name, message, budget)
            {
                context.report(block.file, diagnostic);
            }
        }
    }
}

/// Checks the values in `*.tfvars` files against the variables of their module.
fn check_variable_files(context: &ModuleContext<'_>, budget: &mut SuggestionBudget) {
    let module = context.module;
    for (file_id, file) in FileId::enumerate(&module.files) {
        if file.values.is_empty() {
            continue;
        }

        // The settings for `-backend-config` are not variables.
        if VariableFilePurpose::of_file(file, module) == VariableFilePurpose::BackendSettings {
            continue;
        }

        // A directory with only variables shares them with modules that can have further variables.
        let other_module = context.module_of_values(file);
        let receiver = match other_module.as_deref() {
            Some(other_module) if !has_only_variables(other_module) => other_module,
            None if module.has_only_settings() => continue,
            _ => module,
        };

        // A shared file may set variables that only some of its modules have.
        let loading_modules = context.modules_that_load(file);
        let query_variables = variables_of_queries(receiver);
        for value in &file.values {
            let name = &value.name.name;
            if query_variables.contains(&**name)
                || loading_modules.iter().any(|loading| may_have_variable(loading, name))
            {
                continue;
            }

            let message = || format!("unknown variable `{name}`");
            let Some(mut diagnostic) = check_argument(receiver, &value.name, message, budget)
            else {
                continue;
            };
            if diagnostic.label.is_empty() {
                diagnostic = diagnostic.label(messages::UNDECLARED);
            }

            // Terraform only warns about an unknown variable in a `*.tfvars` file. Without a similar name, the value
            // is usually left over, or meant for another module.
            let is_typo = diagnostic.assumptions.intersects(Assumptions::TYPO);
            let warning = diagnostic.likely_mistake();
            context.report(file_id, warning.advice_if(!is_typo));
        }
    }
}

/// Returns the variables that the query files of a module declare. `terraform query` loads the same variable files.
fn variables_of_queries(module: &Module) -> HashSet<&str> {
    let queries = module.files.iter().filter(|file| file.role == Role::Test && file.is_query());
    let variables = queries
        .flat_map(|file| &file.definitions)
        .filter(|definition| definition.variable().is_some());
    variables.map(|variable| variable.symbol.name()).collect()
}

fn has_only_variables(module: &Module) -> bool {
    module.declarations.iter().all(|declaration| declaration.variable().is_some())
}

fn may_have_variable(module: &Module, name: &str) -> bool {
    module.find_by_names(SymbolKind::Variable, &[name]).is_some() || module.may_hide(&[name])
}

/// Returns a diagnostic with this message if `module` has no variable for `argument`.
fn check_argument(
    module: &Module,
    argument: &Place,
    message: impl Fn() -> String,
    budget: &mut SuggestionBudget,
) -> Option<Diagnostic> {
    let describe = || Diagnostic::new(NAME, argument.span, message());
    check_interface_name(module, SymbolKind::Variable, argument, budget, &describe)
}

/// Compares the value of each unknown argument with the variable that its fix suggests.
///
/// If it fits, that settles whether `subnet_id = ["a", "b"]` is a typo of `subnet_ids`. If it does not, the fix would
/// only cause another error, so it becomes a help.
fn review_suggestions(context: &ModuleContext<'_>, diagnostics: &mut [&mut UnitDiagnostic]) {
    for unit_diagnostic in diagnostics {
        let UnitDiagnostic { file, diagnostic } = &mut **unit_diagnostic;
        let Some(suggestion) = diagnostic.suggestion().map(str::to_owned) else { continue };

        // Outside of a call, the value is in a variable file.
        let call = context.declaration_at(*file, diagnostic.span);
        let (receiver, arguments) = match call {
            Some(call) => {
                (context.interface().called_interface(call), context.sources().items(call))
            }
            None => (Some(context.interface()), context.sources().top_level(*file).collect()),
        };
        let Some(suggested_type) = receiver.and_then(|module| module.variable_type(&suggestion))
        else {
            continue;
        };
        let Some(&argument) = arguments.iter().find(|item| item.name_span() == diagnostic.span)
        else {
            continue;
        };

        let value = if call.is_some() {
            context.value_of(argument)
        } else {
            infer_constant(argument).value
        };
        if convert(&value, suggested_type).is_err() {
            diagnostic.replace_fix_with_help();
        } else if call.is_some()
            && is_known_to_fit(&value, suggested_type)
            && context.why_not_rewritable(*file).is_none()
        {
            diagnostic.confirm_suggestion(&argument.name(), &suggestion);
        }
    }
}
