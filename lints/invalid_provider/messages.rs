//! Messages of `invalid-provider`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::span::Span;
use crate::text;

/// Help for a provider without a label.
pub(crate) const LABEL_HELP: &str = "add the source address as a label, such as `hashicorp/aws`";

fn error(span: Span, message: String) -> Diagnostic {
    Diagnostic::new(NAME, span, message).code("PROVIDER_INVALID")
}

/// Reports a label that is not a source address.
pub(crate) fn address(span: Span, address: &str, reason: &str) -> Diagnostic {
    error(span, text::invalid("provider address", address, reason))
        .help("write `namespace/type` or `host/namespace/type`, such as `hashicorp/aws`")
}

/// Returns the help for a provider with a `source` attribute. `address` is its value, if that is a valid address.
pub(crate) fn source_help(address: Option<&str>) -> String {
    let address = address.unwrap_or("NAMESPACE/TYPE");
    format!("the label is the address: write `provider \"{address}\"` with only a `version` inside")
}

/// Reports an invalid version constraint. `reason` describes the invalid part.
pub(crate) fn constraint(span: Span, reason: String) -> Diagnostic {
    error(span, reason).help("write constraints such as `>= 1.4.0, < 2.0.0`")
}

/// Reports a valid constraint that allows no version.
pub(crate) fn contradictory(span: Span, constraint: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("no version satisfies `{}`", text::shorten(constraint)))
        .help("change or remove a clause, since all of them must hold")
        .likely_mistake()
}

/// Reports a version without an operator. `inner` is the span of its text.
pub(crate) fn version_only(span: Span, version: &str, inner: Span) -> Diagnostic {
    let exact = format!("= {version}");
    let title = format!("write `{exact}` to allow only this version");
    error(span, format!("missing operator before `{version}`"))
        .fix(Fix::unsafe_edits(title, [Edit::replace(inner, exact)]))
}
