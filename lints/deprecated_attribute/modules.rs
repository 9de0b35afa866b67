//! Uses of the variables and outputs that a Terraform module marks as `deprecated`.

use super::NAME;
use super::messages::deprecated;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::full::UnitDiagnostic;
use crate::id::{FileId, Id};
use crate::terraform::model::{Declaration, Module, Place, Selector, SymbolKind};
use crate::terraform::pass::ModuleContext;

pub(super) fn deprecated_uses(context: &ModuleContext<'_>) -> Vec<UnitDiagnostic> {
    let module = context.module;
    let has_deprecations =
        |module: &Module| module.files.iter().any(|file| !file.deprecations.is_empty());

    let mut found = Vec::new();
    for call in module.symbols(SymbolKind::Module) {
        if let Some(called) = context.called(call).filter(|called| has_deprecations(called)) {
            found.extend(arguments(call, &called, context));
            found.extend(outputs(call, &called, context));
        }
    }

    if has_deprecations(module) {
        for (id, file) in FileId::enumerate(&module.files) {
            let top_level = || context.sources().top_level(id);
            let is_null = |name: &str| {
                top_level().any(|item| item.is(name) && context.value_of(item).is_null())
            };
            for value in file.values.iter().map(|value| &value.name) {
                found.extend(
                    diagnostic(module, SymbolKind::Variable, id, value)
                        .filter(|_| !is_null(&value.name)),
                );
            }
        }
    }
    found
}

/// Returns the arguments of a call that set a deprecated variable. `null` does not set one.
fn arguments(
    call: &Declaration,
    called: &Module,
    context: &ModuleContext<'_>,
) -> Vec<UnitDiagnostic> {
    let mut found = Vec::new();
    for argument in context.sources().items(call) {
        let place = Place { name: argument.name().into(), span: argument.name_span() };
        if !context.value_of(argument).is_null() {
            found.extend(diagnostic(called, SymbolKind::Variable, argument.file, &place));
        }
    }
    found
}

/// Returns the references to the deprecated outputs of a call. An output that is deprecated itself may have them.
fn outputs(
    call: &Declaration,
    called: &Module,
    context: &ModuleContext<'_>,
) -> Vec<UnitDiagnostic> {
    let mut found = Vec::new();
    for (file, used) in context.references().call_uses() {
        if *used.call.name == *call.symbol.name()
            && !used.is_dependency
            && let Some(Selector::Name(output)) = used.output(context.module)
            && context
                .declaration_at(file, output.span)
                .is_none_or(|user| deprecation(context.module, user).is_none())
        {
            found.extend(diagnostic(called, SymbolKind::Output, file, output));
        }
    }
    found
}

fn diagnostic(
    module: &Module,
    kind: SymbolKind,
    file: FileId,
    place: &Place,
) -> Option<UnitDiagnostic> {
    let text = deprecation(module, module.named(kind, &[&place.name])?)?;
    let message = deprecated(kind.noun(), &place.name, text);
    Some(UnitDiagnostic::new(file, Diagnostic { message, ..Diagnostic::new(NAME, place.span, "") }))
}

fn deprecation<'m>(module: &'m Module, declaration: &Declaration) -> Option<&'m str> {
    let mut all = module.files[declaration.file].deprecations.iter();
    all.find(|(header, _)| *header == declaration.header).map(|(_, text)| &**text)
}
