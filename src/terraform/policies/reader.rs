//! The reading of policies from expressions, and from the blocks of `aws_iam_policy_document`.

use super::part::{ANY, Entry, FIELD, Part, Place, Value};

use crate::syntax::document::{Node, ValueTree};
use crate::syntax::parse::{keys, unwrapped};
use crate::terraform::model::{Declaration, SymbolKind};
use crate::terraform::pass::ModuleContext;
use hcl_edit::Ident;
use hcl_edit::expr::{Expression, TraversalOperator};
use hcl_edit::template::{Element, Template};

pub(super) const DOCUMENT: &str = "aws_iam_policy_document";

/// The arguments of a `statement` block, each with its key in JSON.
const ARGUMENTS: [(&str, &str); 6] = [
    ("sid", "Sid"),
    ("effect", "Effect"),
    ("actions", "Action"),
    ("not_actions", "NotAction"),
    ("resources", "Resource"),
    ("not_resources", "NotResource"),
];

/// The ends of references whose value is one field of an ARN.
const FIELDS: [&str; 5] =
    ["account_id", "partition", "region", "aws_region.current.name", "aws_region.current.id"];

/// Returns the root and the attributes of a reference, without its indexes.
fn names(expression: &Expression) -> Vec<&str> {
    let Some(traversal) = expression.as_traversal() else { return Vec::new() };
    let attributes = traversal.operators.iter().filter_map(|step| match step.value() {
        TraversalOperator::GetAttr(name) => Some(name.as_str()),
        _ => None,
    });
    traversal.expr.as_variable().map(Ident::as_str).into_iter().chain(attributes).collect()
}

fn is_splat(expression: &Expression) -> bool {
    let mut steps =
        expression.as_traversal().into_iter().flat_map(|traversal| &traversal.operators);
    steps.any(|step| {
        matches!(step.value(), TraversalOperator::AttrSplat(_) | TraversalOperator::FullSplat(_))
    })
}

#[derive(Clone, Copy)]
pub(super) struct Reader<'a> {
    pub(super) context: &'a ModuleContext<'a>,
}

