//! Messages of `unused-allow`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix, Safety};
use crate::span::Span;
use crate::text::listed;

/// Reason why an `allow` comment is unused.
pub(crate) enum UnusedAllowReason {
    /// There is no diagnostic to suppress.
    NoDiagnostic,
    /// No item follows the comment.
    NoItem,
    /// The comments at these spans suppress the same diagnostics.
    Allowed(Vec<Span>),
}

/// Reports an `allow` whose names are all unused. `removal` removes it, together with the explanation after it.
pub(crate) fn comment(
    span: Span,
    removal: Edit,
    safety: Safety,
    reason: UnusedAllowReason,
) -> Diagnostic {
    let diagnostic = Diagnostic::new(NAME, span, "unused `allow` comment");
    let fix = Fix::new("remove the comment", safety, [removal]);
    with_reason(diagnostic, reason).fix(fix)
}

/// Reports unused `names` in an `allow` comment. `removal` removes the names.
pub(crate) fn names(
    span: Span,
    names: &[&str],
    removal: Vec<Edit>,
    reason: UnusedAllowReason,
) -> Diagnostic {
    let noun = if names.len() == 1 { "name" } else { "names" };
    let message = format!("unused {noun} {} in `allow` comment", listed(names, "and"));
    with_reason(Diagnostic::new(NAME, span, message), reason)
        .fix(Fix::safe(format!("remove the {noun}"), removal))
}

/// Adds the label or the related places that show the reason.
fn with_reason(mut diagnostic: Diagnostic, reason: UnusedAllowReason) -> Diagnostic {
    match reason {
        UnusedAllowReason::NoDiagnostic => diagnostic,
        UnusedAllowReason::NoItem => diagnostic.label("no item follows"),
        UnusedAllowReason::Allowed(comments) => {
            for comment in comments {
                diagnostic = diagnostic.related(comment, "already allowed here");
            }
            diagnostic
        }
    }
}
