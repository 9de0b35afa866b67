//! Cycles in which a `provider` block of Terraform needs a resource that it manages itself.

use super::messages;
use crate::analysis::cycles::find_cycles;
use crate::id::DeclarationId;
use crate::terraform::identifiers::reference_names;
use crate::terraform::model::{Declaration, SymbolKind};
use crate::terraform::pass::ModuleContext;

pub(super) fn check(context: &ModuleContext<'_>) {
    // A file that is missing could override any reference.
    let module = context.module;
    if !module.is_complete {
        return;
    }

    let configures =
        |block: &&Declaration| block.provider().is_some_and(|provider| provider.has_settings);
    let providers =
        module.symbols(SymbolKind::Provider).filter(configures).map(|provider| provider.id);
    let edges_from = |id: DeclarationId| {
        let needed = dependencies(&module.declarations[id], context);
        needed.into_iter().map(|declaration| (declaration.id, ()))
    };

    for cycle in find_cycles(providers, edges_from) {
        let mut members: Vec<&Declaration> =
            cycle.vertices.iter().map(|id| &module.declarations[*id]).collect();
        // The engine reports the cycles without a provider.
        let Some(start) = members.iter().position(|member| member.provider().is_some()) else {
            continue;
        };
        members.rotate_left(start);

        let addresses: Vec<String> =
            members.iter().map(|member| member.symbol.address.to_string()).collect();
        context.report(members[0].file, messages::cycle(members[0].header, &addresses));
    }
}

/// Returns the declarations that certainly have to be evaluated before `user`.
fn dependencies<'a>(user: &Declaration, context: &'a ModuleContext<'_>) -> Vec<&'a Declaration> {
    if !user.overrides.is_empty() || !user.alternatives.is_empty() {
        return Vec::new();
    }

    match user.symbol.kind {
        SymbolKind::Provider => {
            let references = context.references().files[user.file].references.iter();
            let in_block = references.filter(|reference| user.span.covers(reference.span));
            in_block
                .filter_map(|reference| context.module.symbol(&reference.symbol.address))
                .collect()
        }
        SymbolKind::Local => context.interface().referenced_by(user).collect(),
        SymbolKind::Resource | SymbolKind::Data | SymbolKind::Ephemeral => {
            context.interface().referenced_by(user).chain(provider_of(user, context)).collect()
        }
        // An output of a call only depends on some of its arguments and resources.
        SymbolKind::Module | SymbolKind::Variable | SymbolKind::Output => Vec::new(),
    }
}

/// Returns the `provider` block that a resource uses.
fn provider_of<'a>(resource: &Declaration, context: &ModuleContext<'a>) -> Option<&'a Declaration> {
    let Some(selection) = context.argument(resource, "provider") else {
        return context.module.named(SymbolKind::Provider, &[resource.provider_name()?]);
    };

    let tree = selection.document().unquoted_tree(selection.value()?)?;
    let names = match tree.expression().as_variable() {
        Some(name) => vec![name.as_str()],
        None => reference_names(tree.expression())?.to_vec(),
    };
    context.module.named(SymbolKind::Provider, &names)
}
