//! Reads the policy in an argument such as `policy = jsonencode({ … })`.
//!
//! The values come from inference. The syntax of list and object literals is only walked so that each
//! element gets its own span.

use super::part::{PolicyEntry, PolicyPart, PolicyPlace, PolicyValue};
use crate::id::FileId;
use crate::languages::terraform::constructs::identifiers::{
    partial_arn_text, plain_reference, reference_names,
};
use crate::languages::terraform::model::{Declaration, Module, ReferencedAddress, SymbolKind};
use crate::languages::terraform::pass::{ModuleContext, ScenarioInstance};
use crate::semantic::types::{NoScope, Type, infer};
use crate::syntax::document::{Node, ValueTree};
use crate::syntax::parse::{first_argument, keys, unwrapped};
use hcl_edit::expr::Expression;

/// The type of the data source that builds a policy from blocks.
pub(super) const POLICY_DOCUMENT: &str = "aws_iam_policy_document";

/// Returns the declaration that an argument refers to, if its whole value is `local.NAME` or the JSON of a
/// policy document, such as `data.aws_iam_policy_document.NAME.json`.
pub(super) fn defining_declaration<'m>(
    argument: Node<'_>,
    module: &'m Module,
) -> Option<&'m Declaration> {
    let tree = native_tree(argument)?;
    let value = unwrapped(tree.expression());

    match reference_names(value)?[..] {
        ["data", POLICY_DOCUMENT, name, "json" | "minified_json"] => {
            module.find_by_names(SymbolKind::Data, &[POLICY_DOCUMENT, name])
        }
        ["local", name] if plain_reference(value).is_some() => {
            module.find_by_names(SymbolKind::Local, &[name])
        }
        _ => None,
    }
}

/// Returns the `aws_iam_policy_document` whose JSON is the value of an argument, directly or through a local value.
pub(super) fn defining_document<'a>(
    argument: Node<'_>,
    context: &ModuleContext<'a>,
) -> Option<&'a Declaration> {
    let mut definition = defining_declaration(argument, context.module)?;
    if definition.symbol.kind == SymbolKind::Local {
        let local = context.sources().nodes(definition).last()?;
        definition = defining_declaration(local, context.module)?;
    }
    (definition.symbol.kind == SymbolKind::Data).then_some(definition)
}

/// Reads the policies in one instance of a declaration.
#[derive(Clone, Copy)]
pub(super) struct PolicyReader<'c, 'a> {
    pub(super) context: &'c ModuleContext<'a>,
    pub(super) instance: ScenarioInstance<'a>,
}

impl<'a> PolicyReader<'_, 'a> {
    /// Returns the reader for another declaration in the same scenario.
    fn for_declaration(self, declaration: &'a Declaration) -> Self {
        Self {
            instance: self.context.single_instance_in(declaration, self.instance.id.scenario),
            ..self
        }
    }

    /// Reads the policy in an attribute whose value is a text in JSON.
    pub(super) fn read_policy(self, argument: Node<'_>) -> PolicyPart {
        if let Some(definition) = defining_declaration(argument, self.context.module) {
            // policy = data.aws_iam_policy_document.NAME.json
            if definition.symbol.kind == SymbolKind::Data {
                return self.for_declaration(definition).read_document();
            }

            // policy = local.NAME
            // Only one local value is followed, since local values can form a cycle.
            if self.instance.declaration.symbol.kind != SymbolKind::Local
                && let Some(local) = self.context.sources().nodes(definition).last()
            {
                return self.for_declaration(definition).read_policy(local);
            }
        }

        // policy = jsonencode({ … })
        if let Some(tree) = native_tree(argument)
            && let Some(encoded) = first_argument(unwrapped(tree.expression()), "jsonencode")
        {
            return self.read_expression(&tree, encoded, argument.file);
        }

        // Any other expression, such as a heredoc, is evaluated to a string and parsed as JSON.
        let span = argument.value_span();
        let value = self.read_attribute(argument);
        match value.text() {
            Some(json) => PolicyPart::parse_json(json, argument.text(span), value.place.at(span)),
            None => PolicyPart::unknown(PolicyPlace::new(argument.file, span)),
        }
    }

    /// Reads the value of an attribute as it is. A string is not parsed as JSON.
    pub(super) fn read_attribute(self, attribute: Node<'_>) -> PolicyPart {
        if let Some(tree) = native_tree(attribute) {
            return self.read_expression(&tree, tree.expression(), attribute.file);
        }
        let place = PolicyPlace::new(attribute.file, attribute.value_span());
        PolicyPart::from_inferred(&self.instance.value_of(attribute), place)
    }

    /// Reads an expression in `tree`. The elements of literal lists and objects keep their own spans.
    fn read_expression(
        self,
        tree: &ValueTree<'_>,
        expression: &Expression,
        file: FileId,
    ) -> PolicyPart {
        let expression = unwrapped(expression);
        let place = PolicyPlace::new(file, tree.span_of(expression));

        let value = match expression {
            Expression::String(text) => PolicyValue::Text(text.value().clone()),
            Expression::Array(items) => PolicyValue::List(
                items.iter().map(|item| self.read_expression(tree, item, file)).collect(),
            ),
            // `keys` skips computed keys, so this only matches objects whose keys are all literals.
            Expression::Object(object) if object.len() == keys(expression).count() => {
                let entries = keys(expression).map(|key| PolicyEntry {
                    key: key.name.to_owned(),
                    place: PolicyPlace::new(file, tree.span_in_file(key.span)),
                    value: self.read_expression(tree, key.value, file),
                });
                PolicyValue::Object(entries.collect())
            }
            _ => {
                return PolicyPart::from_inferred(
                    &self.infer_value(tree, expression, place),
                    place,
                );
            }
        };
        PolicyPart { place, value }
    }

    /// Returns the inferred value of the `expression` at `place`.
    fn infer_value(
        self,
        tree: &ValueTree<'_>,
        expression: &Expression,
        place: PolicyPlace,
    ) -> Type {
        // Inference skips attributes that only have literals.
        let infer_literal = || {
            infer(&mut NoScope, expression, tree.source(), &|span| tree.span_in_file(span)).value
        };
        let value = self.instance.value_at(place.file, place.span).unwrap_or_else(infer_literal);

        // The value of a reference such as `aws_s3_bucket.logs.arn` is unknown, but its form is known.
        if let Some(form) = partial_arn_text(expression)
            && !value.is_present()
            && refers_to_aws_object(expression)
        {
            return Type::partial(form);
        }
        value
    }
}

/// Checks whether an expression refers to a resource or a data source of AWS. Only then is its `arn` certainly a
/// string: `var.bucket.arn` could be `null` or a list.
fn refers_to_aws_object(expression: &Expression) -> bool {
    let address = expression.as_traversal().and_then(ReferencedAddress::of_traversal);
    address.and_then(|address| address.type_name).is_some_and(|name| name.starts_with("aws_"))
}

/// Returns the tree of the value of an attribute, unless the attribute is in JSON.
fn native_tree(attribute: Node<'_>) -> Option<ValueTree<'_>> {
    if attribute.is_json() { None } else { attribute.tree() }
}