impl Reader<'_> {
    /// Reads the policy in an argument whose value is JSON. `may_follow` allows a local value in between.
    pub(super) fn argument(self, argument: Node<'_>, may_follow: bool) -> Part {
        let module = self.context.module;
        let whole = Place::new(argument.file, argument.value_span());
        let tree = argument.tree().filter(|_| !argument.is_json());
        let value = tree.as_ref().map(|tree| (tree, unwrapped(tree.expression())));
        if let Some((tree, Expression::FuncCall(call))) = value
            && call.name.name.as_str() == "jsonencode"
            && let Some(encoded) = call.args.get(0)
        {
            return self.expression(tree, encoded, argument.file);
        }
        match value.map(|(_, value)| names(value)).unwrap_or_default()[..] {
            ["data", DOCUMENT, name, "json" | "minified_json"] => module
                .named(SymbolKind::Data, &[DOCUMENT, name])
                .map(|document| self.document(document)),
            ["local", name] if may_follow && argument.word() == format!("local.{name}") => {
                let local = module
                    .named(SymbolKind::Local, &[name])
                    .and_then(|local| self.context.sources().nodes(local).last());
                local.map(|local| self.argument(local, false))
            }
            _ => {
                let text = self.attribute(argument);
                text.text().map(|json| {
                    Part::of_json(json, argument.text(whole.span), text.place.at(whole.span))
                })
            }
        }
        .unwrap_or(Part::unknown(whole))
    }

    /// Reads the value of an attribute.
    pub(super) fn attribute(self, attribute: Node<'_>) -> Part {
        match attribute.tree().filter(|_| !attribute.is_json()) {
            Some(tree) => self.expression(&tree, tree.expression(), attribute.file),
            None => Part::of_type(
                &self.context.value_of(attribute),
                Place::new(attribute.file, attribute.value_span()),
            ),
        }
    }

    fn expression(self, tree: &ValueTree<'_>, expression: &Expression, file: usize) -> Part {
        let expression = unwrapped(expression);
        let whole = Place::new(file, tree.span_of(expression));
        let value = match expression {
            Expression::String(text) => Value::Text(text.value().clone()),
            Expression::StringTemplate(template) => self.template(tree, template, file),
            Expression::HeredocTemplate(heredoc) => self.template(tree, &heredoc.template, file),
            Expression::Array(items) => {
                Value::List(items.iter().map(|item| self.expression(tree, item, file)).collect())
            }
            Expression::Object(object) if object.len() == keys(expression).count() => {
                let entries = keys(expression).map(|key| Entry {
                    key: key.name.to_owned(),
                    place: Place::new(file, tree.place(key.span)),
                    value: self.expression(tree, key.value, file),
                });
                Value::Object(entries.collect())
            }
            _ if matches!(names(expression)[..], ["aws_s3_bucket", _, "arn"])
                && !is_splat(expression) =>
            {
                Value::Text(format!("arn:{FIELD}:s3:::{FIELD}"))
            }
            _ => return Part::of_type(&self.context.type_at(file, whole.span), whole),
        };
        Part { place: whole, value }
    }

    fn template(self, tree: &ValueTree<'_>, template: &Template, file: usize) -> Value {
        let mut text = String::new();
        for element in template {
            match element {
                Element::Literal(literal) => text.push_str(literal.as_str()),
                Element::Directive(_) => return Value::Unknown,
                Element::Interpolation(interpolation) => {
                    let part = self.expression(tree, &interpolation.expr, file);
                    let is_field = || {
                        let reference = names(&interpolation.expr).join(".");
                        FIELDS.iter().any(|end| reference.ends_with(end))
                    };
                    match part.text().filter(|_| !part.place.is_secret) {
                        Some(known) => text.push_str(known),
                        None => text.push(if is_field() { FIELD } else { ANY }),
                    }
                }
            }
        }
        Value::Text(text)
    }

    /// Reads an `aws_iam_policy_document`. Other documents can replace its statements.
    pub(super) fn document(self, document: &Declaration) -> Part {
        let whole = Place::new(document.file, document.header);
        let items = self.context.sources().items(document);
        if items.iter().any(|item| item.name().starts_with("override_")) {
            return Part::unknown(whole);
        }
        let mut statements: Vec<Part> = blocks(&items, "statement")
            .into_iter()
            .map(|(block, is_dynamic)| self.statement(block).generated_if(is_dynamic))
            .collect();
        statements.push(Part::unknown(whole));
        let entry = Entry {
            key: "Statement".to_owned(),
            place: whole,
            value: Part { place: whole, value: Value::List(statements) },
        };
        Part { place: whole, value: Value::Object(vec![entry]) }
    }

    fn statement(self, block: Node<'_>) -> Part {
        let whole = Place::new(block.file, block.header());
        let items: Vec<Node<'_>> = block.items().iter().collect();
        let entry =
            |key: &str, value: Part| Entry { key: key.to_owned(), place: value.place, value };
        let object = |entries: Vec<Entry>| Part { place: whole, value: Value::Object(entries) };
        let argument = |block: Node<'_>, name: &str| {
            block.attribute(name).map(|attribute| self.attribute(attribute).into_set())
        };
        let mut entries: Vec<Entry> = ARGUMENTS
            .iter()
            .filter_map(|(name, key)| Some(entry(key, argument(block, name)?)))
            .collect();
        if block.attribute("effect").is_none() {
            entries.push(entry(
                "Effect",
                Part { place: whole, value: Value::Text("Allow".to_owned()) },
            ));
        }
        for (block_type, key) in [("principals", "Principal"), ("not_principals", "NotPrincipal")] {
            let all = blocks(&items, block_type);
            let by_type = all.iter().filter_map(|&(block, is_dynamic)| {
                let identifiers = argument(block, "identifiers")?.generated_if(is_dynamic);
                Some(entry(argument(block, "type")?.constant()?, identifiers))
            });
            if all.iter().any(|(_, is_dynamic)| !is_dynamic) {
                entries.push(entry(key, object(by_type.collect())));
            } else if !all.is_empty() {
                entries.push(entry(key, Part::unknown(whole)));
            }
        }
        let tests = blocks(&items, "condition")
            .into_iter()
            .filter_map(|(block, _)| argument(block, "test"));
        let operators =
            tests.filter_map(|test| Some(entry(test.constant()?, Part::unknown(test.place))));
        entries.push(entry("Condition", object(operators.collect())));
        object(entries)
    }
}

/// Returns the blocks of a type among items, each with whether a `dynamic` block generates it.
fn blocks<'t>(items: &[Node<'t>], block_type: &str) -> Vec<(Node<'t>, bool)> {
    let mut found = Vec::new();
    for item in items {
        if item.is(block_type) {
            found.extend(item.blocks(0).into_iter().map(|block| (block, false)));
        }
        for dynamic in item.dynamic_blocks().filter(|dynamic| dynamic.label.text == block_type) {
            found.extend(dynamic.generated().map(|block| (block, true)));
        }
    }

    found
}
