//! Messages of `missing-companion`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;

/// Reports the attribute `name`, which requires the missing attribute `other`.
pub(crate) fn missing(span: Span, name: &str, other: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("`{name}` requires `{other}`"))
        .with_subjects([other])
        .help(format!("add `{other}` or remove `{name}`"))
}
