//! Messages of `unknown-function`.

pub(crate) use super::NAME;
use crate::diagnostic::{Assumptions, Diagnostic};
use crate::span::Span;

/// Reports a call of an unknown function. The fix replaces its name with the `suggestion`.
pub(crate) fn unknown(span: Span, name: &str, suggestion: Option<&str>) -> Diagnostic {
    let diagnostic = Diagnostic::new(NAME, span, format!("unknown function `{name}`"))
        .given(Assumptions::KNOWN_RELEASE);
    match suggestion {
        Some(suggestion) => diagnostic.suggest(span, suggestion),
        None => diagnostic,
    }
}

/// Reports a call to a function that Terraform 0.15 removed. `example` shows the call to write instead.
pub(crate) fn removed(span: Span, name: &str, example: &str) -> Diagnostic {
    unknown(span, name, None)
        .help(format!("Terraform 0.15 removed it; write `{example}`"))
        .given(Assumptions::TERRAFORM_0_15)
}

/// Reports a function of a provider that the module does not require.
pub(crate) fn undeclared_provider(span: Span, name: &str) -> Diagnostic {
    let message = format!("unknown provider `{name}` in the name of a function");
    Diagnostic::new(NAME, span, message).help("add it to `required_providers`")
}

/// Reports a call in a custom lint whose result would never be known.
pub(crate) fn not_evaluated(span: Span, name: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("`rf` does not evaluate `{name}`"))
        .help("the condition would never be known; use another function")
}

/// Reports a call to one of Terragrunt's functions in the code that a `generate` block writes for Terraform.
pub(crate) fn of_terragrunt(span: Span, name: &str, interpolation: &str) -> Diagnostic {
    unknown(span, name, None)
        .help(format!(
            "only Terragrunt has this function; interpolate it in `contents` as `{interpolation}`"
        ))
        .with_subjects([name])
        .quoting_no_secret()
}
