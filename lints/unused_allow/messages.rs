//! Messages of `unused-allow`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix, Safety};
use crate::span::Span;
use crate::text::listed;

/// Reason why an `allow` comment is unused.
pub(crate) enum Reason {
    /// There is no diagnostic to suppress.
    NoDiagnostic,
    /// No item follows the comment.
    NoItem,
    /// The comments at these spans suppress the same diagnostics.
    Allowed(Vec<Span>),
}

/// Reports an `allow` whose names are all unused. `removal` removes it with its reason.
pub(crate) fn comment(span: Span, removal: Edit, safety: Safety, reason: Reason) -> Diagnostic {
    let diagnostic = Diagnostic::new(NAME, span, "unused `allow` comment");
    let fix = Fix { safety, ..Fix::safe("remove the comment", [removal]) };
    explained(diagnostic, reason).fix(fix)
}

/// Reports unused `names` in an `allow` comment. `removal` removes the names.
pub(crate) fn names(span: Span, names: &[&str], removal: Vec<Edit>, reason: Reason) -> Diagnostic {
    let them = if names.len() == 1 { "name" } else { "names" };
    let message = format!("unused {them} {} in `allow` comment", listed(names, "and"));
    explained(Diagnostic::new(NAME, span, message), reason)
        .fix(Fix::safe(format!("remove the {them}"), removal))
}

fn explained(diagnostic: Diagnostic, reason: Reason) -> Diagnostic {
    match reason {
        Reason::NoDiagnostic => diagnostic,
        Reason::NoItem => diagnostic.label("no item follows"),
        Reason::Allowed(places) => places.into_iter().fold(diagnostic, |diagnostic, place| {
            diagnostic.related(place, "already allowed here")
        }),
    }
}
