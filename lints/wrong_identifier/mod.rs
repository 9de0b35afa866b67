//! `wrong-identifier`: the name of an AWS resource where its ARN is needed, or the ID of another type.

use crate::diagnostic::Diagnostic;
use crate::edit::Fix;
use crate::lint::declare_lint;
use crate::providers::{Format, Member};
use crate::span::Span;
use crate::terraform::model::{Reference, Usage};
use crate::terraform::pass::{ModuleContext, ModulePass};

declare_lint! {
    name: "wrong-identifier",
    group: Suspicious,
    summary: "name, ID or ARN of a resource where another one is needed",
    languages: [Terraform],
    fix: Unsafe,
    passes: [ModulePass(check)],
}

/// Arguments that take one attribute of one type of resources: their names, the type and the attribute.
const EXPECTED: [(&[&str], &str, &str); 7] = [
    (&["vpc_id", "peer_vpc_id"], "aws_vpc", "id"),
    (&["subnet_id", "subnet_ids"], "aws_subnet", "id"),
    (
        &[
            "security_group_id",
            "security_group_ids",
            "source_security_group_id",
            "vpc_security_group_ids",
        ],
        "aws_security_group",
        "id",
    ),
    (&["route_table_id", "route_table_ids"], "aws_route_table", "id"),
    (&["nat_gateway_id"], "aws_nat_gateway", "id"),
    (&["network_acl_id"], "aws_network_acl", "id"),
    (&["log_group_name"], "aws_cloudwatch_log_group", "name"),
];

fn check(context: &ModuleContext<'_>) {
    for (file, reference) in context.references().all() {
        if reference.usage == Usage::Value
            && let Some(diagnostic) = judge(reference, file, context)
        {
            context.report(file, diagnostic);
        }
    }
}

/// Returns the span of the attribute that a reference ends with, if that is an identifier.
fn identifier(text: &str, reference: &Reference) -> Option<Span> {
    let rest = &text[reference.span.end as usize..];
    let after_key =
        rest.strip_prefix('[').map_or(Some(rest), |key| Some(key.split_once(']')?.1))?;
    let name = after_key.strip_prefix('.')?;
    let length = ["id", "arn", "name"].iter().find(|known| name.starts_with(**known))?.len();
    let start = text.len() - name.len();
    name[length..]
        .starts_with([',', ']', ' ', '\r', '\n'])
        .then(|| Span::new(start, start + length))
}

/// Returns the argument of a provider whose value is the reference at `span`, or a list with it.
fn argument<'a>(span: Span, file: usize, context: &'a ModuleContext<'_>) -> Option<&'a Member> {
    let body = context.sources().valid_document(file)?.top_level_of_file(file);
    let (attribute, _) = body.attribute_around(span)?;
    let is_element =
        || attribute.elements().is_some_and(|all| all.iter().any(|element| element.span() == span));
    context.schema_of_argument(attribute).filter(|_| attribute.value_span() == span || is_element())
}

fn judge(reference: &Reference, file: usize, context: &ModuleContext<'_>) -> Option<Diagnostic> {
    let text = context.sources().text(file);
    let span = identifier(text, reference)?;
    let found = &text[span.range()];
    let type_name = reference.symbol.type_name().filter(|name| name.starts_with("aws_"))?;
    let own = EXPECTED.iter().find(|(_, known, _)| *known == type_name);
    // Finding the argument takes a while, and most lines show that it is the right one.
    let line = text[..span.start as usize].rsplit('\n').next()?.trim_start();
    let is_plainly_right = |(names, _, attribute): &(&[&str], &str, &str)| {
        found == *attribute && names.iter().any(|name| line.starts_with(name))
    };
    if (found != "name" && own.is_none()) || own.is_some_and(is_plainly_right) {
        return None;
    }
    let member = argument(reference.span.to(span), file, context)?;
    let name = &*member.name;
    let rename = |attribute: &str| {
        let message =
            format!("`{name}` needs the `{attribute}` of the resource, found its `{found}`");
        Diagnostic::new(NAME, span, message).fix(Fix::rename(span, attribute))
    };
    match EXPECTED.iter().find(|(names, ..)| names.contains(&name)) {
        // The `id` of a log group is its name.
        Some((_, expected, attribute)) if *expected == type_name => {
            (found != *attribute && found != "id").then(|| rename(attribute))
        }
        Some((_, expected, _)) => own.map(|_| {
            let message = format!("`{name}` needs an `{expected}`, found an `{type_name}`");
            Diagnostic::new(NAME, reference.span, message)
        }),
        None => {
            (found == "name" && member.rules()?.format == Some(Format::Arn)).then(|| rename("arn"))
        }
    }
}
