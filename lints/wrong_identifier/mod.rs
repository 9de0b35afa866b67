//! `wrong-identifier`: the name of an AWS resource where its ARN is needed, or the ID of another type.

use crate::diagnostic::Diagnostic;
use crate::edit::Fix;
use crate::lint::declare_lint;
use crate::providers::{Format, Member};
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

/// An attribute of one type of resources, and the arguments that take it.
struct Identifier {
    resource_type: &'static str,
    attribute: &'static str,
    /// The text before the hexadecimal digits, if it is an ID of EC2.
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
    let expected = BY_ARGUMENT.get(&*name).copied();
    // Any other argument is only wrong with the `name` of a resource.
    if expected.is_none() && !argument.text(argument.value_span()).contains("name") {
        return;
    }
    let Some(member) = context.schema_of_argument(argument) else { return };

    if let Some(expected) = expected {
        check_values(argument, expected, context);
    } else if !needs_arn(member) {
        return;
    }

    let Some(tree) = argument.tree().filter(|_| !argument.is_json()) else { return };
    let references: Vec<&Expression> = match unwrapped(tree.expression()) {
        Expression::Array(elements) => elements.iter().collect(),
        single => vec![single],
    };
    for reference in references {
        if let Some(diagnostic) =
            check_reference(unwrapped(reference), &tree, &name, expected, context)
        {
            context.report(argument.file, diagnostic);
        }
    }
}

fn needs_arn(member: &Member) -> bool {
    member.rules().is_some_and(|rules| rules.format == Some(Format::Arn))
}

/// Reports a known ID, such as `"subnet-0a1b2c3d"`, in an argument for another type of resources.
fn check_values(argument: Node<'_>, expected: &Identifier, context: &ModuleContext<'_>) {
    if expected.prefix.is_none() {
        return;
    }

    for value in context.values_of(argument) {
        let texts = value.parts().chain([&*value]).filter_map(Type::as_str);
        let mut found = texts.filter_map(identifier_of);
        if let Some(found) = found.find(|found| found.resource_type != expected.resource_type) {
            let message = wrong_type(&argument.name(), expected, found.resource_type);
            context.report_value(&value, Diagnostic::new(NAME, value.span, message));
        }
    }
}

/// Returns the kind of an ID of EC2, which has 8 or 17 digits after its prefix.
fn identifier_of(text: &str) -> Option<&'static Identifier> {
    let (word, digits) = text.split_at(text.find('-')? + 1);
    if !matches!(digits.len(), 8 | 17) || !digits.bytes().all(|digit| digit.is_ascii_hexdigit()) {
        return None;
    }
    IDENTIFIERS.iter().find(|identifier| identifier.prefix == Some(word))
}

/// Checks a reference such as `aws_vpc.main.arn` in the argument `name`. Without an `expected` identifier,
/// the argument needs an ARN.
fn check_reference(
    reference: &Expression,
    tree: &ValueTree<'_>,
    name: &str,
    expected: Option<&Identifier>,
    context: &ModuleContext<'_>,
) -> Option<Diagnostic> {
    let (kind, type_name, label, found) = match reference_names(reference)?[..] {
        ["data", type_name, label, found] => (SymbolKind::Data, type_name, label, found),
        [type_name, label, found] => (SymbolKind::Resource, type_name, label, found),
        _ => return None,
    };
    if !type_name.starts_with("aws_") || !matches!(found, "id" | "arn" | "name") {
        return None;
    }
    context.module.named(kind, &[type_name, label])?;

    let traversal = reference.as_traversal()?;
    let TraversalOperator::GetAttr(attribute) = traversal.operators.last()?.value() else {
        return None;
    };
    let span = tree.span_of(attribute);
    let rename = |needed: &str| {
        let message = format!("`{name}` needs the `{needed}` of the resource, found its `{found}`");
        Some(Diagnostic::new(NAME, span, message).fix(Fix::rename(span, needed)))
    };

    let Some(expected) = expected else {
        return if found == "name" { rename("arn") } else { None };
    };
    if expected.resource_type == type_name {
        // The `id` of a log group is its name.
        let is_right = found == expected.attribute || found == "id";
        return if is_right { None } else { rename(expected.attribute) };
    }

    // Other types, such as `aws_default_vpc`, can have the right ID.
    IDENTIFIERS.iter().find(|identifier| identifier.resource_type == type_name)?;
    let last_of_address = &traversal.operators[usize::from(kind == SymbolKind::Data)];
    let address = tree.span_of(&traversal.expr).to(tree.span_of(last_of_address));
    Some(Diagnostic::new(NAME, address, wrong_type(name, expected, type_name)))
}

fn wrong_type(argument: &str, expected: &Identifier, found: &str) -> String {
    format!("`{argument}` needs an `{}`, found an `{found}`", expected.resource_type)
}
