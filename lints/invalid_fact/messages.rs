//! Messages of `invalid-fact`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;

/// Rootform's code.
pub(crate) const CODE: &str = "FACT_INVALID";

/// Reports a block that has both a label and `as`.
pub(crate) fn two_names(span: Span, block_type: &str, label: Span) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("`{block_type}` cannot have both a label and `as`"))
        .code(CODE)
        .related(label, "label")
        .help("remove the label if the name is defined elsewhere, otherwise remove `as`")
}

/// Reports a block that has neither a label nor `as`.
pub(crate) fn no_name(span: Span, block_type: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("missing name for `{block_type}`"))
        .code(CODE)
        .help(format!("add a label, or `as = {block_type}.name` if the name is defined elsewhere"))
}
