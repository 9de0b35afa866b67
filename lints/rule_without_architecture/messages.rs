//! Messages of `rule-without-architecture`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;

/// Reports a rule that only contains `match`.
pub(crate) fn no_effect(span: Span) -> Diagnostic {
    Diagnostic::new(NAME, span, "this rule does not describe the resources that it matches")
        .code("RULE_NO_ARCHITECTURE")
        .help("add `as`, or a `context`, `relation`, `contribution` or `composition` block")
}
