//! Cycles in which a `provider` block of Terraform needs a resource that it manages itself.

use super::messages;
use crate::analysis::cycles::find_cycles;
use crate::id::DeclarationId;
use crate::terraform::identifiers::reference_names;
use crate::terraform::model::{Declaration, SymbolKind};
use crate::terraform::pass::ModuleContext;

/// A declaration, or one output of a call.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
struct Vertex<'a> {
    id: DeclarationId,
    output: Option<&'a str>,
}

impl Vertex<'_> {
    const fn of(declaration: &Declaration) -> Self {
        Self { id: declaration.id, output: None }
    }
}

pub(super) fn check(context: &ModuleContext<'_>) {
    let module = context.module;
    if module.may_be_overridden() {
        return;
    }

    let configures =
        |block: &&Declaration| block.provider().is_some_and(|provider| provider.has_settings);
    let providers = module.symbols(SymbolKind::Provider).filter(configures).map(Vertex::of);
    let edges_from = |Vertex { id, output }| {
        let user = &module.declarations[id];
        let needed = match output {
            Some(output) => providers_of_output(user, output, context).unwrap_or_default(),
            None => dependencies(user, context),
        };

        // An output of a call only depends on some of its resources, so each is a vertex of its own.
        let uses_call = needed.iter().any(|found| found.call().is_some());
        let outputs = if uses_call { used_outputs(user, context) } else { Vec::new() };
        needed.into_iter().map(Vertex::of).chain(outputs).map(|vertex| (vertex, ()))
    };

    for cycle in find_cycles(providers, edges_from) {
        let mut members: Vec<&Declaration> =
            cycle.vertices.iter().map(|vertex| &module.declarations[vertex.id]).collect();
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

/// Returns the outputs of calls that `user` refers to.
fn used_outputs<'a>(user: &Declaration, context: &'a ModuleContext<'_>) -> Vec<Vertex<'a>> {
    let mut outputs = Vec::new();
    for used in context.references().required_outputs(context.module) {
        if used.file == user.file
            && user.span.covers(used.output.span)
            && let Some(call) = context.module.named(SymbolKind::Module, &[used.call])
        {
            outputs.push(Vertex { id: call.id, output: Some(&used.output.name) });
        }
    }
    outputs
}

/// Returns the `provider` blocks that the resources behind an output inherit from the caller.
fn providers_of_output<'a>(
    call: &Declaration,
    output: &str,
    context: &ModuleContext<'a>,
) -> Option<Vec<&'a Declaration>> {
    let (module, called) = (context.module, context.called(call)?);
    let has_own =
        called.symbols(SymbolKind::Provider).next().is_some() || called.may_hide(&["provider"]);
    if has_own || context.argument(call, "providers").is_some() {
        return None;
    }

    let needed = context.interface().called(call)?.needed_by_output(output);
    let names = needed.filter_map(|resource| resource.provider_name());
    let inherited =
        names.filter(|name| called.requirements.address(name) == module.requirements.address(name));
    Some(inherited.filter_map(|name| module.named(SymbolKind::Provider, &[name])).collect())
}
