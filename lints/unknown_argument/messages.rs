//! Messages of `unknown-argument`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;
use crate::text::spelled;

/// The label of an input of a Terraform module that has no variable for it.
pub(crate) const UNDECLARED: &str = "the module does not declare this variable";

/// Returns the label of a Terragrunt input that the module in `directory` has no variable for.
pub(crate) fn ignored_by(directory: &str) -> String {
    format!("module `{directory}` has no such variable, so this input is ignored")
}

/// Reports a value for a variable that is not declared. This is a warning, since the tool ignores the value.
pub(crate) fn ignored(span: Span, name: &str, suggestion: Option<&str>) -> Diagnostic {
    let diagnostic = Diagnostic::new(NAME, span, format!("unknown variable `{}`", spelled(name)))
        .likely_mistake();
    match suggestion {
        Some(suggestion) => diagnostic.suggest(span, suggestion),
        None => diagnostic.help("declare the variable or remove the value"),
    }
}

/// Like [`ignored`], for a value in a variable file or in `inputs`. Without a similar name, it is usually left over,
/// or meant for another module.
pub(crate) fn ignored_input(span: Span, name: &str, suggestion: Option<&str>) -> Diagnostic {
    ignored(span, name, suggestion).advice_if(suggestion.is_none())
}

/// Reports an argument in an example that the module in `directory` does not have.
pub(crate) fn unknown_in_example(
    span: Span,
    name: &str,
    directory: &str,
    suggestion: Option<&str>,
) -> Diagnostic {
    let message = format!("the module in `{directory}` has no variable `{}`", spelled(name));
    let diagnostic = Diagnostic::new(NAME, span, message).likely_mistake();
    match suggestion {
        Some(suggestion) => diagnostic.suggest(span, suggestion),
        None => diagnostic.help("update the example, with its `source` and its version"),
    }
}

/// Reports a value that a Terragrunt stack passes to a source, but that the source does not read. The source
/// reads a value with a `similar` name, which is not set.
pub(crate) fn unread_stack_value(span: Span, name: &str, similar: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("the source does not read the value `{}`", spelled(name)))
        .suggest(span, similar)
}
