//! The names in a Terraform file that define or refer to a symbol.

use crate::span::Span;
use crate::symbol::{Occurrence, Role, Symbol};
use crate::terraform::model::{
    self, FileDefinitions, FileReferences, Module, Selector, SymbolKind,
};

/// Returns all names in a file of `module`, except for those of configurations of providers.
///
/// The owner of a symbol of another module is a list of steps that are separated by line breaks: names
/// of calls, and sources.
pub(crate) fn occurrences(
    file: &FileDefinitions,
    references: &FileReferences,
    module: &Module,
) -> Vec<Occurrence> {
    let mut found = Vec::new();
    let mut add = |symbol: Symbol, name: Span, role| found.push(Occurrence { symbol, name, role });
    for definition in &file.definitions {
        add(own(&definition.symbol), definition.name, Role::Definition(definition.span));
        for argument in definition.call().iter().flat_map(|call| &call.arguments) {
            let variable =
                named(SymbolKind::Variable, &argument.name.name, Some(definition.symbol.name()));
            add(variable, argument.name.span, Role::Reference);
        }
    }
    for value in &file.values {
        add(named(SymbolKind::Variable, &value.name.name, None), value.name.span, Role::Reference);
    }
    for reference in &references.references {
        add(own(&reference.symbol), reference.name, Role::Reference);
    }
    for used in &references.call_uses {
        if let Some(Selector::Name(output)) = used.output(module) {
            add(
                named(SymbolKind::Output, &output.name, Some(&used.call.name)),
                output.span,
                Role::Reference,
            );
        }
    }
    for mention in &references.mentions {
        let steps: Vec<&str> =
            mention.source.iter().chain(&mention.calls).map(|step| &**step).collect();
        let owner = (!steps.is_empty()).then(|| steps.join("\n"));
        add(Symbol { owner, ..own(&mention.symbol) }, mention.name, Role::Reference);
    }
    found.retain(|found| found.symbol.kind != SymbolKind::Provider.noun());
    found.sort_by_key(|found| found.name);
    found.dedup_by_key(|found| found.name);
    found
}

fn own(symbol: &model::Symbol) -> Symbol {
    let type_name = symbol.type_name().map(str::to_owned);
    Symbol { type_name, ..named(symbol.kind, symbol.name(), None) }
}

fn named(kind: SymbolKind, name: &str, owner: Option<&str>) -> Symbol {
    Symbol {
        kind: kind.noun(),
        type_name: None,
        name: name.to_owned(),
        owner: owner.map(str::to_owned),
    }
}
