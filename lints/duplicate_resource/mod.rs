//! `duplicate-resource`: two resources that manage the same object in the cloud.
//!
//! The identity of a resource is the values that tell its object from others, such as the `name` of a log
//! group. Two resources with the same identity manage the same object.
//!
//! ```hcl
//! resource "aws_cloudwatch_log_group" "web" {
//!   name = "/apps/web"
//! }
//!
//! resource "aws_cloudwatch_log_group" "worker" {
//!   name = "/apps/web"
//! }
//! ```

mod calls;
mod identity;
mod named_resources;

use crate::diagnostic::Diagnostic;
use crate::id::FileId;
use crate::languages::terraform::model::{Declaration, SymbolKind};
use crate::languages::terraform::pass::{
    ArgumentKey, EqualPair, ModuleContext, ModulePass, ScenarioInstance,
};
use crate::lint::declare_lint;
use crate::span::Span;
use crate::syntax::document::Node;
use crate::text::listed;
use identity::ResourceIdentity;
use indexmap::IndexMap;

declare_lint! {
    name: "duplicate-resource",
    group: Suspicious,
    summary: "two resources managing the same object",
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

    for resources in by_type.values() {
        if !may_have_several_instances(resources) {
            continue;
        }
        let Some(identity) = ResourceIdentity::of(resources[0], context.typing()) else { continue };

        let pairs =
            context.equal_pairs(resources, |instance| keys_of(instance, &identity, context));
        for pair in pairs {
            report(&pair, &identity, context);
        }
    }
}

/// Checks whether the `blocks` can have more than one instance in total.
fn may_have_several_instances(blocks: &[&Declaration]) -> bool {
    blocks.len() > 1 || blocks.iter().any(|block| block.repetition.is_some())
}

/// Returns the values of the identity of an instance, unless the cloud chooses its name.
fn keys_of(
    instance: &ScenarioInstance<'_>,
    identity: &ResourceIdentity,
    context: &ModuleContext<'_>,
) -> Option<Vec<ArgumentKey>> {
    let mut keys = Vec::new();
    for name in &identity.names {
        let key = context.argument_key(instance, name)?;
        if key == ArgumentKey::Unset {
            return None;
        }
        keys.push(key);
    }
    for scope in &identity.scopes {
        keys.push(context.argument_key(instance, scope)?);
    }
    Some(keys)
}

fn report(pair: &EqualPair<'_>, identity: &ResourceIdentity, context: &ModuleContext<'_>) {
    let first = pair.first.declaration;
    let second = pair.second.declaration;
    let name_locations = |resource: &Declaration| {
        let arguments = identity.names.iter().filter_map(|name| context.argument(resource, name));
        arguments.map(value_location).collect::<Vec<_>>()
    };

    // The diagnostic points to the first argument that names the object.
    let mut causes = name_locations(second);
    let Some(&(file, span)) = causes.iter().min() else { return };
    let names = listed(&identity.names, "or");

    let diagnostic = if first.id == second.id {
        causes.extend(context.repetition(second).map(value_location));
        Diagnostic::new(NAME, span, "several instances of this resource manage the same object")
            .help(format!("give each instance a different {names}"))
    } else {
        causes.extend(name_locations(first));
        let message =
            format!("this resource manages the same object as `{}`", first.symbol.address);
        Diagnostic::new(NAME, span, message)
            .related_at(context.location(first.file, first.header, file), "the other resource")
            .help(format!("remove one of them, or change its {names}"))
    };
    context.report_due_to_values(pair.second.id, file, diagnostic, &causes);
}

fn value_location(argument: Node<'_>) -> (FileId, Span) {
    (argument.file, argument.value_span())
}
