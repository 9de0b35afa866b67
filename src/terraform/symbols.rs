//! Symbols of a Terraform file for editors.

use super::connections::{Mention, Selector};
use super::file_index::{Details, FileIndex, SymbolKind};
use super::module::Module;
use crate::span::Span;
use crate::symbol::{Occurrence, Role, Symbol};

/// Returns all names in a file that define or refer to a symbol. Configurations of providers are not
/// included.
///
/// The owner of an output or variable of a called module is the name of the call.
pub fn occurrences(index: &FileIndex) -> Vec<Occurrence> {
    let mut found = Vec::new();
    let mut add = |symbol: Symbol, name: Span, role| found.push(Occurrence { symbol, name, role });
    for definition in &index.definitions {
        add(symbol(&definition.symbol), definition.name, Role::Definition(definition.span));
        if let Details::Call(call) = &definition.details {
            let owner = Some(definition.symbol.name().to_owned());
            for argument in &call.arguments {
                let variable = named(SymbolKind::Variable, &argument.name, owner.clone());
                add(variable, argument.span, Role::Reference);
            }
        }
    }
    for reference in &index.references {
        add(symbol(&reference.symbol), reference.name, Role::Reference);
        if let Some(output) = &reference.output {
            let owner = Some(reference.symbol.name().to_owned());
            add(named(SymbolKind::Output, &output.name, owner), output.span, Role::Reference);
        }
    }
    for value in &index.values {
        add(named(SymbolKind::Variable, &value.name, None), value.span, Role::Reference);
    }
    found.retain(|found| found.symbol.kind != SymbolKind::Provider.noun());
    found.sort_by_key(|found| found.name);
    found
}

/// Returns all names in one file of a module, including those in addresses and tests.
///
/// An owner is a list of steps that are separated by line breaks: names of calls, and sources.
pub(crate) fn all_occurrences(module: &Module<'_>, file: usize) -> Vec<Occurrence> {
    let mut found = occurrences(module.files[file]);
    // Only the whole module shows whether a name after a call is an output or the key of an instance.
    found.retain(|found| {
        found.symbol.kind != SymbolKind::Output.noun() || found.symbol.owner.is_none()
    });
    let mut add = |symbol, name| found.push(Occurrence { symbol, name, role: Role::Reference });
    for (at, used, output) in module.call_uses() {
        if at == file
            && let Some(Selector::Name(output)) = output
        {
            add(
                named(SymbolKind::Output, &output.name, Some(used.call.name.to_string())),
                output.span,
            );
        }
    }
    for mention @ Mention { source, calls, .. } in &module.connections[file].mentions {
        let steps: Vec<&str> = source.iter().chain(calls).map(|step| &**step).collect();
        let owner = (!steps.is_empty()).then(|| steps.join("\n"));
        add(Symbol { owner, ..symbol(&mention.symbol) }, mention.name);
    }
    found.sort_by_key(|found| found.name);
    found.dedup_by_key(|found| found.name);
    found
}

fn symbol(symbol: &super::Symbol) -> Symbol {
    let type_name = symbol.type_name().map(str::to_owned);
    Symbol { type_name, ..named(symbol.kind, symbol.name(), None) }
}

fn named(kind: SymbolKind, name: &str, owner: Option<String>) -> Symbol {
    Symbol { kind: kind.noun(), type_name: None, name: name.to_owned(), owner }
}
