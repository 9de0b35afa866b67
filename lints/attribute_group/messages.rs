//! Messages of `attribute-group`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;
use crate::text::{in_body, listed};

/// Reports a body at `span` that sets none of the attributes `names`, one of which is required.
pub(crate) fn missing(span: Span, names: &[String], body: Option<&str>) -> Diagnostic {
    let message = format!("missing attribute {} {}", listed(names, "or"), in_body(body));
    Diagnostic::new(NAME, span, message).with_subjects(names).help("add one of them")
}

/// Reports two of the attributes `names`, only one of which can be set.
pub(crate) fn several(first: Span, second: Span, names: &[String]) -> Diagnostic {
    let message = format!("only one of {} can be set", listed(names, "and"));
    Diagnostic::new(NAME, second, message)
        .related(first, "first set here")
        .help("remove all but one of them")
}
