//! Messages of `invalid-expression`. Other lints also use the messages about JSON strings.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::span::{Name, Span};

/// Rootform's code.
pub(crate) const CODE: &str = "INVALID_EXPRESSION";

fn error(span: Span, message: String) -> Diagnostic {
    Diagnostic::new(NAME, span, message).code(CODE)
}

/// Reports an expression that is not allowed in the condition `attribute`. `found` is a noun such
/// as "a list".
pub(crate) fn unsupported(span: Span, attribute: &str, found: &str, help: &str) -> Diagnostic {
    error(span, format!("`{attribute}` cannot contain {found}")).help(help)
}

/// Reports a function call in `where`.
pub(crate) fn call(span: Span) -> Diagnostic {
    unsupported(span, "where", "a function call", "compare attributes of `source` with literals")
}

/// Reports a call in `where` of a function that only assertions have.
pub(crate) fn query(span: Span) -> Diagnostic {
    unsupported(span, "where", "a function call", "call it in the `assert` of a policy")
}

/// Reports a boolean literal in the wrong case, such as `True`.
pub(crate) fn boolean_case(name: &Name<'_>, suggestion: &str) -> Diagnostic {
    error(name.span, format!("unknown name `{}`", name.text)).suggest(name.span, suggestion)
}

/// Reports a JSON string that is not a single `${…}`. `found` describes its contents, such as "text
/// after `}`".
pub(crate) fn not_wrapped(span: Span, attribute: &str, found: &str) -> Diagnostic {
    error(span, format!("expected a single `${{…}}` for `{attribute}`, found {found}"))
}

/// Reports a JSON string whose `text` is an expression without `${…}`, as in `"where": "source.port == 80"`.
pub(crate) fn plain_text(span: Span, attribute: &str, text: &str) -> Diagnostic {
    let diagnostic = not_wrapped(span, attribute, "plain text");

    // The text may be a part of a template or contain escapes, so wrapping it could change its meaning.
    if text.contains(['$', '%', '\\']) {
        return diagnostic;
    }

    // "{source.port == 80}"
    if text.starts_with('{') && text.ends_with('}') {
        let edit = Edit::insert(span.start as usize + 1, "$");
        return diagnostic.fix(Fix::unsafe_edits("add `$` before the brace", [edit]));
    }

    // Other single words are not valid expressions.
    if matches!(text, "true" | "false") || text.contains(['.', '(', '=', '<', '>', '!']) {
        return diagnostic.fix(wrap_in_interpolation(span, text));
    }
    diagnostic
}

/// Returns the unsafe fix that puts `${…}` around the `text` of the JSON string at `span`.
pub(crate) fn wrap_in_interpolation(span: Span, text: &str) -> Fix {
    Fix::unsafe_edits("write the expression in `${…}`", [Edit::replace(span, interpolated(text))])
}

/// Returns the JSON string that has `code` in `${…}`.
pub(crate) fn interpolated(code: &str) -> String {
    format!("\"${{{code}}}\"")
}

/// Reports a JSON string with a syntax error.
pub(crate) fn malformed(span: Span, attribute: &str, reason: &str) -> Diagnostic {
    error(span, format!("invalid expression in `{attribute}`: {reason}"))
}
