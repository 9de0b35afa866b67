//! Messages of `duplicate-attribute`.

pub(crate) use super::NAME;
use crate::diagnostic::{Diagnostic, Location};
use crate::span::{Name, Span};

/// Reports an attribute at `span` that is already set at `first`.
pub(crate) fn duplicate(name: &str, first: Span, span: Span) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("attribute `{name}` is already set"))
        .code("HCL_PARSE")
        .related(first, "first set here")
        .help("remove one of them")
}

/// Reports an argument in a Packer build that the definition of its source sets at `first`.
pub(crate) fn set_in_source(name: &Name<'_>, first: Location) -> Diagnostic {
    Diagnostic::new(NAME, name.span, format!("attribute `{}` is already set", name.text))
        .related_at(first, "first set here")
        .help("a build cannot override its source; remove it from the source, and set it in each build")
}

/// The help for a repeated top-level object in a file for Consul.
pub(crate) const CONSUL_HELP: &str =
    "Consul reads all of them; remove the `=` from each, since blocks can be repeated";
