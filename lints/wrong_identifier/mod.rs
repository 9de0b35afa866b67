//! `wrong-identifier`: the name of a resource where its ID or ARN is needed, or the ID of another type.

mod changed;

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Fix;
use crate::lint::declare_lint;
use crate::providers::{Format, Member};
use crate::span::Span;
use crate::syntax::document::{Node, ValueTree};
use crate::syntax::parse::unwrapped;
use crate::terraform::identifiers::reference_names;
use crate::terraform::model::{Declaration, SymbolKind};
use crate::terraform::nested_blocks::attributes_in;
use crate::terraform::pass::{ModuleContext, ModulePass};
use crate::terraform::purpose::is_placeholder;
use crate::types::{Type, known_parts};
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

// Source of the prefixes: https://docs.aws.amazon.com/AWSEC2/latest/UserGuide/resource-ids.html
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
    changed::check(context);

    for declaration in context.module.declarations.iter().filter(|found| found.resource().is_some())
    {
        let type_name = declaration.symbol.type_name().unwrap_or_default();
        if type_name.starts_with("google_") && type_name.contains("_iam_") {
            check_members(declaration, context);
        }
        if !type_name.starts_with("aws_") {
            continue;
        }

        for argument in attributes_in(context.sources().items(declaration)) {
            check_argument(argument, context);
        }
    }
}

/// Reports the `email` of a service account as a member in Google Cloud, since it lacks `serviceAccount:`.
///
/// Source: <https://cloud.google.com/iam/docs/principal-identifiers>.
fn check_members(resource: &Declaration, context: &ModuleContext<'_>) {
    for name in ["member", "members"] {
        let Some(argument) = context.argument(resource, name) else { continue };
        check_references(argument, context, |found| {
            let is_email =
                found.resource_type == "google_service_account" && found.attribute == "email";
            is_email.then(|| wrong_attribute(found, "member", name))
        });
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

/// Reports a known value that is a name such as `"private"`, or the ID of a different resource type.
fn check_values(argument: Node<'_>, expected: &Identifier, context: &ModuleContext<'_>) {
    let Some(prefix) = expected.prefix else { return };
    let name = argument.name();

    let check = |string: &Type| {
        if let Some(found) = string.as_str().and_then(identifier_of) {
            let is_other = found.resource_type != expected.resource_type;
            return is_other.then(|| wrong_type(&name, expected, found.resource_type));
        }
        is_name(string, prefix).then(|| format!("`{name}` needs an ID that starts with `{prefix}`"))
    };
    for value in context.values_of(argument) {
        if let Some(message) = value.parts().chain([&*value]).find_map(check) {
            context.report_value(&value, Diagnostic::new(NAME, value.span, message));
        }
    }
}

/// Checks whether a string certainly has no ID with this prefix, and is not meant to be replaced. An ID can come
/// after an account, as in `123456789012/sg-0a1b2c3d`.
fn is_name(string: &Type, prefix: &str) -> bool {
    match (string.as_str(), string.text()) {
        (Some(text), _) => !text.is_empty() && !text.contains(prefix) && !is_placeholder(text),
        (None, Some(text)) => {
            // Whatever is unknown, an ID ends with its prefix and hexadecimal digits.
            let end = known_parts(text).next_back().unwrap_or_default();
            let before_digits = end.trim_end_matches(|digit: char| digit.is_ascii_hexdigit());
            !prefix.ends_with(before_digits) && !before_digits.contains(prefix)
        }
        (None, None) => false,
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

/// A reference to an attribute that identifies a resource or a data source, such as `aws_vpc.main.arn`.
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
        let is_identifier = match attribute {
            "id" | "arn" | "name" => resource_type.starts_with("aws_"),
            "email" => resource_type.starts_with("google_"),
            _ => false,
        };
        if !is_identifier {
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
