//! Competing IAM resources of Google Cloud. A policy is authoritative for an object, and a binding for one role
//! of an object.
//!
//! ```hcl
//! resource "google_storage_bucket_iam_binding" "readers" {
//!   bucket  = "exports"
//!   role    = "roles/storage.objectViewer"
//!   members = ["group:sales@example.com"]
//! }
//!
//! resource "google_storage_bucket_iam_member" "auditor" {
//!   bucket = "exports"
//!   role   = "roles/storage.objectViewer"
//!   member = "group:audit@example.com" # each apply of the binding removes this member
//! }
//! ```
//!
//! Source: the notes at the top of each `*_iam` page, such as
//! <https://registry.terraform.io/providers/hashicorp/google/latest/docs/resources/google_project_iam>.

use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::languages::terraform::model::{Declaration, SymbolKind};
use crate::languages::terraform::pass::{ArgumentKey, EqualPair, ModuleContext, ScenarioInstance};
use indexmap::IndexMap;
use std::borrow::Cow;

/// The items besides `role` that do not say which object the access is for.
const NON_IDENTIFYING_ITEMS: [&str; 9] = [
    "condition",
    "count",
    "depends_on",
    "dynamic",
    "for_each",
    "lifecycle",
    "member",
    "members",
    "policy_data",
];

/// What a resource manages. Resources are sorted by their scope, so the variants go from the widest to the narrowest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum IamScope {
    /// All roles of an object.
    Policy,
    /// All members of one role.
    Binding,
    /// One member of one role.
    Member,
}

pub(super) fn check(context: &ModuleContext<'_>) {
    let mut by_object_type: IndexMap<&str, Vec<&Declaration>> = IndexMap::new();
    for resource in context.module.symbols(SymbolKind::Resource) {
        if context.module.is_reliable(resource)
            && let Some((object_type, _)) = split_iam_type(resource)
        {
            by_object_type.entry(object_type).or_default().push(resource);
        }
    }

    for mut resources in by_object_type.into_values() {
        // Each resource is paired with the first resource for the same object or role, so the widest scope
        // has to come first.
        resources.sort_by_key(|resource| scope_of(resource));
        check_scope(IamScope::Policy, &resources, context);

        // A binding with a condition is separate from other bindings for its role. Conditions are not compared.
        resources.retain(|resource| {
            scope_of(resource) != IamScope::Policy && !may_have_condition(resource, context)
        });
        check_scope(IamScope::Binding, &resources, context);
    }
}

/// Reports the `resources` that compete with a resource of this `scope`. They must be sorted by their scopes.
fn check_scope<'a>(scope: IamScope, resources: &[&'a Declaration], context: &ModuleContext<'a>) {
    if resources.first().is_none_or(|first| scope_of(first) != scope) {
        return;
    }

    for pair in context.equal_pairs(resources, |instance| keys_of(instance, scope, context)) {
        if scope_of(pair.first.declaration) == scope {
            report(&pair, scope, context);
        }
    }
}

/// Returns the arguments that say which object an instance is for, and with [`IamScope::Binding`] which role.
fn keys_of<'a>(
    instance: &ScenarioInstance<'a>,
    scope: IamScope,
    context: &ModuleContext<'a>,
) -> Option<Vec<(Cow<'a, str>, ArgumentKey)>> {
    let is_compared = |name: &str| match name {
        "role" => scope == IamScope::Binding,
        _ => !NON_IDENTIFYING_ITEMS.contains(&name),
    };

    let items = context.sources().items(instance.declaration);
    let mut names: Vec<Cow<'a, str>> =
        items.iter().map(|item| item.name()).filter(|name| is_compared(name)).collect();
    names.sort();

    let mut keys = Vec::new();
    for name in names {
        let key = context.argument_key(instance, &name)?;
        keys.push((name, key));
    }
    Some(keys)
}

fn report(pair: &EqualPair<'_>, scope: IamScope, context: &ModuleContext<'_>) {
    let first = pair.first.declaration;
    let second = pair.second.declaration;

    let (label, help) = if scope == IamScope::Policy {
        ("this replaces the resource's entire IAM policy", "grant all roles in one policy")
    } else {
        (
            "this replaces all members of the role",
            "list all members in one binding, or use `…_iam_member` for each of them",
        )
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
    context.report_due_to_values(pair.second.id, second.file, diagnostic.help(help), &causes);
}

/// Splits a type such as `google_project_iam_member` into `google_project` and its scope.
fn split_iam_type(resource: &Declaration) -> Option<(&str, IamScope)> {
    let type_name = resource.symbol.type_name().filter(|name| name.starts_with("google_"))?;
    match type_name.rsplit_once("_iam_")? {
        (object_type, "policy") => Some((object_type, IamScope::Policy)),
        (object_type, "binding") => Some((object_type, IamScope::Binding)),
        (object_type, "member") => Some((object_type, IamScope::Member)),
        _ => None,
    }
}

fn scope_of(resource: &Declaration) -> IamScope {
    split_iam_type(resource).map_or(IamScope::Member, |(_, scope)| scope)
}

/// Checks whether a resource has a `condition` block, or a `dynamic` block that could generate one.
fn may_have_condition(resource: &Declaration, context: &ModuleContext<'_>) -> bool {
    context.sources().items(resource).iter().any(|item| item.is("condition") || item.is("dynamic"))
}
