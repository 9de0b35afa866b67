//! Messages of `contradictory-target`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;

/// Reports a `rules` list in which no rule matches the other filters. `reasons` explain this for
/// some of the rules.
pub(crate) fn contradictory(span: Span, filters: &str, reasons: Vec<(Span, String)>) -> Diagnostic {
    let diagnostic = Diagnostic::new(NAME, span, format!("no rule in this list matches {filters}"))
        .code("POLICY_TARGET_CONTRADICTORY")
        .help(format!("list other rules or change {filters}"));
    reasons
        .into_iter()
        .fold(diagnostic, |diagnostic, (rule, reason)| diagnostic.related(rule, reason))
}

/// Returns the reason for a rule of another dialect.
pub(crate) fn other_dialect() -> String {
    "not in `dialects`".to_owned()
}

/// Returns the reason for a rule with a different concept or none.
pub(crate) fn other_concept(concept: Option<&str>) -> String {
    match concept {
        Some(concept) => format!("has the concept `{concept}`"),
        None => "has no concept".to_owned(),
    }
}
