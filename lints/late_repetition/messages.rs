//! Messages of `late-repetition`. They are warnings, since a plan works once the needed resource exists.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;

const LABEL: &str = "depends on a resource that might not exist yet";

/// Reports a `count` that depends on a resource that the same plan creates.
pub(crate) fn count(span: Span) -> Diagnostic {
    Diagnostic::new(NAME, span, "`count` is only known after apply")
        .label(LABEL)
        .help("use a value known at plan time, like a `bool` variable")
        .likely_mistake()
}

/// Reports a `for_each` whose keys depend on a resource that the same plan creates.
pub(crate) fn keys(span: Span) -> Diagnostic {
    Diagnostic::new(NAME, span, "the keys of `for_each` are only known after apply")
        .label(LABEL)
        .help("use a map with static keys and move the computed parts to its values")
        .likely_mistake()
}

/// Reports the `id` of an import that depends on a resource that the same plan creates.
pub(crate) fn import_id(span: Span) -> Diagnostic {
    Diagnostic::new(NAME, span, "the `id` of the import is only known after apply")
        .label(LABEL)
        .help("write the ID, or read it with a data source")
        .likely_mistake()
}
