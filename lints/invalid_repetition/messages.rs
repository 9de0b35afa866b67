//! Messages of `invalid-repetition`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::span::Span;

/// Reports an invalid value of `count`.
pub(crate) fn count(span: Span, reason: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("invalid `count`: {reason}"))
}

/// Reports a condition as the value of `count`.
pub(crate) fn boolean_count(span: Span) -> Diagnostic {
    count(span, "expected a number, found a boolean")
}

/// Returns the fix that turns `count = var.on` into `count = var.on ? 1 : 0`.
pub(crate) fn convert_to_count(condition: Span) -> Fix {
    Fix::unsafe_edits("add `? 1 : 0`", [Edit::insert(condition.end as usize, " ? 1 : 0")])
}

/// Reports an invalid value of `for_each`, in any type of block.
pub(crate) fn iteration(span: Span, reason: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("invalid `for_each`: {reason}"))
}

/// Reports the `for_each` of a resource or a module that is not a map or a set of strings. `found`
/// describes its value.
pub(crate) fn for_each(span: Span, found: &str) -> Diagnostic {
    iteration(span, &format!("expected a map or a set of strings, found {found}"))
}
