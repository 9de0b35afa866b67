//! The names in a Terraform file that define or refer to a symbol.

use crate::languages::interface::symbols::{Occurrence, Role, Symbol};
use crate::languages::terraform::model::{
    self, CallSelector, FileDefinitions, FileReferences, Module, SymbolKind,
};
use crate::sort;
use crate::span::Span;

/// Returns the definitions and references in a file of `module`, sorted by position. Provider
/// configurations are left out.
///
/// If a symbol belongs to another module, its `owner` lists the steps to that module, one per line. A step is a
/// source or the name of a call. For example, the owner of `id` in `module.db.id` is `db`.
pub(crate) fn occurrences(
    file: &FileDefinitions,
    references: &FileReferences,
    module: &Module,
) -> Vec<Occurrence> {
    let mut occurrences = Vec::new();
    let mut add =
        |symbol: Symbol, name: Span, role| occurrences.push(Occurrence { symbol, name, role });

    for definition in &file.definitions {
        add(convert_symbol(&definition.symbol), definition.name, Role::Definition(definition.span));

        // The arguments of a call refer to the variables of the called module.
        let Some(call) = definition.call() else { continue };
        for argument in &call.arguments {
            let owner = definition.symbol.name();
            let variable = new_symbol(SymbolKind::Variable, &argument.name.name, Some(owner));
            add(variable, argument.name.span, Role::Reference);
        }
    }

    // stage = "dev", in a variable file
    for value in &file.values {
        let variable = new_symbol(SymbolKind::Variable, &value.name.name, None);
        add(variable, value.name.span, Role::Reference);
    }

    // var.stage
    for reference in &references.references {
        add(convert_symbol(&reference.symbol), reference.name, Role::Reference);
    }

    // module.db.id
    for call_use in &references.call_uses {
        if let Some(CallSelector::Name(name)) = call_use.output(module) {
            let output = new_symbol(SymbolKind::Output, &name.name, Some(&call_use.call.name));
            add(output, name.span, Role::Reference);
        }
    }

    // Names that are not evaluated as references, such as the keys in the `variables` block of a test
    for mention in &references.mentions {
        let steps: Vec<&str> =
            mention.source.iter().chain(&mention.calls).map(|step| &**step).collect();
        let owner = if steps.is_empty() { None } else { Some(steps.join("\n")) };
        add(Symbol { owner, ..convert_symbol(&mention.symbol) }, mention.name, Role::Reference);
    }

    occurrences.retain(|occurrence| occurrence.symbol.kind != SymbolKind::Provider.noun());
    sort::by_key(&mut occurrences, |occurrence| occurrence.name);
    occurrences.dedup_by_key(|occurrence| occurrence.name);
    occurrences
}

/// Converts a symbol of the module itself to the form that all languages share.
fn convert_symbol(symbol: &model::Symbol) -> Symbol {
    let type_name = symbol.type_name().map(str::to_owned);
    Symbol { type_name, ..new_symbol(symbol.kind, symbol.name(), None) }
}

fn new_symbol(kind: SymbolKind, name: &str, owner: Option<&str>) -> Symbol {
    Symbol {
        kind: kind.noun(),
        type_name: None,
        name: name.to_owned(),
        owner: owner.map(str::to_owned),
    }
}
