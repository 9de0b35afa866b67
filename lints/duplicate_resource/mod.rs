//! `duplicate-resource`: two resources that manage the same object in the cloud.
//!
//! The identity of a resource is the values that tell its object from others, such as the `name` of a log
//! group. Two resources with the same identity manage the same object.

mod calls;
mod identity;

use crate::diagnostic::Diagnostic;
use crate::lint::declare_lint;
use crate::syntax::document::Node;
use crate::terraform::model::{Declaration, SymbolKind};
use crate::terraform::pass::{ArgumentKey, EqualPair, Instance, ModuleContext, ModulePass};
use crate::text::listed;
use identity::Identity;
use indexmap::IndexMap;

declare_lint! {
    name: "duplicate-resource",
    group: Suspicious,
    summary: "two resources for the same object",
    languages: [Terraform],
    passes: [ModulePass(check), ModulePass(calls::check)],
}

fn check(context: &ModuleContext<'_>) {
    let mut by_type: IndexMap<&str, Vec<&Declaration>> = IndexMap::new();
    for resource in context.module.symbols(SymbolKind::Resource) {
        if context.module.is_reliable(resource) {
            let type_name = resource.symbol.type_name().unwrap_or_default();
            by_type.entry(type_name).or_default().push(resource);
        }
    }

    for resources in by_type.values().filter(|resources| may_be_several(resources)) {
        let Some(identity) = Identity::of(resources[0], context.typing()) else { continue };

        for pair in context.equal_pairs(resources, |instance| keys_of(instance, &identity, context))
        {
            report(&pair, &identity, context);
        }
    }
}

/// Checks whether some blocks can have more than one instance together.
fn may_be_several(blocks: &[&Declaration]) -> bool {
    blocks.len() > 1 || blocks.iter().any(|block| block.repetition.is_some())
}

/// Returns the values of the identity of an instance, unless the cloud chooses its name.
fn keys_of(
    instance: &Instance<'_>,
    identity: &Identity,
    context: &ModuleContext<'_>,
) -> Option<Vec<ArgumentKey>> {
    let mut keys = Vec::new();
    for name in &identity.names {
        keys.push(context.argument_key(instance, name).filter(|key| *key != ArgumentKey::Unset)?);
    }
    for scope in &identity.scopes {
        keys.push(context.argument_key(instance, scope)?);
    }
    Some(keys)
}

fn report(pair: &EqualPair<'_>, identity: &Identity, context: &ModuleContext<'_>) {
    let (first, second) = (pair.first.declaration, pair.second.declaration);
    let place = |argument: Node<'_>| (argument.file, argument.value_span());
    let places_of_names = |resource: &Declaration| -> Vec<_> {
        let arguments = identity.names.iter().filter_map(|name| context.argument(resource, name));
        arguments.map(place).collect()
    };

    let mut causes = places_of_names(second);
    let Some(&(file, span)) = causes.iter().min() else { return };
    let names = listed(&identity.names, "or");

    let diagnostic = if first.id == second.id {
        causes.extend(context.repetition(second).map(place));
        Diagnostic::new(NAME, span, "several instances of this resource manage the same object")
            .help(format!("give each instance a different {names}"))
    } else {
        causes.extend(places_of_names(first));
        let message =
            format!("this resource manages the same object as `{}`", first.symbol.address);
        Diagnostic::new(NAME, span, message)
            .related_at(context.location(first.file, first.header, file), "the other resource")
            .help(format!("remove one of them, or change its {names}"))
    };
    context.report_because(pair.second.id, file, diagnostic, &causes);
}
