//! Uses of the variables and outputs that a Terraform module marks as `deprecated`.
//!
//! ```hcl
//! variable "timeout" {
//!   deprecated = "Use idle_timeout."
//! }
//! ```

use super::NAME;
use super::messages::deprecated;
use crate::diagnostic::{Diagnostic, UnitDiagnostic};
use crate::id::{FileId, Id};
use crate::languages::terraform::model::{CallSelector, Declaration, Module, Place, SymbolKind};
use crate::languages::terraform::pass::ModuleContext;

/// Returns the diagnostics for the module calls and the variable files of a module.
pub(super) fn deprecated_uses(context: &ModuleContext<'_>) -> Vec<UnitDiagnostic> {
    let mut diagnostics = Vec::new();

    for call in context.module.symbols(SymbolKind::Module) {
        if let Some(child_module) = context.child_module_of(call)
            && has_deprecations(&child_module)
        {
            check_arguments(call, &child_module, context, &mut diagnostics);
            check_output_references(call, &child_module, context, &mut diagnostics);
        }
    }

    if has_deprecations(context.module) {
        check_variable_files(context, &mut diagnostics);
    }
    diagnostics
}

/// Reports the arguments of a call that set a deprecated variable. `null` does not set a variable.
fn check_arguments(
    call: &Declaration,
    child_module: &Module,
    context: &ModuleContext<'_>,
    out: &mut Vec<UnitDiagnostic>,
) {
    for argument in context.sources().items(call) {
        if context.value_of(argument).is_null() {
            continue;
        }
        let name = Place { name: argument.name().into(), span: argument.name_span() };
        if let Some(diagnostic) = check_name(&name, SymbolKind::Variable, child_module) {
            out.push(UnitDiagnostic::new(argument.file, diagnostic));
        }
    }
}

/// Reports references such as `module.queue.url` to the deprecated outputs of a call.
fn check_output_references(
    call: &Declaration,
    child_module: &Module,
    context: &ModuleContext<'_>,
    out: &mut Vec<UnitDiagnostic>,
) {
    for (file, reference) in context.references().call_uses() {
        if *reference.call.name != *call.symbol.name() || reference.is_dependency {
            continue;
        }
        let Some(CallSelector::Name(output)) = reference.output(context.module) else { continue };

        // An output that is deprecated itself may pass on a deprecated output.
        if let Some(user) = context.declaration_at(file, output.span)
            && deprecation_text(user, context.module).is_some()
        {
            continue;
        }

        if let Some(diagnostic) = check_name(output, SymbolKind::Output, child_module) {
            out.push(UnitDiagnostic::new(file, diagnostic));
        }
    }
}

/// Reports the attributes in `*.tfvars` files that set a deprecated variable of the module itself.
fn check_variable_files(context: &ModuleContext<'_>, out: &mut Vec<UnitDiagnostic>) {
    for (file, contents) in FileId::enumerate(&context.module.files) {
        for name in contents.values.iter().map(|value| &value.name) {
            let Some(diagnostic) = check_name(name, SymbolKind::Variable, context.module) else {
                continue;
            };

            let mut items = context.sources().top_level(file);
            let is_null = items.any(|item| item.is(&name.name) && context.value_of(item).is_null());
            if !is_null {
                out.push(UnitDiagnostic::new(file, diagnostic));
            }
        }
    }
}

/// Returns a diagnostic if `module` deprecates its variable or output with this name.
fn check_name(name: &Place, kind: SymbolKind, module: &Module) -> Option<Diagnostic> {
    let declaration = module.find_by_names(kind, &[&name.name])?;
    let text = deprecation_text(declaration, module)?;

    // The message is set afterwards, since `Diagnostic::new` would escape its line breaks.
    let message = deprecated(kind.noun(), &name.name, text);
    Some(Diagnostic { message, ..Diagnostic::new(NAME, name.span, "") })
}

/// Returns the value of `deprecated` in a `variable` or `output` block.
fn deprecation_text<'m>(declaration: &Declaration, module: &'m Module) -> Option<&'m str> {
    let deprecations = &module.files[declaration.file].deprecations;
    let note = deprecations.iter().find(|note| note.header == declaration.header)?;
    Some(&note.message)
}

fn has_deprecations(module: &Module) -> bool {
    module.files.iter().any(|file| !file.deprecations.is_empty())
}
