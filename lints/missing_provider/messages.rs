//! Messages of `missing-provider`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;

/// Reports a dialect that has rules but no `provider`.
pub(crate) fn missing(span: Span) -> Diagnostic {
    Diagnostic::new(NAME, span, "missing `provider` block in a dialect with rules")
        .code("PROVIDER_REQUIRED")
        .help("add a block such as `provider \"hashicorp/aws\" { version = \">= 5.0.0\" }`")
}
