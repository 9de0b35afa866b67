//! Messages of `constant-condition` that need the dialects of a policy.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;
use crate::text::listed;

/// Reports a test that needs more than the `max_count` facts that the links of the `rules` can establish.
pub(crate) fn unreachable_count(span: Span, rules: &[String], max_count: i64) -> Diagnostic {
    let message = format!("this count is at most {max_count} for {}", listed(rules, "and"));
    Diagnostic::new(NAME, span, message)
        .label("a link finds one target at most, unless its `via` is a list")
        .help("lower the number, or target a rule whose link reads a list")
}
