//! `wrong-identifier`: the name of a resource where its ID or ARN is needed, or the ID of another type.
//!
//! ```hcl
//! policy_arn = aws_iam_policy.reader.name # needs the `arn`
//! vpc_id     = aws_subnet.private.id      # needs an `aws_vpc`
//! subnet_id  = "private"                  # needs an ID that starts with `subnet-`
//! ```

mod changed;
mod changed_report;
mod changed_values;
mod contradictions;
mod dimensions;
mod group_names;
mod identifiers;
mod links;
mod references;

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Fix;
use crate::languages::rootform::passes::{ProviderPass, RootPass};
use crate::languages::terraform::constructs::nested_blocks::attributes_in;
use crate::languages::terraform::environments::placeholders::is_placeholder;
use crate::languages::terraform::model::Declaration;
use crate::languages::terraform::pass::{ModuleContext, ModulePass};
use crate::lint::declare_lint;
use crate::providers::SchemaMember;
use crate::semantic::types::{Type, known_parts};
use crate::syntax::document::Node;
use identifiers::AwsIdentifier;
use references::{IdentifierReference, visit_references};

declare_lint! {
    name: "wrong-identifier",
    group: Suspicious,
    summary: "mix-up between a resource's name, ID, and ARN",
    languages: [Terraform, Rootform],
    fix: Unsafe,
    traits: [HoldsUpgrades],
    passes: [
        ModulePass(check),
        RootPass(contradictions::check),
        RootPass(dimensions::check),
        ProviderPass(links::check),
    ],
}

fn check(context: &ModuleContext<'_>) {
    changed::check(context);
    changed_values::check(context);
    group_names::check(context);

    for declaration in &context.module.declarations {
        if declaration.resource().is_none() {
            continue;
        }

        let type_name = declaration.symbol.type_name().unwrap_or_default();
        if type_name.starts_with("google_") && type_name.contains("_iam_") {
            check_google_members(declaration, context);
        } else if type_name.starts_with("aws_") {
            for argument in attributes_in(context.sources().items(declaration)) {
                check_aws_argument(argument, context);
            }
        }
    }
}

/// Reports `member = google_service_account.app.email`, since the `email` lacks the prefix `serviceAccount:`.
///
/// Source: <https://cloud.google.com/iam/docs/principal-identifiers>.
fn check_google_members(resource: &Declaration, context: &ModuleContext<'_>) {
    for name in ["member", "members"] {
        let Some(argument) = context.argument(resource, name) else { continue };

        visit_references(argument, context, |reference| {
            if reference.resource_type == "google_service_account" && reference.attribute == "email"
            {
                context.report(argument.file, wrong_attribute(reference, "member", name));
            }
        });
    }
}

fn check_aws_argument(argument: Node<'_>, context: &ModuleContext<'_>) {
    let name = argument.name();
    let Some(expected) = AwsIdentifier::for_argument(&name) else {
        check_arn_argument(argument, &name, context);
        return;
    };
    if context.schema_of_argument(argument).is_none() {
        return;
    }

    check_values(argument, expected, context);
    visit_references(argument, context, |reference| {
        if let Some(diagnostic) = check_reference(reference, expected, &name) {
            context.report(argument.file, diagnostic);
        }
    });
}

/// Reports the `name` of a resource in an argument for which the schema demands an ARN.
fn check_arn_argument(argument: Node<'_>, name: &str, context: &ModuleContext<'_>) {
    // Fast path: searching the text first saves looking up the schema.
    if !argument.text(argument.value_span()).contains("name") {
        return;
    }
    if !context.schema_of_argument(argument).is_some_and(SchemaMember::needs_arn) {
        return;
    }

    visit_references(argument, context, |reference| {
        if reference.attribute == "name" {
            context.report(argument.file, wrong_attribute(reference, "arn", name));
        }
    });
}

/// Reports a known value that is a name such as `"private"`, or the ID of a different resource type.
fn check_values(argument: Node<'_>, expected: &AwsIdentifier, context: &ModuleContext<'_>) {
    // Only an ID of EC2 has a known form.
    if expected.prefix.is_none() {
        return;
    }
    let name = argument.name();

    for value in context.values_in_all_instances(argument) {
        // The value is a list of IDs, or a single ID.
        let mut strings = value.parts().chain([&*value]);
        if let Some(message) = strings.find_map(|string| describe_wrong_id(string, expected, &name))
        {
            context.report_value(&value, Diagnostic::new(NAME, value.span, message));
        }
    }
}

/// Returns the message for a string in an `argument`, if the string is not the `expected` kind of ID.
fn describe_wrong_id(string: &Type, expected: &AwsIdentifier, argument: &str) -> Option<String> {
    let prefix = expected.prefix?;

    match string.as_str().and_then(AwsIdentifier::for_id) {
        Some(actual) if actual.resource_type != expected.resource_type => {
            Some(wrong_type_message(argument, expected, actual.resource_type))
        }
        None if lacks_id(string, prefix) => {
            Some(format!("`{argument}` needs an ID that starts with `{prefix}`"))
        }
        _ => None,
    }
}

/// Checks whether a string certainly has no ID with this prefix, and is not meant to be replaced. An ID can come
/// after an account, as in `123456789012/sg-0a1b2c3d`.
fn lacks_id(string: &Type, prefix: &str) -> bool {
    if let Some(text) = string.as_str() {
        return !text.is_empty() && !text.contains(prefix) && !is_placeholder(text);
    }

    // In `"${var.stage}-private"`, only the end is known. But an ID ends with its prefix and hexadecimal digits.
    let Some(partly_known) = string.text() else { return false };
    let end = known_parts(partly_known).next_back().unwrap_or_default();
    let before_digits = end.trim_end_matches(|digit: char| digit.is_ascii_hexdigit());
    !prefix.ends_with(before_digits) && !before_digits.contains(prefix)
}

/// Checks a reference in an `argument` that needs the `expected` identifier.
fn check_reference(
    reference: &IdentifierReference<'_>,
    expected: &AwsIdentifier,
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
    if !AwsIdentifier::exists_for_type(reference.resource_type) {
        return None;
    }

    let message = wrong_type_message(argument, expected, reference.resource_type);
    Some(Diagnostic::new(NAME, reference.address_span, message))
}

/// Creates the diagnostic for a reference to the right resource, in an `argument` that needs another attribute of it.
fn wrong_attribute(
    reference: &IdentifierReference<'_>,
    needed_attribute: &str,
    argument: &str,
) -> Diagnostic {
    let IdentifierReference { attribute, attribute_span: span, .. } = *reference;
    let message = format!(
        "`{argument}` needs the `{needed_attribute}` of the resource, found its `{attribute}`"
    );
    Diagnostic::new(NAME, span, message).fix(Fix::rename(span, needed_attribute))
}

/// Returns the message for an `argument` that gets the identifier of a resource of the `actual_type`.
fn wrong_type_message(argument: &str, expected: &AwsIdentifier, actual_type: &str) -> String {
    format!("`{argument}` needs an `{}`, found an `{actual_type}`", expected.resource_type)
}
