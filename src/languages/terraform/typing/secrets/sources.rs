//! Follows a secret value back to its sources: the variables, local values and collections that it is taken from.

use super::Secrecy;
use crate::languages::terraform::model::{
    Declaration, Module, ModuleSources, ReferenceRoot, SymbolKind,
};
use crate::languages::terraform::providers::{SecretArgument, SecretParts};
use crate::semantic::types::{PassedReference, passed_references};
use crate::syntax::document::{Node, ValueRef, ValueTree};
use crate::syntax::parse::{is_call_of, unwrapped};
use crate::syntax::secret_names::possible_defaults;
use hcl_edit::expr::Expression;

/// The functions that only change the notation of their argument, so their result reveals the argument.
const ENCODERS: [&str; 3] = ["base64encode", "jsonencode", "yamlencode"];

/// Returns the references that an expression passes to its secret `parts`.
pub(super) fn secret_references<'e>(
    expr: &'e Expression,
    parts: &SecretParts,
) -> Vec<PassedReference<'e>> {
    match unwrapped(expr) {
        // In `jsonencode({ host = var.host, password = var.key })`, no schema says which key is secret, so the
        // names of the keys decide.
        Expression::FuncCall(call) if is_call_of(call, &ENCODERS) => call
            .args
            .iter()
            .flat_map(|encoded| secret_references(encoded, &SecretParts::ByName))
            .collect(),
        _ => passed_references(expr, &|key| parts.includes(key)),
    }
}

/// Returns how secret the source of a `reference` is, which a `value` with this `secrecy` passes on.
pub(super) fn secrecy_of_source(
    reference: &PassedReference<'_>,
    value: &Expression,
    secrecy: &Secrecy,
) -> Secrecy {
    // password = var.database.password
    if let Some(attribute) = reference.attribute {
        return Secrecy::of_attribute(attribute);
    }
    if *secrecy == Secrecy::Whole {
        return Secrecy::Whole;
    }

    // `merge(var.defaults, { password = var.key })` has the attributes of `var.defaults`, but not those of `var.key`.
    let is_outside_objects = passed_references(value, &|_| false)
        .iter()
        .any(|other| other.root == reference.root && other.name == reference.name);
    if is_outside_objects { secrecy.clone() } else { Secrecy::Whole }
}

/// Returns the tree of a value. In JSON, each string in the value has its own tree.
pub(super) fn parse_value(attribute: Node<'_>) -> Vec<ValueTree<'_>> {
    let mut trees = Vec::new();
    let mut pending = Vec::from_iter(attribute.value());
    while let Some(value) = pending.pop() {
        trees.extend(attribute.document().template_tree(value));
        if let ValueRef::Json(json) = value {
            let properties = json.as_object().unwrap_or_default();
            let elements = json.as_array().unwrap_or_default();
            pending.extend(properties.iter().map(|property| ValueRef::Json(&property.value)));
            pending.extend(elements.iter().map(ValueRef::Json));
        }
    }
    trees
}

/// Returns the variable or the local value that a reference names.
pub(super) fn referenced_declaration<'m>(
    reference: &PassedReference<'_>,
    module: &'m Module,
) -> Option<&'m Declaration> {
    let kind = ReferenceRoot::of(reference.root).kind;
    if kind.is_named_value() { module.find_by_names(kind, &[reference.name?]) } else { None }
}

/// Returns the `for_each` that `iterator` iterates over, as seen from an `attribute` in a top-level `block`.
///
/// The iterator is `each`, or the name of a `dynamic` block, as in `password = user.value`.
pub(super) fn find_iterated_collection<'m>(
    iterator: &str,
    attribute: Node<'_>,
    mut block: Node<'m>,
) -> Option<Node<'m>> {
    let mut innermost = if iterator == "each" { block.attribute("for_each") } else { None };
    let encloses = |item: &Node<'_>| item.is_block() && item.extent().covers(attribute.extent());

    while let Some(nested_block) = block.items().iter().find(encloses) {
        if let Some(dynamic) =
            nested_block.dynamic_blocks().find(|dynamic| dynamic.iterator == iterator)
            && let Some(for_each) = dynamic.for_each()
        {
            innermost = Some(for_each);
        }
        block = nested_block;
    }
    innermost
}

/// Returns the attributes that set a local value, or the defaults of a variable, including those in override files.
///
/// A reference such as `local.db.password` has the `selected_attribute` `password`. Only the sources of this
/// attribute are then secret.
pub(super) fn assigned_values<'m>(
    declaration: &Declaration,
    selected_attribute: Option<&str>,
    sources: &'m ModuleSources<'_>,
) -> Vec<SecretArgument<'m>> {
    let parts = || match selected_attribute {
        Some(name) => SecretParts::Only(name.to_owned()),
        None => SecretParts::All,
    };

    let mut values = Vec::new();
    for block in sources.nodes(declaration) {
        let argument = |attribute| SecretArgument { attribute, block, parts: parts() };
        if declaration.symbol.kind == SymbolKind::Local {
            values.push(argument(block));
        } else {
            values.extend(possible_defaults(block).map(argument));
        }
    }
    values
}
