//! Messages about references in the expressions of Terraform modules.

use super::NAME;
use crate::diagnostic::edit::Fix;
use crate::diagnostic::name_remedies::name_remedy;
use crate::diagnostic::{Assumptions, Diagnostic};
use crate::span::Span;

/// Reports a single name that is not defined.
pub(crate) fn bare_name(span: Span, name: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("unknown name `{name}`"))
}

/// Reports a first name that Terraform reserves, such as the `output` in `output.id`.
pub(crate) fn reserved_root(span: Span, root: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("`{root}` is not available in the expressions of a module"))
        .help_if_any(name_remedy("terraform-root", root))
        .given(Assumptions::KNOWN_RELEASE)
}

/// Reports a word such as `var` without the names that must follow it. `missing` shows them, such as `TYPE.NAME`.
pub(crate) fn incomplete(span: Span, root: &str, missing: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("incomplete reference: expected `{root}.{missing}`"))
        .with_name_remedy("incomplete", root, Some(span))
}

/// Reports `each` or `count.index` in a block that lacks the `argument` for it, `for_each` or `count`.
pub(crate) fn not_repeated(span: Span, name: &str, argument: &str) -> Diagnostic {
    let message = format!("`{name}` is only available in a resource or module with `{argument}`");
    Diagnostic::new(NAME, span, message)
}

/// Reports `self` where there is no instance yet.
pub(crate) fn misplaced_self(span: Span) -> Diagnostic {
    let message = "`self` is only available in `provisioner`, `connection` and `postcondition`";
    Diagnostic::new(NAME, span, message)
}

/// Reports a reference that a provisioner with `when = destroy` cannot use.
pub(crate) fn in_destroy_provisioner(span: Span) -> Diagnostic {
    let message = "a destroy provisioner can only refer to `self`, `count.index` and `each.key`";
    Diagnostic::new(NAME, span, message).help(
        "store the value in an argument like `input` or `triggers`, then read it through `self`",
    )
}

/// Reports the `attribute` of a resource or module that has `argument`, and thus several instances. `own_key` is the
/// key of the current instance, if the block around the reference has the same `argument`.
pub(crate) fn missing_key(
    span: Span,
    (address, attribute): (&str, &str),
    argument: &str,
    own_key: Option<&str>,
) -> Diagnostic {
    let (key, all) = match argument {
        "count" => ("0", format!("{address}[*]")),
        _ => ("\"key\"", format!("values({address})[*]")),
    };
    let help = match own_key {
        Some(own_key) => {
            format!("write `{address}[{own_key}].{attribute}` for the matching instance")
        }
        None => format!(
            "write `{address}[{key}].{attribute}` for one instance, or `{all}.{attribute}` for all"
        ),
    };
    Diagnostic::new(NAME, span, format!("missing instance key: `{address}` has `{argument}`"))
        .help(help)
}

/// Reports an index on a resource or module with a single instance.
pub(crate) fn unexpected_key(span: Span, address: &str) -> Diagnostic {
    let message = format!("unexpected instance key: `{address}` has no `count` or `for_each`");
    Diagnostic::new(NAME, span, message).help("remove the key")
}

/// Reports a splat after the `address` of a resource or module with `for_each`.
pub(crate) fn splat_of_map(span: Span, address: Span) -> Diagnostic {
    Diagnostic::new(NAME, span, "a splat does not select the instances of `for_each`")
        .label("the instances are a map")
        .fix(Fix::call(address, "values"))
}

/// Reports a validation that does not use its variable.
pub(crate) fn unrelated_validation(span: Span, variable: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("the condition must refer to `{variable}`"))
}

/// Reports a precondition, a postcondition or an assertion without references.
pub(crate) fn constant_condition(span: Span) -> Diagnostic {
    Diagnostic::new(NAME, span, "the condition must refer to a value of the module")
}

/// Reports a reference to a provider configuration in an ordinary expression.
pub(crate) fn provider_as_value(span: Span) -> Diagnostic {
    Diagnostic::new(NAME, span, "a provider configuration is not a value")
        .help("move the setting to a local and use that in both places")
}
