//! `wrong-identifier`: the name of an AWS resource where its ARN is needed, or the ID of another type.

use crate::diagnostic::Diagnostic;
use crate::edit::Fix;
use crate::lint::declare_lint;
use crate::providers::{Format, Member};
use crate::span::Span;
use crate::syntax::document::{Node, ValueTree};
use crate::syntax::parse::unwrapped;
use crate::terraform::identifiers::reference_names;
use crate::terraform::model::SymbolKind;
use crate::terraform::pass::{ModuleContext, ModulePass};
use crate::types::Type;
use foldhash::HashMap;
use hcl_edit::expr::{Expression, TraversalOperator};
use std::sync::LazyLock;

declare_lint! {
    name: "wrong-identifier",
    group: Suspicious,
    summary: "name, ID or ARN of a resource where another one is needed",
    languages: [Terraform],
    fix: Unsafe,
    passes: [ModulePass(check)],
}

/// An attribute that identifies a resource, such as the `id` of an `aws_vpc`, and the arguments that need it.
struct Identifier {
    resource_type: &'static str,
    attribute: &'static str,
    /// For an ID of EC2, the text before the hexadecimal digits, such as `vpc-`.
    prefix: Option<&'static str>,
    arguments: &'static [&'static str],
}

const fn id(
    resource_type: &'static str,
    prefix: &'static str,
    arguments: &'static [&'static str],
) -> Identifier {
    Identifier { resource_type, attribute: "id", prefix: Some(prefix), arguments }
}

static IDENTIFIERS: [Identifier; 7] = [
    id("aws_vpc", "vpc-", &["vpc_id", "peer_vpc_id"]),
    id("aws_subnet", "subnet-", &["subnet_id", "subnet_ids"]),
    id(
        "aws_security_group",
        "sg-",
        &[
            "security_group_id",
            "security_group_ids",
            "source_security_group_id",
            "vpc_security_group_ids",
        ],
    ),
    id("aws_route_table", "rtb-", &["route_table_id", "route_table_ids"]),
    id("aws_nat_gateway", "nat-", &["nat_gateway_id"]),
    id("aws_network_acl", "acl-", &["network_acl_id"]),
    Identifier {
        resource_type: "aws_cloudwatch_log_group",
        attribute: "name",
        prefix: None,
        arguments: &["log_group_name"],
    },
];

/// The identifier that each argument takes, by the name of the argument.
static BY_ARGUMENT: LazyLock<HashMap<&str, &Identifier>> = LazyLock::new(|| {
    let mut identifiers = HashMap::default();
    for identifier in &IDENTIFIERS {
        identifiers.extend(identifier.arguments.iter().map(|name| (*name, identifier)));
    }
    identifiers
});

fn check(context: &ModuleContext<'_>) {
    let is_of_aws = |type_name: &str| type_name.starts_with("aws_");
    for declaration in &context.module.declarations {
        if !declaration.symbol.type_name().is_some_and(is_of_aws)
            || declaration.resource().is_none()
        {
            continue;
        }

        let mut pending = context.sources().items(declaration);
        while let Some(item) = pending.pop() {
            if item.is_block() {
                pending.extend(item.items().iter());
            } else {
                check_argument(item, context);
            }
        }
    }
}

fn check_argument(argument: Node<'_>, context: &ModuleContext<'_>) {
    let name = argument.name();
    if let Some(expected) = BY_ARGUMENT.get(&*name) {
        if context.schema_of_argument(argument).is_some() {
            check_values(argument, expected, context);
            check_references(argument, context, |found| check_identifier(found, expected, &name));
        }
        return;
    }

    // An argument that is not in the table is only reported if it needs an ARN and gets a `name`. Searching
    // the text first saves looking up the schema.
    if argument.text(argument.value_span()).contains("name")
        && context.schema_of_argument(argument).is_some_and(needs_arn)
    {
        check_references(argument, context, |found| {
            (found.attribute == "name").then(|| wrong_attribute(found, "arn", &name))
        });
    }
}

