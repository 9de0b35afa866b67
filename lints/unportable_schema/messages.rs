//! Messages of `unportable-schema`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;

/// Reports the import at `span` of a schema that has another draft than the importing one.
pub(crate) fn mixed_drafts(span: Span) -> Diagnostic {
    Diagnostic::new(NAME, span, "hcl-schema ignores the draft of an imported schema")
        .label("this schema has another draft")
        .help("give both schemas the same `__schema`")
        .advice()
}
