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
    let requirement = match unit {
        None => format!("be {limit}"),
        Some(unit) if limit.ends_with(" 1") => format!("have {limit} {unit}"),
        Some(unit) => format!("have {limit} {unit}s"),
    };
    let message = match found {
        Some(found) => format!("`{name}` must {requirement}, found {found}"),
        None => format!("`{name}` must {requirement}"),
    };
    Diagnostic::new(NAME, span, message)
}
