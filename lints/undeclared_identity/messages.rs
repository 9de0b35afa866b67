//! Messages of `undeclared-identity`.

pub(crate) use super::NAME;
use crate::diagnostic::edit::Fix;
use crate::diagnostic::{Assumptions, Diagnostic};
use crate::span::Span;
use crate::suggest::{did_you_mean, similar_name};
use crate::text::listed;

const CODE: &str = "MATCH_IDENTITY_UNDECLARED";

/// Reports an attribute `path` that no `identity` of its `target`, such as "rule `bucket`", contains.
/// `declared` are the paths that the rules for the target declare.
pub(super) fn undeclared(span: Span, path: &str, target: &str, declared: &[&str]) -> Diagnostic {
    undeclared_for(NAME, span, path, target, declared).code(CODE)
}

/// Like [`undeclared`], for any `lint`.
pub(crate) fn undeclared_for(
    lint: &'static str,
    span: Span,
    path: &str,
    target: &str,
    declared: &[&str],
) -> Diagnostic {
    let message = format!("`{path}` is not declared in the `identity` of {target}");
    let diagnostic = Diagnostic::new(lint, span, message);

    if let Some(suggestion) = similar_name(path, declared) {
        let rename = Fix::rename(span, &format!("target.{suggestion}"));
        let fix = Fix { message: did_you_mean(suggestion), ..rename };
        return diagnostic.fix(fix).given(Assumptions::TYPO);
    }

    let help = if declared.is_empty() {
        format!("add `identity {{ attributes = [\"{path}\"] }}` to the rule")
    } else {
        format!("use {}, or add `\"{path}\"` to `attributes`", listed(declared, "or"))
    };
    diagnostic.help(help)
}

/// Reports an `identity` block with an `item` like `source.id`, whose links compare the `path` without that first name.
pub(super) fn item_with_root(span: Span, item: &str, path: &str) -> Diagnostic {
    Diagnostic::new(
        NAME,
        span,
        format!("links compare `{path}`, which this `identity` does not declare"),
    )
    .code(CODE)
    .help(format!("write `\"{path}\"` instead of `\"{item}\"`"))
}
