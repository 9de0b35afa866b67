//! Messages of `reference-in-string` for Bake.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::span::Span;

/// Reports `$name` at `span`, where `${name}` is meant.
pub(crate) fn without_braces(span: Span, name: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("missing braces in `${name}`"))
        .label("this is literal text, not an interpolation")
        .fix(Fix::unsafe_edits("add the braces", [Edit::replace(span, format!("${{{name}}}"))]))
}
