//! Messages of `invalid-composition`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::span::{Name, Span};
use crate::suggest::similar_name;

/// Rootform's code.
pub(crate) const CODE: &str = "COMPOSITION_INVALID";

const START_HELP: &str = "start the path with `source` or with an earlier member";
const SORT_HELP: &str = "move each member below the one that it uses";

/// Correction for members that are used before they are declared.
pub(crate) enum OrderCorrection {
    /// Sort them with these edits.
    Sorted(Vec<Edit>),
    /// Sort them by hand, or with the fix of another diagnostic.
    Sortable,
    /// Change one of the paths, since the members refer to each other.
    Cycle,
}

fn error(span: Span, message: String) -> Diagnostic {
    Diagnostic::new(NAME, span, message).code(CODE)
}

/// Reports a member whose path starts with itself.
pub(crate) fn own_member(name: &Name<'_>) -> Diagnostic {
    error(name.span, format!("member `{}` refers to itself", name.text)).help(START_HELP)
}

/// Reports a member that is used before it is declared.
pub(crate) fn later_member(name: &Name<'_>, declared: Span, order: OrderCorrection) -> Diagnostic {
    let diagnostic =
        error(name.span, format!("member `{}` is used before it is declared", name.text))
            .related(declared, "declared here");
    match order {
        OrderCorrection::Sorted(edits) => diagnostic.fix(Fix::unsafe_edits(SORT_HELP, edits)),
        OrderCorrection::Sortable => diagnostic.help(SORT_HELP),
        OrderCorrection::Cycle => diagnostic.help("start one of the paths with `source`"),
    }
}

/// Reports a member that is not declared. `candidates` are the members that can be used.
pub(crate) fn unknown_member(name: &Name<'_>, candidates: &[&str]) -> Diagnostic {
    let diagnostic = error(name.span, format!("unknown member `{}`", name.text));
    match similar_name(&name.text, candidates) {
        Some(suggestion) => diagnostic.suggest(name.span, suggestion),
        None => diagnostic.help(START_HELP),
    }
}
