//! Messages of `contradictory-schema`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;
use crate::text::spelled;

/// Reports a default that one of the rules of its attribute rejects. The value may be secret.
pub(crate) fn invalid_default(span: Span, name: &str, rule: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("the default of `{}` breaks its `{rule}`", spelled(name)))
        .help("change the default, or the rule")
        .likely_mistake()
}

/// Reports an attribute or a block that no file can have in a valid way.
pub(crate) fn impossible(span: Span, name: &str, reason: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("no file can satisfy the rules of `{}`", spelled(name)))
        .help(reason)
        .likely_mistake()
}
