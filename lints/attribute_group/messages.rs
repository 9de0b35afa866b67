//! Messages of `attribute-group`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;
use crate::text::{in_body, listed};

/// The most names that a headline lists.
const MAX_NAMES: usize = 3;

/// Reports a body at `span` that sets none of the attributes `names`, one of which is required.
pub(crate) fn missing(span: Span, names: &[String], body: Option<&str>) -> Diagnostic {
    let (alternatives, body) = (listed(names, "or"), in_body(body));
    let diagnostic = if names.len() <= MAX_NAMES {
        Diagnostic::new(NAME, span, format!("missing attribute {alternatives} {body}"))
            .help("add one of them")
    } else {
        Diagnostic::new(NAME, span, format!("missing one of {} attributes {body}", names.len()))
            .help(format!("add {alternatives}"))
    };
    diagnostic.with_subjects(names)
}

/// Reports two of the attributes `names`, only one of which can be set.
pub(crate) fn several(first: Span, second: Span, names: &[String]) -> Diagnostic {
    let message = format!("only one of {} can be set", listed(names, "and"));
    Diagnostic::new(NAME, second, message)
        .related(first, "first set here")
        .help("remove all but one of them")
}
