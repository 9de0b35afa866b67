//! `dropped-attribute`: an attribute of a written object that the type of its variable lacks.

use crate::diagnostic::Diagnostic;
use crate::lint::declare_lint;
use crate::span::Span;
use crate::suggest::similar_name;
use crate::syntax::document::{Node, ValueTree};
use crate::syntax::parse::unwrapped;
use crate::terraform::model::{Declaration, Symbol, SymbolKind};
use crate::terraform::pass::{ModuleContext, ModulePass};
use crate::text::{listed, spelled};
use crate::types::{Field, Shape, Type};
use foldhash::HashMap;
use hcl_edit::expr::{Expression, Object, ObjectKey};
use std::cell::LazyCell;

declare_lint! {
    name: "dropped-attribute",
    group: Suspicious,
    summary: "attribute that the type of a variable drops",
    languages: [Terraform],
    passes: [ModulePass(check)],
}

fn check(context: &ModuleContext<'_>) {
    let uses = LazyCell::new(|| count_uses(context));
    // Returns the local value that an argument consists of, if nothing else uses it.
    let exclusive_local = |argument: Node<'_>| {
        let name =
            argument.text(argument.value()?.without_parentheses().span()).strip_prefix("local.")?;
        let local = context.module.named(SymbolKind::Local, &[name])?;
        let is_exclusive = context.module.is_complete && uses.get(&local.symbol) == Some(&1);
        context.sources().nodes(local).last().filter(|_| is_exclusive)
    };
    for variable in context.module.symbols(SymbolKind::Variable) {
        check_default(context, variable);
    }
    for call in context.module.symbols(SymbolKind::Module) {
        let Some(called) = context.interface().called(call) else { continue };
        for argument in context.sources().items(call) {
            let variable = argument.name();
            if let Some(of) = called.variable_type(&variable).filter(|of| has_objects(of)) {
                check_value(context, &variable, exclusive_local(argument).unwrap_or(argument), of);
            }
        }
    }
}

fn count_uses<'a>(context: &'a ModuleContext<'_>) -> HashMap<&'a Symbol, usize> {
    let mut uses = HashMap::default();
    for (_, reference) in context.references().all() {
        *uses.entry(&reference.symbol).or_default() += 1;
    }
    uses
}

fn has_objects(of: &Type) -> bool {
    match of.shape() {
        Shape::Object(_) => true,
        Shape::Collection(_, elements) => has_objects(&elements.of),
        _ => false,
    }
}

fn check_default(context: &ModuleContext<'_>, variable: &Declaration) {
    let name = variable.symbol.name();
    if variable.variable().is_some_and(|variable| variable.has_default && variable.has_type)
        && let Some(of) = context.interface().variable_type(name).filter(|of| has_objects(of))
        && let Some(default) =
            context.sources().items(variable).into_iter().find(|item| item.is("default"))
    {
        check_value(context, name, default, of);
    }
}

/// Checks the value of an attribute, which a variable of the type `of` gets.
fn check_value(context: &ModuleContext<'_>, variable: &str, attribute: Node<'_>, of: &Type) {
    if !attribute.is_json()
        && let Some(tree) = attribute.tree()
    {
        Assignment { context, variable, file: attribute.file, tree: &tree }
            .check(tree.expression(), of);
    }
}

/// Returns the name in a key, unless it is computed.
fn name_of(key: &ObjectKey) -> Option<&str> {
    match key {
        ObjectKey::Ident(name) => Some(name.as_str()),
        ObjectKey::Expression(expression) => expression.as_str(),
    }
}

/// A written value for a variable.
struct Assignment<'a> {
    context: &'a ModuleContext<'a>,
    variable: &'a str,
    file: usize,
    tree: &'a ValueTree<'a>,
}

impl Assignment<'_> {
    fn check(&self, value: &Expression, of: &Type) {
        match (unwrapped(value), of.shape()) {
            (Expression::Object(object), Shape::Object(fields)) => {
                self.check_object(object, fields);
            }
            (Expression::Object(object), Shape::Collection(kind, elements)) if kind.is_keyed() => {
                object.iter().for_each(|(_, part)| self.check(part.expr(), &elements.of));
            }
            (Expression::Array(items), Shape::Collection(kind, elements)) if !kind.is_keyed() => {
                items.iter().for_each(|item| self.check(item, &elements.of));
            }
            _ => {}
        }
    }

    fn check_object(&self, object: &Object, fields: &[Field]) {
        let is_unset =
            |field: &&Field| object.iter().all(|(key, _)| name_of(key) != Some(&*field.name));
        let unset = LazyCell::new(|| fields.iter().filter(is_unset).collect::<Vec<_>>());
        for (key, part) in object {
            let Some(name) = name_of(key) else { continue };
            match fields.binary_search_by(|field| (*field.name).cmp(name)) {
                Ok(at) => self.check(part.expr(), &fields[at].of),
                Err(_) => self.report(self.tree.span_of(key), name, &unset),
            }
        }
    }

    /// Reports the attribute `name` of an object that does not set the attributes `unset` of its type.
    fn report(&self, span: Span, name: &str, unset: &[&Field]) {
        let names: Vec<&str> = unset.iter().map(|field| &*field.name).collect();
        // `wrong-type` reports a missing attribute, and `unknown-attribute` a misspelled optional one.
        if unset.iter().any(|field| field.default.is_none()) || similar_name(name, &names).is_some()
        {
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
