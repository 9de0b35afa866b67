//! Messages of `out-of-bounds`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;

/// Reports a value of the attribute `name` that violates its `limit`, such as "at most 5". `unit`
/// is what the limit counts, if any. `found` is `None` if the value is sensitive.
pub(crate) fn out_of_bounds(
    span: Span,
    name: &str,
    limit: &str,
    unit: Option<&str>,
    found: Option<&str>,
) -> Diagnostic {
    let found = found.map(|found| format!(", found {found}")).unwrap_or_default();
    let message = match unit {
        None => format!("`{name}` must be {limit}{found}"),
        Some(unit) => {
            let plural = if limit.ends_with(" 1") { "" } else { "s" };
            format!("`{name}` must have {limit} {unit}{plural}{found}")
        }
    };
    Diagnostic::new(NAME, span, message)
}
