//! Reads policies from expressions, and from the blocks of `aws_iam_policy_document`.
//!
//! The values come from inference. The syntax of list and object literals is only walked so that each
//! element gets its own span.

use super::part::{PolicyEntry, PolicyPart, PolicyPlace, PolicyValue};
use crate::id::FileId;
use crate::syntax::document::{Node, ValueTree};
use crate::syntax::parse::{keys, unwrapped};
use crate::terraform::identifiers::{arn_form, plain_reference, reference_names};
use crate::terraform::model::{Declaration, Module, SymbolKind};
use crate::terraform::nested_blocks::{NestedBlock, blocks_of_type};
use crate::terraform::pass::{ModuleContext, ScenarioInstance};
use crate::types::{NoScope, Type, infer};
use hcl_edit::expr::Expression;

/// The type of the data source that builds a policy from blocks.
pub(super) const POLICY_DOCUMENT: &str = "aws_iam_policy_document";

/// The arguments of a `statement` block, each with its key in JSON.
const STATEMENT_ARGUMENTS: [(&str, &str); 6] = [
    ("sid", "Sid"),
    ("effect", "Effect"),
    ("actions", "Action"),
    ("not_actions", "NotAction"),
    ("resources", "Resource"),
    ("not_resources", "NotResource"),
];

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
            module.named(SymbolKind::Data, &[POLICY_DOCUMENT, name])
        }
        ["local", name] if plain_reference(value).is_some() => {
            module.named(SymbolKind::Local, &[name])
        }
        _ => None,
    }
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
        Self { instance: self.context.in_scenario(declaration, self.instance.id.scenario), ..self }
    }

    /// Reads the policy in an attribute whose value is a text in JSON.
    pub(super) fn read_policy(self, argument: Node<'_>) -> PolicyPart {
        if let Some(source) = defining_declaration(argument, self.context.module) {
            if source.symbol.kind == SymbolKind::Data {
                return self.for_declaration(source).read_document();
            }
            // Only one local value is followed, since local values can form a cycle.
            if self.instance.declaration.symbol.kind != SymbolKind::Local
                && let Some(local) = self.context.sources().nodes(source).last()
            {
                return self.for_declaration(source).read_policy(local);
            }
        }

        // policy = jsonencode({ … })
        if let Some(tree) = native_tree(argument)
            && let Expression::FuncCall(call) = unwrapped(tree.expression())
            && call.name.name.as_str() == "jsonencode"
            && let Some(encoded) = call.args.get(0)
        {
            return self.read_expression(&tree, encoded, argument.file);
        }

        // Any other expression, such as a heredoc, is evaluated to a string and parsed as JSON.
        let span = argument.value_span();
        let value = self.read_attribute(argument);
        match value.text() {
            Some(json) => PolicyPart::of_json(json, argument.text(span), value.place.at(span)),
            None => PolicyPart::unknown(PolicyPlace::new(argument.file, span)),
        }
    }

    /// Reads the value of an attribute as it is. A string is not parsed as JSON.
    fn read_attribute(self, attribute: Node<'_>) -> PolicyPart {
        if let Some(tree) = native_tree(attribute) {
            return self.read_expression(&tree, tree.expression(), attribute.file);
        }
        let place = PolicyPlace::new(attribute.file, attribute.value_span());
        PolicyPart::of_type(&self.instance.value_of(attribute), place)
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
            _ => return PolicyPart::of_type(&self.infer_value(tree, expression, place), place),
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
        let constant = || {
            infer(&mut NoScope, expression, tree.source(), &|span| tree.span_in_file(span)).value
        };
        let value = self.instance.value_at(place.file, place.span).unwrap_or_else(constant);

        // The value of a reference such as `aws_s3_bucket.logs.arn` is unknown, but its form is known.
        match arn_form(expression) {
            Some(form) if !value.is_present() && is_of_resource(expression) => Type::partial(form),
            _ => value,
        }
    }

    /// Reads the instance as an `aws_iam_policy_document`.
    pub(super) fn read_document(self) -> PolicyPart {
        let source = self.instance.declaration;
        let place = PolicyPlace::new(source.file, source.header);
        let items = self.context.sources().items(source);
        // An argument such as `override_policy_documents` can replace any statement.
        if items.iter().any(|item| item.name().starts_with("override_")) {
            return PolicyPart::unknown(place);
        }

        let mut statements = Vec::new();
        for block in blocks_of_type(&items, "statement") {
            statements.push(self.read_statement(block.node).in_block(&block));
        }
        // `source_policy_documents` can add further statements.
        statements.push(PolicyPart::unknown(place));

        let statements = PolicyPart { place, value: PolicyValue::List(statements) };
        PolicyPart { place, value: PolicyValue::Object(vec![entry("Statement", statements)]) }
    }

    /// Reads a `statement` block as the object that the provider writes for it. For example,
    /// `statement { actions = ["s3:*"] }` becomes `{ "Action": ["s3:*"], "Effect": "Allow", "Condition": {} }`.
    fn read_statement(self, block: Node<'_>) -> PolicyPart {
        let place = PolicyPlace::new(block.file, block.header());
        let items: Vec<Node<'_>> = block.items().iter().collect();

        let mut entries = Vec::new();
        for (name, key) in STATEMENT_ARGUMENTS {
            // An argument that is `null` is not set.
            if let Some(value) = self.read_block_argument(block, name)
                && !value.is_null()
            {
                entries.push(entry(key, value));
            }
        }
        if entries.iter().all(|entry| entry.key != "Effect") {
            entries.push(entry(
                "Effect",
                PolicyPart { place, value: PolicyValue::Text("Allow".to_owned()) },
            ));
        }

        for (block_type, key) in [("principals", "Principal"), ("not_principals", "NotPrincipal")] {
            let principals = blocks_of_type(&items, block_type);
            if !principals.is_empty() {
                entries.push(entry(key, self.read_principals(&principals, place)));
            }
        }

        entries.push(entry("Condition", self.read_conditions(&items, place)));
        PolicyPart { place, value: PolicyValue::Object(entries) }
    }

    /// Reads the `condition` blocks among the `items` of a statement. Only their operators are checked, so each
    /// operator gets an unknown value.
    fn read_conditions(self, items: &[Node<'_>], place: PolicyPlace) -> PolicyPart {
        let mut operators = Vec::new();
        for condition in blocks_of_type(items, "condition") {
            if let Some(test) = self.read_block_argument(condition.node, "test")
                && let Some(operator) = test.constant()
            {
                operators.push(entry(operator, PolicyPart::unknown(test.place)));
            }
        }
        PolicyPart { place, value: PolicyValue::Object(operators) }
    }

    /// Reads `principals` blocks as an object with the identifiers of each type.
    fn read_principals(self, blocks: &[NestedBlock<'_>], place: PolicyPlace) -> PolicyPart {
        // `dynamic` blocks can have no elements, so the statement may have no principals at all.
        if blocks.iter().all(|block| block.is_dynamic) {
            return PolicyPart::unknown(place);
        }

        let mut by_type = Vec::new();
        for block in blocks {
            if let Some(identifiers) = self.read_block_argument(block.node, "identifiers")
                && let Some(principal_type) = self.read_block_argument(block.node, "type")
                && let Some(principal_type) = principal_type.constant()
            {
                by_type.push(entry(principal_type, identifiers.in_block(block)));
            }
        }
        PolicyPart { place, value: PolicyValue::Object(by_type) }
    }

    /// Reads an argument of a block in a policy document. Its lists are sets, so duplicates are removed.
    fn read_block_argument(self, block: Node<'_>, name: &str) -> Option<PolicyPart> {
        Some(self.read_attribute(block.attribute(name)?).into_set())
    }
}

/// Checks whether an expression refers to a resource or a data source of AWS. A variable can be `null` or a list.
fn is_of_resource(expression: &Expression) -> bool {
    match reference_names(expression).as_deref() {
        Some(["data", type_name, ..] | [type_name, ..]) => type_name.starts_with("aws_"),
        _ => false,
    }
}

/// Returns the tree of the value of an attribute, unless the attribute is in JSON.
fn native_tree(attribute: Node<'_>) -> Option<ValueTree<'_>> {
    if attribute.is_json() { None } else { attribute.tree() }
}

/// Creates an entry whose key is not written in the source, and is therefore reported at its value.
fn entry(key: &str, value: PolicyPart) -> PolicyEntry {
    PolicyEntry { key: key.to_owned(), place: value.place, value }
}
