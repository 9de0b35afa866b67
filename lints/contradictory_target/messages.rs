//! Messages of `contradictory-target`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;
use crate::text::listed;

/// Reports a `rules` list in which no rule matches the other filters. `reasons` explain this for
/// some of the rules.
pub(crate) fn contradictory(span: Span, filters: &str, reasons: Vec<(Span, String)>) -> Diagnostic {
    let message = format!("no rule in this list matches {filters}");
    let mut diagnostic = Diagnostic::new(NAME, span, message)
        .code("POLICY_TARGET_CONTRADICTORY")
        .help(format!("list other rules or change {filters}"));

    for (rule, reason) in reasons {
        diagnostic = diagnostic.related(rule, reason);
    }
    diagnostic
}

/// Reports the concept of a target that no rule of these dialects has.
pub(crate) fn unassigned(span: Span, concept: &str, dialects: &[&str]) -> Diagnostic {
    let message = format!("no rule of {} has the concept `{concept}`", listed(dialects, "or"));
    selects_nothing(span, message).help("use another concept, or assign it to a rule with `as`")
}

/// Reports the concept of a dialect that `dialects` does not list.
pub(crate) fn excluded_owner(span: Span, concept: &str, owner: &str) -> Diagnostic {
    selects_nothing(span, format!("only rules of `{owner}` can have the concept `{concept}`"))
        .help(format!("add `\"{owner}\"` to `dialects`, or use another concept"))
}

fn selects_nothing(span: Span, message: String) -> Diagnostic {
    Diagnostic::new(NAME, span, message).label("selects nothing").warning()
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
