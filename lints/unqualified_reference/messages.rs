//! Messages of `unqualified-reference`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::span::Span;

/// Reports a reference without a dialect in a policy, such as `concept.function`. `owner` is the only dialect
/// that defines such a symbol, if that is known.
pub(crate) fn unqualified(span: Span, reference: &str, owner: Option<&str>) -> Diagnostic {
    let example = owner.unwrap_or("aws");
    let diagnostic = Diagnostic::new(NAME, span, format!("missing dialect in `{reference}`"))
        .code("POLICY_REFERENCE_UNQUALIFIED")
        .help(format!("add the name of a dialect, such as `{example}.{reference}`"));

    let Some(owner) = owner else { return diagnostic };
    let edit = Edit::insert(span.start as usize, format!("{owner}."));
    diagnostic.fix(Fix::unsafe_edits(format!("write `{owner}.{reference}`"), [edit]))
}
