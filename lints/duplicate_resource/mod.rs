//! `duplicate-resource`: two resources that manage the same object in the cloud.
//!
//! The identity of a resource is the values that tell its object from others, such as the `name` of a log
//! group. Two resources with the same identity manage the same object. The provider lists the parts of an
//! identity in the identity schema of a resource type.

use crate::diagnostic::Diagnostic;
use crate::lint::declare_lint;
use crate::providers::flag;
use crate::syntax::document::Node;
use crate::syntax::fingerprint::Fingerprint;
use crate::syntax::parse::calls_any;
use crate::terraform::model::{Declaration, SymbolKind};
use crate::terraform::pass::{Instance, ModuleContext, ModulePass};
use crate::text::listed;
use crate::types::{Type, convert};
use foldhash::HashMap;
use indexmap::IndexMap;
use std::collections::BTreeSet;
use std::collections::hash_map::Entry;

declare_lint! {
    name: "duplicate-resource",
    group: Suspicious,
    summary: "two resources for the same object",
    languages: [Terraform],
    passes: [ModulePass(check)],
}

/// The optional parts of an identity that come from the configuration of the provider. A type with any other
/// optional part, such as the destination of a route, is not checked, since that part can differ.
const SCOPES: [&str; 2] = ["account_id", "region"];

/// Functions with a different result in each call, so that equal expressions have different values.
const IMPURE_FUNCTIONS: [&str; 3] = ["bcrypt", "timestamp", "uuid"];

/// A resource that always has exactly one instance, and whose provider says what identifies it.
struct Candidate<'a> {
    resource: &'a Declaration,
    /// The arguments that identify its object.
    arguments: Vec<Node<'a>>,
}

/// An argument in the form in which it is compared: its value, or its expression if that is not known.
#[derive(PartialEq, Eq, Hash)]
enum Key {
    Value(String),
    Expression(Fingerprint),
}

/// The arguments that are equal for two resources of one type if they manage the same object.
#[derive(PartialEq, Eq, Hash)]
struct Identity {
    provider: Option<Key>,
    region: Option<Key>,
    arguments: Vec<Key>,
}

fn check(context: &ModuleContext<'_>) {
    let mut by_type: IndexMap<&str, Vec<&Declaration>> = IndexMap::new();
    for resource in context.module.symbols(SymbolKind::Resource) {
        if resource.repetition.is_none() && context.module.is_reliable(resource) {
            let type_name = resource.symbol.type_name().unwrap_or_default();
            by_type.entry(type_name).or_default().push(resource);
        }
    }

    for resources in by_type.values().filter(|resources| resources.len() > 1) {
        let candidates: Vec<_> =
            resources.iter().filter_map(|resource| to_candidate(resource, context)).collect();
        let scenarios: BTreeSet<usize> = candidates
            .iter()
            .flat_map(|candidate| context.scenarios_of(candidate.resource))
            .collect();

        // Compare the values that hold for all inputs, and then those of each scenario (a set of inputs).
        report_duplicates(&candidates, None, context);
        for scenario in scenarios {
            report_duplicates(&candidates, Some(scenario), context);
        }
    }
}

/// Returns a resource with the arguments that identify its object, or `None` if it cannot be compared.
fn to_candidate<'a>(
    resource: &'a Declaration,
    context: &ModuleContext<'a>,
) -> Option<Candidate<'a>> {
    let identity_schema = context.typing().identity(resource)?;
    if !identity_schema.contains(flag::REQUIRED) {
        return None;
    }

    // With `enabled`, OpenTofu may not create it.
    let items = context.sources().items(resource);
    if items.iter().any(|item| item.is("lifecycle") && item.attribute("enabled").is_some()) {
        return None;
    }

    let mut arguments = Vec::new();
    for part in identity_schema.members() {
        if part.is(flag::REQUIRED) {
            // The part must be in the schema of the resource, and the resource must set it.
            context.schema(resource)?.get(&part.name)?;
            arguments.push(*items.iter().find(|item| item.is(&part.name))?);
        } else if !SCOPES.contains(&&*part.name) {
            return None;
        }
    }
    Some(Candidate { resource, arguments })
}

/// Reports the resources of one type that have the identity of an earlier one in a scenario.
fn report_duplicates<'a>(
    candidates: &[Candidate<'a>],
    scenario: Option<usize>,
    context: &ModuleContext<'a>,
) {
    let mut first_by_identity: HashMap<Identity, &Candidate<'_>> = HashMap::default();
    for candidate in candidates {
        let instance = context.in_scenario(candidate.resource, scenario);
        let Some(identity) = identity_of(candidate, &instance, context) else { continue };

        match first_by_identity.entry(identity) {
            Entry::Occupied(first) => report(candidate, first.get(), &instance, context),
            Entry::Vacant(entry) => {
                entry.insert(candidate);
            }
        }
    }
}

/// Returns the identity of a resource, or `None` if an identifying argument has no [`Key`].
fn identity_of(
    candidate: &Candidate<'_>,
    instance: &Instance<'_>,
    context: &ModuleContext<'_>,
) -> Option<Identity> {
    let arguments = candidate.arguments.iter().map(|argument| key_of(*argument, instance));
    let region = match context.argument(candidate.resource, "region") {
        Some(region) if !instance.value_of(region).is_null() => Some(key_of(region, instance)?),
        _ => None,
    };
    let provider = context.argument(candidate.resource, "provider");

    Some(Identity {
        arguments: arguments.collect::<Option<_>>()?,
        provider: provider.and_then(|provider| key_of(provider, instance)),
        region,
    })
}

/// Returns the form in which an argument is compared, or `None` if it is random, `null` or empty. In the
/// last two cases, the cloud chooses a name.
fn key_of(argument: Node<'_>, instance: &Instance<'_>) -> Option<Key> {
    let value = instance.value_of(argument);
    if value.is_null() || value.as_str() == Some("") {
        return None;
    }
    if let Ok(text) = convert(&value, &Type::STRING)
        && let Some(text) = text.as_str()
    {
        return Some(Key::Value(text.to_owned()));
    }

    let tree = argument.document().template_tree(argument.value()?)?;
    let is_random = calls_any(tree.expression(), &IMPURE_FUNCTIONS);
    (!is_random).then(|| Key::Expression(Fingerprint::of(tree.expression())))
}

fn report(
    second: &Candidate<'_>,
    first: &Candidate<'_>,
    instance: &Instance<'_>,
    context: &ModuleContext<'_>,
) {
    let place = |argument: &Node<'_>| (argument.file, argument.value_span());
    let Some((file, span)) = second.arguments.iter().map(place).min() else { return };

    let names: Vec<_> = second.arguments.iter().map(|argument| argument.name()).collect();
    let other = first.resource;
    let message = format!("this resource manages the same object as `{}`", other.symbol.address);
    let diagnostic = Diagnostic::new(NAME, span, message)
        .related_at(context.location(other.file, other.header, file), "the other resource")
        .help(format!("remove one of them, or change its {}", listed(&names, "or")));

    let causes: Vec<_> = second.arguments.iter().chain(&first.arguments).map(place).collect();
    context.report_because(instance.id, file, diagnostic, &causes);
}
