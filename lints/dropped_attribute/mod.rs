//! `dropped-attribute`: an attribute of an object literal that Terraform silently drops, because the type of
//! the variable that receives the object lacks it.

use crate::diagnostic::Diagnostic;
use crate::id::FileId;
use crate::lint::declare_lint;
use crate::span::Span;
use crate::suggest::similar_name;
use crate::syntax::document::{Node, ValueTree};
use crate::syntax::parse::key_name;
use crate::syntax::parse::unwrapped;
use crate::terraform::identifiers::reference_names;
use crate::terraform::model::{Declaration, Symbol, SymbolKind};
use crate::terraform::pass::{ModuleContext, ModulePass};
use crate::text::{listed, spelled};
use crate::types::{Field, Shape, Type};
use foldhash::HashMap;
use hcl_edit::expr::{Expression, Object};
use std::cell::LazyCell;

declare_lint! {
    name: "dropped-attribute",
    group: Suspicious,
    summary: "attribute that the type of a variable drops",
    languages: [Terraform],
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
    if let Some(constraint) = context.interface().variable_type(name)
        && has_objects(constraint)
        && let Some(default) =
            context.sources().items(variable).into_iter().find(|item| item.is("default"))
    {
        check_value(context, name, default, constraint);
    }
}

fn check_module_calls(context: &ModuleContext<'_>) {
    let use_counts = LazyCell::new(|| count_uses(context));

    for call in context.module.symbols(SymbolKind::Module) {
        let Some(called) = context.interface().called(call) else { continue };

        for argument in context.sources().items(call) {
            let variable = argument.name();
            let Some(constraint) = called.variable_type(&variable) else { continue };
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

/// Returns the local value in an argument of the form `name = local.value`.
fn referenced_local<'a>(
    context: &ModuleContext<'a>,
    argument: Node<'_>,
) -> Option<&'a Declaration> {
    let tree = argument.tree().filter(|_| !argument.is_json())?;
    let traversal = unwrapped(tree.expression()).as_traversal()?;
    let ["local", name] = reference_names(tree.expression())?[..] else { return None };

    // `reference_names` skips indexes, so `local.a[0]` has the same names.
    if traversal.operators.len() > 1 {
        return None;
    }
    context.module.named(SymbolKind::Local, &[name])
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
        Shape::Object(_) => true,
        Shape::Collection(_, elements) => has_objects(&elements.of),
        _ => false,
    }
}

/// Checks the value of an attribute against the type of the `variable` that receives it.
fn check_value(
    context: &ModuleContext<'_>,
    variable: &str,
    attribute: Node<'_>,
    constraint: &Type,
) {
    if !attribute.is_json()
        && let Some(tree) = attribute.tree()
    {
        let assignment = Assignment { context, variable, file: attribute.file, tree: &tree };
        assignment.check(tree.expression(), constraint);
    }
}

/// An expression that is assigned to a variable.
struct Assignment<'a> {
    context: &'a ModuleContext<'a>,
    variable: &'a str,
    file: FileId,
    tree: &'a ValueTree<'a>,
}

impl Assignment<'_> {
    /// Checks the object literals in `value` against the matching parts of `constraint`.
    fn check(&self, value: &Expression, constraint: &Type) {
        match (unwrapped(value), constraint.shape()) {
            (Expression::Object(object), Shape::Object(fields)) => {
                self.check_object(object, fields);
            }
            (Expression::Object(object), Shape::Collection(kind, elements)) if kind.is_keyed() => {
                for (_, element) in object {
                    self.check(element.expr(), &elements.of);
                }
            }
            (Expression::Array(items), Shape::Collection(kind, elements)) if !kind.is_keyed() => {
                for item in items {
                    self.check(item, &elements.of);
                }
            }
            _ => {}
        }
    }

    fn check_object(&self, object: &Object, fields: &[Field]) {
        let is_unset =
            |field: &&Field| object.iter().all(|(key, _)| key_name(key) != Some(&*field.name));
        let unset = LazyCell::new(|| fields.iter().filter(is_unset).collect::<Vec<_>>());

        for (key, value) in object {
            let Some(name) = key_name(key) else { continue };
            match fields.binary_search_by(|field| (*field.name).cmp(name)) {
                Ok(index) => self.check(value.expr(), &fields[index].of),
                Err(_) => self.report(self.tree.span_of(key), name, &unset),
            }
        }
    }

    /// Reports the dropped attribute `name`. `unset` lists the attributes of the type that the object omits.
    fn report(&self, span: Span, name: &str, unset: &[&Field]) {
        let names: Vec<&str> = unset.iter().map(|field| &*field.name).collect();

        // `wrong-type` reports a missing attribute, and `unknown-attribute` a misspelled optional one.
        let lacks_required = unset.iter().any(|field| field.default.is_none());
        if lacks_required || similar_name(name, &names).is_some() {
            return;
        }

        let message = format!(
            "the type of variable `{}` drops the attribute `{}`",
            self.variable,
            spelled(name)
        );
        let help = match names[..] {
            [] => "remove it, or add it to the type".to_owned(),
            _ => format!("remove it, add it to the type, or use {}", listed(&names, "or")),
        };
        self.context.report(self.file, Diagnostic::new(NAME, span, message).help(help));
    }
}
