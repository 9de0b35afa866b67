//! `duplicate-resource`: two resources that manage the same object in the cloud.

use crate::diagnostic::Diagnostic;
use crate::lint::declare_lint;
use crate::providers::flag;
use crate::terraform::model::{Declaration, SymbolKind};
use crate::terraform::pass::{ModuleContext, ModulePass};
use crate::text::listed;
use foldhash::HashMap;
use std::collections::hash_map::Entry;

declare_lint! {
    name: "duplicate-resource",
    group: Suspicious,
    summary: "two resources for the same object",
    languages: [Terraform],
    passes: [ModulePass(check)],
}

/// The optional parts of an identity that the configuration of the provider gives. Others, such as the
/// destination of a route, tell objects apart too.
const SCOPES: [&str; 2] = ["account_id", "region"];

/// What makes the objects of two resources the same. The values are compared as they are written.
#[derive(PartialEq, Eq, Hash)]
struct Identity<'a> {
    type_name: &'a str,
    provider: Option<&'a str>,
    region: Option<&'a str>,
    /// The names and values of the arguments that the provider identifies it by.
    arguments: Vec<(&'a str, &'a str)>,
}

impl<'a> Identity<'a> {
    /// Returns the identity of a resource that always has exactly one instance.
    fn of(resource: &'a Declaration, context: &'a ModuleContext<'a>) -> Option<Self> {
        if resource.repetition.is_some() || !context.module.is_reliable(resource) {
            return None;
        }
        let schema = context.schema(resource)?;
        let identity =
            context.typing().identity(resource).filter(|found| found.contains(flag::REQUIRED))?;
        let items = context.sources().items(resource);
        let find = |name: &str| items.iter().find(|item| item.is(name));
        let written = |name: &str| find(name).map(|item| item.text(item.value_span()));
        if find("lifecycle").is_some_and(|lifecycle| lifecycle.attribute("enabled").is_some()) {
            return None;
        }
        let mut arguments = Vec::new();
        for part in identity.members() {
            if part.is(flag::REQUIRED) {
                let name = &*schema.get(&part.name)?.name;
                arguments.push((name, written(name).filter(|value| *value != "null")?));
            } else if !SCOPES.contains(&&*part.name) {
                return None;
            }
        }
        Some(Self {
            type_name: &schema.name,
            provider: written("provider"),
            region: written("region"),
            arguments,
        })
    }
}

fn check(context: &ModuleContext<'_>) {
    let mut first_ones: HashMap<Identity<'_>, &Declaration> = HashMap::default();
    for resource in context.module.symbols(SymbolKind::Resource) {
        match Identity::of(resource, context).map(|identity| first_ones.entry(identity)) {
            Some(Entry::Vacant(entry)) => drop(entry.insert(resource)),
            Some(Entry::Occupied(entry)) => {
                let first = entry.get();
                let names: Vec<&str> =
                    entry.key().arguments.iter().map(|(name, _)| *name).collect();
                let message =
                    format!("this resource manages the same object as `{}`", first.symbol.address);
                let items = context.sources().items(resource);
                let Some(argument) = items.iter().find(|item| names.contains(&&*item.name()))
                else {
                    continue;
                };
                let diagnostic = Diagnostic::new(NAME, argument.value_span(), message)
                    .related_at(
                        context.location(first.file, first.header, argument.file),
                        "the other resource",
                    )
                    .help(format!("remove one of them, or change its {}", listed(&names, "or")));
                context.report(argument.file, diagnostic);
            }
            None => {}
        }
    }
}
