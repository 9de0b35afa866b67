//! The names in a Terraform file that define or refer to a symbol.

use super::module_symbol::ModuleSymbol;
use crate::languages::interface::symbols::{Occurrence, Role};
use crate::languages::terraform::model::{
    CallSelector, FileDefinitions, FileReferences, Module, SymbolKind,
};
use crate::span::Span;

/// Returns the definitions and references in a file of `module`, sorted by position. Provider
/// configurations are left out.
pub(crate) fn occurrences(
    file: &FileDefinitions,
    references: &FileReferences,
    module: &Module,
) -> Vec<Occurrence> {
    let mut occurrences = Vec::new();
    let mut add = |symbol: ModuleSymbol<'_>, name: Span, role| {
        if symbol.kind != SymbolKind::Provider {
            occurrences.push(Occurrence { symbol: symbol.to_symbol(), name, role });
        }
    };

    for definition in &file.definitions {
        let symbol = ModuleSymbol::in_own_module(&definition.symbol);
        add(symbol, definition.name, Role::Definition(definition.span));

        // The arguments of a call refer to the variables of the child module.
        let Some(call) = definition.call() else { continue };
        for argument in &call.arguments {
            let call_path = vec![definition.symbol.name()];
            let variable = ModuleSymbol::new(SymbolKind::Variable, &argument.name.name, call_path);
            add(variable, argument.name.span, Role::Reference);
        }
    }

    // stage = "dev", in a variable file
    for value in &file.values {
        let variable = ModuleSymbol::new(SymbolKind::Variable, &value.name.name, Vec::new());
        add(variable, value.name.span, Role::Reference);
    }

    // var.stage
    for reference in &references.references {
        add(ModuleSymbol::in_own_module(&reference.symbol), reference.name, Role::Reference);
    }

    // module.db.id
    for call_use in &references.call_uses {
        if let Some(CallSelector::Name(name)) = call_use.output(module) {
            let output =
                ModuleSymbol::new(SymbolKind::Output, &name.name, vec![&*call_use.call.name]);
            add(output, name.span, Role::Reference);
        }
    }

    // Names that are not evaluated as references, such as the keys in the `variables` block of a test
    for mention in &references.mentions {
        let call_path = mention.source.iter().chain(&mention.calls).map(|step| &**step).collect();
        let symbol = ModuleSymbol { call_path, ..ModuleSymbol::in_own_module(&mention.symbol) };
        add(symbol, mention.name, Role::Reference);
    }

    occurrences.sort_by_key(|occurrence| occurrence.name);
    occurrences.dedup_by_key(|occurrence| occurrence.name);
    occurrences
}
