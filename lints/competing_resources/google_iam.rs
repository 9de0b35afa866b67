//! The IAM resources of Google Cloud. A policy is authoritative for an object, and a binding for one of its
//! roles.
//!
//! Source: the notes at the top of each `*_iam` page, such as
//! <https://registry.terraform.io/providers/hashicorp/google/latest/docs/resources/google_project_iam>.

use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::sort;
use crate::terraform::model::{Declaration, SymbolKind};
use crate::terraform::pass::{ArgumentKey, EqualPair, Instance, ModuleContext};
use indexmap::IndexMap;
use std::borrow::Cow;

/// The items that do not say which object the access is for.
const OTHER_ITEMS: [&str; 10] = [
    "condition",
    "count",
    "depends_on",
    "dynamic",
    "for_each",
    "lifecycle",
    "member",
    "members",
    "policy_data",
    "role",
];

/// What a resource manages, from the most to the least.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Scope {
    Policy,
    Binding,
    Member,
}

/// Splits a type such as `google_project_iam_member` into `google_project` and its scope.
fn split_type(resource: &Declaration) -> Option<(&str, Scope)> {
    let type_name = resource.symbol.type_name().filter(|name| name.starts_with("google_"))?;
    match type_name.rsplit_once("_iam_")? {
        (object_type, "policy") => Some((object_type, Scope::Policy)),
        (object_type, "binding") => Some((object_type, Scope::Binding)),
        (object_type, "member") => Some((object_type, Scope::Member)),
        _ => None,
    }
}

fn scope_of(resource: &Declaration) -> Scope {
    split_type(resource).map_or(Scope::Member, |(_, scope)| scope)
}

pub(super) fn check(context: &ModuleContext<'_>) {
    let module = context.module;
    let mut by_object_type: IndexMap<&str, Vec<&Declaration>> = IndexMap::new();
    for resource in module.symbols(SymbolKind::Resource).filter(|found| module.is_reliable(found)) {
        if let Some((object_type, _)) = split_type(resource) {
            by_object_type.entry(object_type).or_default().push(resource);
        }
    }

    for mut resources in by_object_type.into_values() {
        // Each resource is paired with the first one for the same object or role, which has the widest scope.
        sort::by_key(&mut resources, |resource| scope_of(resource));
        check_scope(Scope::Policy, &resources, context);

        // A binding with a condition is separate from others for its role. Conditions are not compared.
        resources.retain(|resource| {
            scope_of(resource) != Scope::Policy && !has_condition(resource, context)
        });
        check_scope(Scope::Binding, &resources, context);
    }
}

fn has_condition(resource: &Declaration, context: &ModuleContext<'_>) -> bool {
    context.sources().items(resource).iter().any(|item| item.is("condition") || item.is("dynamic"))
}

/// Reports the `resources` that compete with a policy, or with a binding, among them.
fn check_scope<'a>(scope: Scope, resources: &[&'a Declaration], context: &ModuleContext<'a>) {
    if resources.first().is_none_or(|first| scope_of(first) != scope) {
        return;
    }

    for pair in context.equal_pairs(resources, |instance| keys_of(instance, scope, context)) {
        if scope_of(pair.first.declaration) == scope {
            report(&pair, scope, context);
        }
    }
}

/// Returns the arguments that say which object an instance is for, and with [`Scope::Binding`] which role.
fn keys_of<'a>(
    instance: &Instance<'a>,
    scope: Scope,
    context: &ModuleContext<'a>,
) -> Option<Vec<(Cow<'a, str>, ArgumentKey)>> {
    let items = context.sources().items(instance.declaration);
    let mut names: Vec<Cow<'a, str>> = items.iter().map(|item| item.name()).collect();
    names.retain(|name| {
        !OTHER_ITEMS.contains(&&**name) || (scope == Scope::Binding && name == "role")
    });
    names.sort();

    let mut keys = Vec::new();
    for name in names {
        let key = context.argument_key(instance, &name)?;
        keys.push((name, key));
    }
    Some(keys)
}

fn report(pair: &EqualPair<'_>, scope: Scope, context: &ModuleContext<'_>) {
    let (first, second) = (pair.first.declaration, pair.second.declaration);
    let (label, help) = match scope {
        Scope::Policy => ("this replaces all roles of the object", "grant all roles in one policy"),
        _ => (
            "this replaces all members of the role",
            "list all members in one binding, or use `…_iam_member` for each of them",
        ),
    };

    let diagnostic = if first.id == second.id {
        Diagnostic::new(NAME, second.header, "several instances of this resource compete")
            .label(label)
    } else {
        let message = format!("this resource competes with `{}`", first.symbol.address);
        Diagnostic::new(NAME, second.header, message)
            .related_at(context.location(first.file, first.header, second.file), label)
    };

    let arguments = [context.argument(second, "role"), context.repetition(second)];
    let causes: Vec<_> =
        arguments.iter().flatten().map(|cause| (cause.file, cause.value_span())).collect();
    context.report_because(pair.second.id, second.file, diagnostic.help(help), &causes);
}
