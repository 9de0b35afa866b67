//! Messages of `invalid-template`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::name_remedies::name_remedy;
use crate::span::Span;

/// Reports a syntax error at `position` in a template. If that line `has_directive`, it is not meant as plain text.
pub(crate) fn syntax(span: Span, position: &str, has_directive: bool) -> Diagnostic {
    let help = if has_directive {
        "write `%{ if … }` with `%{ endif }`, or `%{ for … in … }` with `%{ endfor }`"
    } else {
        "write `$${` and `%%{` for a literal `${` and `%{`"
    };
    Diagnostic::new(NAME, span, format!("syntax error in the template at `{position}`")).help(help)
}

/// Reports a variable at `position` in a template that the call does not set.
pub(crate) fn missing_variable(span: Span, name: &str, position: &str) -> Diagnostic {
    let message = format!("missing the template variable `{name}`, used at `{position}`");
    Diagnostic::new(NAME, span, message)
        .with_subjects([name])
        .help("set the variable, or write `$${` in the template for a literal `${`")
        .help_if_any(name_remedy("template-root", name))
}

/// Reports an expression at `position` in a template that fails. The name of the `lint` that found the
/// problem starts the message: `wrong-type` becomes "wrong type".
pub(crate) fn fails(span: Span, position: &str, lint: &str) -> Diagnostic {
    let kind = lint.replace('-', " ");
    Diagnostic::new(NAME, span, format!("{kind} in the template at `{position}`"))
}

/// Reports a call at `position` in a template of a function that only the calling file has. It is a warning, since the
/// call may be in a branch that is not taken.
pub(crate) fn foreign_function(span: Span, name: &str, position: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("a template cannot call `{name}`, used at `{position}`"))
        .with_subjects([name])
        .help("call it here, and pass the result as a variable")
        .likely_mistake()
}

/// Reports a `generate` block of Terragrunt whose code Terraform cannot parse.
pub(crate) fn generated_syntax(span: Span) -> Diagnostic {
    Diagnostic::new(NAME, span, "syntax error in the generated file")
}

/// Reports a `generate` block whose file starts with a signature that is not a comment for Terraform.
pub(crate) fn generated_signature(span: Span) -> Diagnostic {
    Diagnostic::new(
        NAME,
        span,
        "the signature of Terragrunt is a syntax error in the generated file",
    )
}
