//! `dropped-attribute`: an attribute of an object literal that Terraform silently drops, because the type of
//! the variable that receives the object lacks it.
//!
//! ```hcl
//! variable "queue" {
//!   type    = object({ size = number })
//!   default = { size = 10, encrypted = true } # `encrypted` is dropped
//! }
//! ```
//!
//! Besides its pass, these modules report it, with the texts in `messages.rs`:
//!
//! - `src/languages/terraform/typing/inputs/dropped.rs`

pub(crate) mod messages;

use crate::languages::terraform::constructs::identifiers::plain_reference;
use crate::languages::terraform::model::{Declaration, Symbol, SymbolKind};
use crate::languages::terraform::pass::{ModuleContext, ModulePass};
use crate::languages::terraform::typing::inputs::find_dropped_attributes;
use crate::lint::declare_lint;
use crate::semantic::types::{Type, TypeShape};
use crate::syntax::document::Node;
use foldhash::HashMap;
use std::cell::LazyCell;

declare_lint! {
    name: "dropped-attribute",
    group: Suspicious,
    summary: "attribute dropped by a variable's type",
    languages: [Terraform],
    traits: [ChecksModuleInterface],
    passes: [ModulePass(check)],
}

fn check(context: &ModuleContext<'_>) {
    for variable in context.module.symbols(SymbolKind::Variable) {
        check_default(context, variable);
    }
    check_module_calls(context);
}

fn check_default(context: &ModuleContext<'_>, variable: &Declaration) {
    if !variable.variable().is_some_and(|variable| variable.has_default && variable.has_type) {
        return;
    }

    let name = variable.symbol.name();
    let Some(constraint) = context.interface().variable_type(name) else { return };
    if !has_objects(constraint) {
        return;
    }

    let items = context.sources().items(variable);
    if let Some(default) = items.into_iter().find(|item| item.is("default")) {
        check_value(context, name, default, constraint);
    }
}

/// Checks the arguments of each `module` block against the variables of its child module.
fn check_module_calls(context: &ModuleContext<'_>) {
    let use_counts = LazyCell::new(|| count_uses(context));

    for call in context.module.symbols(SymbolKind::Module) {
        let Some(child_module) = context.interface().called_interface(call) else { continue };

        for argument in context.sources().items(call) {
            let variable = argument.name();
            let Some(constraint) = child_module.variable_type(&variable) else { continue };
            if !has_objects(constraint) {
                continue;
            }

            // For `name = local.value`, check the object in the local value instead. This must be its only
            // use, since a different use could need the attribute.
            let mut value = argument;
            if let Some(local) = referenced_local(context, argument)
                && !context.module.may_hide(&[local.symbol.name()])
                && use_counts.get(&local.symbol) == Some(&1)
                && let Some(definition) = context.sources().nodes(local).last()
            {
                value = definition;
            }
            check_value(context, &variable, value, constraint);
        }
    }
}

/// Reports the attributes in the value of `attribute` that the type `constraint` of a `variable` lacks.
fn check_value(
    context: &ModuleContext<'_>,
    variable: &str,
    attribute: Node<'_>,
    constraint: &Type,
) {
    for diagnostic in find_dropped_attributes(variable, attribute, constraint) {
        context.report(attribute.file, diagnostic);
    }
}

/// Returns the local value in an argument of the form `name = local.value`.
fn referenced_local<'a>(
    context: &ModuleContext<'a>,
    argument: Node<'_>,
) -> Option<&'a Declaration> {
    if argument.is_json() {
        return None;
    }

    let tree = argument.tree()?;
    let ["local", name] = plain_reference(tree.expression())?[..] else { return None };
    context.module.find_by_names(SymbolKind::Local, &[name])
}

/// Returns the number of references to each symbol of the module.
fn count_uses<'a>(context: &'a ModuleContext<'_>) -> HashMap<&'a Symbol, usize> {
    let mut uses = HashMap::default();
    for (_, reference) in context.references().all() {
        *uses.entry(&reference.symbol).or_default() += 1;
    }
    uses
}

/// Returns whether a type is an object, or a collection with objects at any depth.
fn has_objects(constraint: &Type) -> bool {
    match constraint.shape() {
        TypeShape::Object(_) => true,
        TypeShape::Collection(_, elements) => has_objects(&elements.element_type),
        _ => false,
    }
}
