//! Messages of `wrong-type`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::span::Span;
use crate::text::shorten;
use std::fmt::Display;

/// Reports a value of the attribute `name` that does not match its type. `reason` contains the
/// expected and the actual type. `missing` is an example of a missing object attribute.
pub(crate) fn mismatch(span: Span, name: &str, reason: &str, missing: Option<&str>) -> Diagnostic {
    let diagnostic = Diagnostic::new(NAME, span, format!("wrong type for `{name}`: {reason}"));
    match missing {
        Some(example) => diagnostic.help(format!("add `{example}`")),
        None => diagnostic,
    }
}

/// Reports a part of an expression, such as "the condition", that has the wrong type.
pub(crate) fn mismatch_in_expression(
    span: Span,
    subject: &dyn Display,
    reason: &str,
) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("wrong type for {subject}: {reason}"))
}

/// Reports a conditional whose results have incompatible types. `types` is `None` if a result is secret.
pub(crate) fn branches(span: Span, types: Option<[&impl Display; 2]>) -> Diagnostic {
    let message = "the results of this conditional have incompatible types";
    let diagnostic = Diagnostic::new(NAME, span, message);
    let Some(types) = types else { return diagnostic };

    let [if_true, if_false] = types.map(|branch| shorten(&branch.to_string()));
    diagnostic.label(format!("`{if_true}` and `{if_false}`"))
}

/// Reports `null` as the value of a variable with `nullable = false`.
pub(crate) fn not_nullable(span: Span, name: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("variable `{name}` cannot be `null`"))
        .label("the variable has `nullable = false`")
}

/// Reports a list that Terragrunt passes to the variable `name`, which is a string.
pub(crate) fn list_as_text(span: Span, name: &str) -> Diagnostic {
    mismatch(span, name, "expected a string, found a list", None)
        .label("the module gets this list as text in JSON")
        .help("select one element, or write `jsonencode(…)` if that is intended")
        .likely_mistake()
}

/// Reports an input of a Terragrunt unit whose text Terraform cannot parse.
pub(crate) fn unparsable_input(span: Span, name: &str, is_string: bool) -> Diagnostic {
    let help = if is_string {
        "write `jsonencode(…)` around it, or give the variable `type = string`"
    } else {
        "`%{` starts a template directive there; the value needs `%%{`, which is written `%%%{` in quotes"
    };
    mismatch(
        span,
        name,
        "Terraform parses this input as an expression, and it is not a valid one",
        None,
    )
    .help(help)
    .quoting_no_secret()
}

/// Reports a name that is probably meant as a `literal`. It is a warning, since a program can define any variable.
pub(crate) fn bare_word(span: Span, word: &str, literal: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("`{word}` is read as the name of a variable"))
        .fix(Fix::unsafe_edits(format!("write `{literal}`"), [Edit::replace(span, literal)]))
        .likely_mistake()
}
