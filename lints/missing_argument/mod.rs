//! `missing-argument`: a call of a Terraform module that does not set a required variable.
//!
//! ```hcl
//! module "network" {
//!   source = "./network" # has `variable "region" {}`, which has no default
//! }
//! ```
//!
//! Besides its pass, these modules report it, with the texts in `messages.rs`:
//!
//! - `src/languages/terraform/checks/environments.rs`
//! - `src/languages/terraform/checks/test_runs/variables.rs`
//! - `src/languages/terragrunt/checks/inputs/unset_variables.rs`
//! - `src/languages/terragrunt/checks/stack_values.rs`

pub(crate) mod messages;

use crate::languages::terraform::model::{Declaration, Module, SymbolKind};
use crate::languages::terraform::pass::{ModuleContext, ModulePass};
use crate::lint::declare_lint;
use crate::source::file_types::Role;
use foldhash::HashSet;

declare_lint! {
    name: "missing-argument",
    group: Correctness,
    summary: "module call missing a required argument",
    languages: [Terraform, Terragrunt],
    reported_for: Unit,
    traits: [ChecksModuleInterface],
    passes: [ModulePass(check)],
}

fn check(context: &ModuleContext<'_>) {
    let module = context.module;
    // An override file that cannot be read may set the argument.
    if module.files.iter().any(|file| file.is_broken() && file.role == Role::Override) {
        return;
    }

    for call in module.symbols(SymbolKind::Module) {
        let Some(child_module) = context.child_module_of(call) else { continue };
        // A file of the called module that cannot be read may give a variable a default. Files that are only
        // generated later do not prevent the check, although they can add variables.
        if child_module.configuration_files().any(|(_, file)| file.is_broken()) {
            continue;
        }

        let missing = unset_variables(call, &child_module);
        if !missing.is_empty() {
            context.report(call.file, messages::missing(call.header, "argument", &missing));
        }
    }
}

/// Returns the sorted names of the variables of `child_module` that have no default and that `call` does not set.
pub(super) fn unset_variables<'m>(call: &Declaration, child_module: &'m Module) -> Vec<&'m str> {
    let Some(call) = call.call().filter(|call| !call.is_broken) else { return Vec::new() };
    let set_names: HashSet<&str> =
        call.arguments.iter().map(|argument| &*argument.name.name).collect();

    let mut unset_names = Vec::new();
    for declaration in child_module.symbols(SymbolKind::Variable) {
        let name = declaration.symbol.name();
        let is_required = declaration.variable().is_some_and(|variable| !variable.has_default);
        if is_required && !set_names.contains(name) {
            unset_names.push(name);
        }
    }

    unset_names.sort_unstable();
    unset_names
}
