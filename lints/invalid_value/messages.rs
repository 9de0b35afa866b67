//! Messages of `invalid-value`. Other lints also use the messages about lists and accepted words.

pub(crate) use super::NAME;
use crate::diagnostic::edit::Edit;
use crate::diagnostic::{Diagnostic, Severity};
use crate::span::Span;
use crate::text::{self, listed, shorten, shorten_value};
use std::fmt::Arguments;

/// The error code that Rootform itself gives these mistakes.
pub(crate) const CODE: &str = "INVALID_VALUE";

fn error(span: Span, message: String) -> Diagnostic {
    Diagnostic::new(NAME, span, message).code(CODE)
}

/// Words that an attribute accepts.
#[derive(Clone, Copy)]
pub(crate) enum AcceptedWords<'a> {
    /// A similar word, which can replace the text at this span.
    Similar(&'a str, Span),
    /// One of these words.
    Words(&'a [&'a str]),
    /// Plain strings. The value contains an interpolation.
    NotInterpolated,
}

/// Reports a string that is not one of the words that the attribute `name` accepts.
pub(crate) fn unknown_word(
    span: Span,
    name: &str,
    value: &str,
    accepted: AcceptedWords<'_>,
) -> Diagnostic {
    let message = match value {
        "" => format!("`{name}` must not be empty"),
        _ => format!("invalid value `{}` for `{name}`", shorten_value(value)),
    };

    let diagnostic = Diagnostic::new(NAME, span, message);
    match accepted {
        AcceptedWords::Similar(suggestion, span) => diagnostic.suggest(span, suggestion),
        AcceptedWords::Words(words) => diagnostic.help(format!("use {}", listed(words, "or"))),
        AcceptedWords::NotInterpolated => diagnostic.help("write a plain string without `${…}`"),
    }
}

/// Reports a list without items.
pub(crate) fn empty_list(span: Span, name: &str) -> Diagnostic {
    // `attributes` is required in its block, so it cannot be removed alone.
    let parent = if name == "attributes" { "the block" } else { "the attribute" };
    error(span, format!("`{name}` must not be empty"))
        .help(format!("add an item or remove {parent}"))
}

/// Reports a value that is not a list. `example` shows how to write one.
pub(crate) fn not_a_list(span: Span, name: &str, example: &str) -> Diagnostic {
    error(span, format!("expected a list for `{name}`")).help(format!("write `{example}`"))
}

/// Reports a duplicate list item, which `removal` removes. The first occurrence is at `first`.
pub(crate) fn duplicate_item(
    span: Span,
    item: &str,
    first: Span,
    removal: Option<Edit>,
) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("`{}` is already in this list", shorten(item)))
        .related(first, "first occurrence")
        .help("remove the duplicate")
        .fix_from_help(removal.map(|edit| [edit]))
}

/// Reports a string that is not the path of an attribute.
pub(crate) fn attribute_path(span: Span, path: &str, reason: &str) -> Diagnostic {
    error(span, text::invalid("attribute path", path, reason))
        .help("write a path such as `id` or `metadata[0].name`")
}

/// Reports a string that is not a version.
pub(crate) fn version(span: Span, version: &str, reason: &str) -> Diagnostic {
    error(span, text::invalid("version", version, reason))
}

/// Reports a value that is not a constant string. `found` describes the value.
pub(crate) fn not_constant(span: Span, subject: Arguments<'_>, found: &str) -> Diagnostic {
    error(span, format!("expected a constant string for {subject}, found {found}"))
}

/// Reports a value that cannot be evaluated.
pub(crate) fn cannot_evaluate(span: Span, subject: Arguments<'_>, reason: &str) -> Diagnostic {
    error(span, format!("cannot evaluate {subject}: {reason}"))
}

/// Reports a value of the attribute `name` that does not have the `expected` form.
pub(crate) fn expected(span: Span, name: &str, expected: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("invalid value for `{name}`: expected {expected}"))
}

/// Reports a `text` in the attribute `name` that is not a valid regular expression.
pub(crate) fn not_a_pattern(span: Span, name: &str, text: &str) -> Diagnostic {
    let has_lookaround = ["(?!", "(?=", "(?<!", "(?<="].iter().any(|start| text.contains(start));
    let help = if has_lookaround {
        "Go has no lookaround; to exclude some errors, add a pattern that starts with `!`"
    } else {
        r"write `.*` for any text, and `\\` before a literal `*`, `(`, or `[`"
    };
    expected(span, name, "a regular expression").help(help)
}

/// Reports a runtime name of Nomad, with this `placeholder`, in a comparison that always has the same `result`.
pub(crate) fn compared_runtime_name(span: Span, placeholder: &str, result: bool) -> Diagnostic {
    let message = format!(
        "this comparison is always {result}: it uses the text `{}`, not its value",
        shorten(placeholder)
    );
    too_early(span, message)
}

/// Reports a runtime name of Nomad whose `placeholder` doesn't survive a call to `function`.
pub(crate) fn computed_runtime_name(span: Span, placeholder: &str, function: &str) -> Diagnostic {
    too_early(span, format!("`{function}` gets the text `{}`, not its value", shorten(placeholder)))
}

/// Reports a runtime name of Nomad, with this `placeholder`, as an operand that must have the `expected` type.
pub(crate) fn runtime_name_as_operand(span: Span, placeholder: &str, expected: &str) -> Diagnostic {
    let message = format!("expected {expected}, found the text `{}`", shorten(placeholder));
    Diagnostic { severity: Severity::Error, ..too_early(span, message) }
}

fn too_early(span: Span, message: String) -> Diagnostic {
    Diagnostic::new(NAME, span, message)
        .label("Nomad only fills this in at runtime")
        .help("use a `variable`, or compute the value in a `template` block")
        .likely_mistake()
}
