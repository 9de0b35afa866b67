//! Messages of `duplicate-block`.

pub(crate) use super::NAME;
use crate::diagnostic::{Diagnostic, Location};
use crate::span::Span;
use crate::text::in_body;

pub(crate) const CODE: &str = "DUPLICATE_BLOCK";

/// Reports a second block at `span` of a type that is allowed only once.
pub(crate) fn duplicate(
    block_type: &str,
    body: Option<&str>,
    first: Span,
    span: Span,
) -> Diagnostic {
    let message = format!("only one `{block_type}` block is allowed {}", in_body(body));
    Diagnostic::new(NAME, span, message)
        .related(first, "first block")
        .help("merge the blocks or remove one of them")
}

/// Reports a second block of a kind that a Terraform module can only have once, such as `backend`.
pub(crate) fn in_module(span: Span, noun: &str, first: Location) -> Diagnostic {
    let message = format!("only one {noun} block is allowed in a module");
    Diagnostic::new(NAME, span, message)
        .related_at(first, "first block")
        .help("merge the blocks or remove one of them")
}
