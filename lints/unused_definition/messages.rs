//! Messages of `unused-definition`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;
use crate::text::spelled;

/// Reports a definition that nothing refers to.
pub(crate) fn unused(span: Span, noun: &str, name: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("unused {noun} `{}`", spelled(name)))
        .help("use it or remove it")
}