/// Applies `check` to the reference that is the value of an argument, or to each one in its list, and reports
/// the results.
fn check_references(
    argument: Node<'_>,
    context: &ModuleContext<'_>,
    check: impl Fn(&IdentifierReference<'_>) -> Option<Diagnostic>,
) {
    let Some(tree) = argument.tree().filter(|_| !argument.is_json()) else { return };
    let values: Vec<&Expression> = match unwrapped(tree.expression()) {
        Expression::Array(elements) => elements.iter().collect(),
        single => vec![single],
    };

    for value in values {
        if let Some(reference) = IdentifierReference::parse(unwrapped(value), &tree, context)
            && let Some(diagnostic) = check(&reference)
        {
            context.report(argument.file, diagnostic);
        }
    }
}

fn needs_arn(member: &Member) -> bool {
    member.rules().is_some_and(|rules| rules.format == Some(Format::Arn))
}

/// Reports a known ID, such as `"subnet-0a1b2c3d"`, in an argument for a different resource type.
fn check_values(argument: Node<'_>, expected: &Identifier, context: &ModuleContext<'_>) {
    if expected.prefix.is_none() {
        return;
    }

    for value in context.values_of(argument) {
        let texts = value.parts().chain([&*value]).filter_map(Type::as_str);
        let mut types = texts.filter_map(identifier_of).map(|identifier| identifier.resource_type);
        if let Some(found) = types.find(|found| *found != expected.resource_type) {
            let message = wrong_type(&argument.name(), expected, found);
            context.report_value(&value, Diagnostic::new(NAME, value.span, message));
        }
    }
}

/// Returns the kind of an ID of EC2, which has 8 or 17 digits after its prefix.
fn identifier_of(text: &str) -> Option<&'static Identifier> {
    let (prefix, digits) = text.split_at(text.find('-')? + 1);
    if !matches!(digits.len(), 8 | 17) || !digits.bytes().all(|digit| digit.is_ascii_hexdigit()) {
        return None;
    }
    IDENTIFIERS.iter().find(|identifier| identifier.prefix == Some(prefix))
}

/// A reference to the `id`, `arn` or `name` of an AWS resource or data source, such as `aws_vpc.main.arn`.
struct IdentifierReference<'e> {
    resource_type: &'e str,
    /// The span of `aws_vpc.main` or `data.aws_vpc.main`.
    address_span: Span,
    attribute: &'e str,
    attribute_span: Span,
}

impl<'e> IdentifierReference<'e> {
    /// Returns `None` for any other expression, and if the module does not define the resource.
    fn parse(
        expression: &'e Expression,
        tree: &ValueTree<'_>,
        context: &ModuleContext<'_>,
    ) -> Option<Self> {
        let (kind, resource_type, label, attribute) = match reference_names(expression)?[..] {
            ["data", type_name, label, attribute] => {
                (SymbolKind::Data, type_name, label, attribute)
            }
            [type_name, label, attribute] => (SymbolKind::Resource, type_name, label, attribute),
            _ => return None,
        };
        if !resource_type.starts_with("aws_") || !matches!(attribute, "id" | "arn" | "name") {
            return None;
        }
        context.module.named(kind, &[resource_type, label])?;

        // `reference_names` skips indexes, so the last step can be one, as in `aws_vpc.main.id[0]`.
        let traversal = expression.as_traversal()?;
        let TraversalOperator::GetAttr(last_name) = traversal.operators.last()?.value() else {
            return None;
        };

        // After `data`, the label is the second step. After the type of a resource, it is the first.
        let label_step = match kind {
            SymbolKind::Data => &traversal.operators[1],
            _ => &traversal.operators[0],
        };
        Some(Self {
            resource_type,
            address_span: tree.span_of(&traversal.expr).to(tree.span_of(label_step)),
            attribute,
            attribute_span: tree.span_of(last_name),
        })
    }
}

/// Checks a reference in an `argument` that needs the `expected` identifier.
fn check_identifier(
    reference: &IdentifierReference<'_>,
    expected: &Identifier,
    argument: &str,
) -> Option<Diagnostic> {
    if reference.resource_type == expected.resource_type {
        // `id` is right for all types: the `id` of a log group is its name.
        if reference.attribute == expected.attribute || reference.attribute == "id" {
            return None;
        }
        return Some(wrong_attribute(reference, expected.attribute, argument));
    }

    // A type that is not in the table, such as `aws_default_vpc`, can have the right ID.
    if !IDENTIFIERS.iter().any(|identifier| identifier.resource_type == reference.resource_type) {
        return None;
    }

    let message = wrong_type(argument, expected, reference.resource_type);
    Some(Diagnostic::new(NAME, reference.address_span, message))
}

fn wrong_attribute(
    reference: &IdentifierReference<'_>,
    needed: &str,
    argument: &str,
) -> Diagnostic {
    let IdentifierReference { attribute: found, attribute_span: span, .. } = *reference;
    let message = format!("`{argument}` needs the `{needed}` of the resource, found its `{found}`");
    Diagnostic::new(NAME, span, message).fix(Fix::rename(span, needed))
}

fn wrong_type(argument: &str, expected: &Identifier, found: &str) -> String {
    format!("`{argument}` needs an `{}`, found an `{found}`", expected.resource_type)
}
