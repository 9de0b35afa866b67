//! Cycles in which a `provider` block of Terraform needs a resource that it manages itself.
//!
//! ```hcl
//! provider "aws" {
//!   assume_role {
//!     role_arn = aws_iam_role.deployer.arn
//!   }
//! }
//!
//! resource "aws_iam_role" "deployer" {} # needs the provider
//! ```

use super::messages;
use crate::id::DeclarationId;
use crate::languages::interface::cycles::find_cycles;
use crate::languages::terraform::constructs::identifiers::reference_names;
use crate::languages::terraform::model::{Declaration, SymbolKind};
use crate::languages::terraform::pass::ModuleContext;

pub(super) fn check(context: &ModuleContext<'_>) {
    let module = context.module;
    if module.may_be_overridden() {
        return;
    }

    let providers = module
        .symbols(SymbolKind::Provider)
        .filter(|block| block.provider().is_some_and(|provider| provider.has_settings))
        .map(DependencyVertex::of);
    // The diagnostic only names the vertices, so the edges carry no data.
    let edges_from = |vertex| successors(vertex, context).map(|successor| (successor, ()));

    for cycle in find_cycles(providers, edges_from) {
        let mut members: Vec<&Declaration> =
            cycle.vertices.iter().map(|vertex| &module.declarations[vertex.id()]).collect();

        // The engine reports the cycles without a provider.
        let Some(start) = members.iter().position(|member| member.provider().is_some()) else {
            continue;
        };
        members.rotate_left(start);

        let provider = members[0];
        let addresses: Vec<String> =
            members.iter().map(|member| member.symbol.address.to_string()).collect();
        context.report(provider.file, messages::cycle(provider.header, &addresses));
    }
}

/// A vertex in the graph of the dependencies in a module.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum DependencyVertex<'a> {
    Declaration(DeclarationId),
    /// `module.network.id`. An output only depends on some resources of the called module, so each output is a vertex
    /// of its own.
    Output {
        call: DeclarationId,
        name: &'a str,
    },
}

impl DependencyVertex<'_> {
    const fn of(declaration: &Declaration) -> Self {
        Self::Declaration(declaration.id)
    }

    /// Returns the declaration that stands for the vertex in a message.
    const fn id(self) -> DeclarationId {
        match self {
            Self::Declaration(id) | Self::Output { call: id, .. } => id,
        }
    }
}

/// Returns the vertices that `vertex` directly depends on.
fn successors<'a>(
    vertex: DependencyVertex<'a>,
    context: &'a ModuleContext<'_>,
) -> impl Iterator<Item = DependencyVertex<'a>> {
    let user = &context.module.declarations[vertex.id()];
    let declarations = match vertex {
        DependencyVertex::Declaration(_) => dependencies(user, context),
        DependencyVertex::Output { name, .. } => providers_of_output(user, name, context),
    };

    // Only a declaration that refers to a call can use its outputs.
    let uses_call = declarations.iter().any(|declaration| declaration.call().is_some());
    let outputs = if uses_call { used_outputs(user, context) } else { Vec::new() };
    declarations.into_iter().map(DependencyVertex::of).chain(outputs)
}

/// Returns the declarations that certainly have to be evaluated before `user`.
fn dependencies<'a>(user: &Declaration, context: &'a ModuleContext<'_>) -> Vec<&'a Declaration> {
    // Another definition may replace the references.
    if !user.overrides.is_empty() || !user.alternatives.is_empty() {
        return Vec::new();
    }

    match user.symbol.kind {
        SymbolKind::Provider => context.references().files[user.file]
            .references
            .iter()
            .filter(|reference| user.span.covers(reference.span))
            .filter_map(|reference| context.module.symbol(&reference.symbol.address))
            .collect(),
        SymbolKind::Local => context.interface().referenced_declarations(user).collect(),
        SymbolKind::Resource | SymbolKind::Data | SymbolKind::Ephemeral => context
            .interface()
            .referenced_declarations(user)
            .chain(provider_of(user, context))
            .collect(),
        // A call is only followed through its outputs.
        SymbolKind::Module | SymbolKind::Variable | SymbolKind::Output => Vec::new(),
    }
}

/// Returns the `provider` block that a resource uses.
fn provider_of<'a>(resource: &Declaration, context: &ModuleContext<'a>) -> Option<&'a Declaration> {
    let Some(selection) = context.argument(resource, "provider") else {
        return context.module.find_by_names(SymbolKind::Provider, &[resource.provider_name()?]);
    };

    // `provider = aws` or `provider = aws.west`
    let tree = selection.document().unquoted_tree(selection.value()?)?;
    let names = match tree.expression().as_variable() {
        Some(name) => vec![name.as_str()],
        None => reference_names(tree.expression())?.to_vec(),
    };
    context.module.find_by_names(SymbolKind::Provider, &names)
}

/// Returns the outputs of calls that `user` refers to.
fn used_outputs<'a>(
    user: &Declaration,
    context: &'a ModuleContext<'_>,
) -> Vec<DependencyVertex<'a>> {
    let mut outputs = Vec::new();
    for reference in context.references().required_outputs(context.module) {
        if reference.file == user.file
            && user.span.covers(reference.output.span)
            && let Some(call) = context.module.find_by_names(SymbolKind::Module, &[reference.call])
        {
            outputs.push(DependencyVertex::Output { call: call.id, name: &reference.output.name });
        }
    }
    outputs
}

/// Returns the `provider` blocks that the resources behind an output certainly inherit from the caller.
fn providers_of_output<'a>(
    call: &Declaration,
    output: &str,
    context: &ModuleContext<'a>,
) -> Vec<&'a Declaration> {
    let module = context.module;
    let Some(child_module) = context.child_module_of(call) else { return Vec::new() };

    // A `provider` block in the called module, or `providers` in the call, can replace what is inherited.
    let may_configure_providers = child_module.symbols(SymbolKind::Provider).next().is_some()
        || child_module.may_hide(&["provider"]);
    if may_configure_providers || context.argument(call, "providers").is_some() {
        return Vec::new();
    }

    let Some(interface) = context.interface().called_interface(call) else { return Vec::new() };
    interface
        .output_dependencies(output)
        .filter_map(|resource| resource.provider_name())
        .filter(|name| child_module.requirements.address(name) == module.requirements.address(name))
        .filter_map(|name| module.find_by_names(SymbolKind::Provider, &[name]))
        .collect()
}
