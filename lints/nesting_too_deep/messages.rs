//! Messages of `nesting-too-deep`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;
use crate::text::grouped;

/// Reports a bracket, block or template at `span` that is nested more than `max` levels deep.
pub(crate) fn too_deep(span: Span, max: usize) -> Diagnostic {
    let message = format!("more than {} levels of nesting", grouped(max));
    Diagnostic::new(NAME, span, message)
        .code("NESTING_TOO_DEEP")
        .help("reduce the nesting; this is the limit of `rf`, so not all of the file was checked")
}
