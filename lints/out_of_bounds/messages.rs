//! Messages of `out-of-bounds`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;

/// A limit that a value breaks, with its number as the schema writes it.
pub(crate) enum BrokenLimit {
    Min(String),
    Max(String),
}

/// Reports a value of the attribute `name` that breaks a `limit`. `unit`
/// is what the limit counts, if any. `found` is `None` if the value is sensitive.
pub(crate) fn out_of_bounds(
    span: Span,
    name: &str,
    limit: &BrokenLimit,
    unit: Option<&str>,
    found: Option<&str>,
) -> Diagnostic {
    let (relation, number) = match limit {
        BrokenLimit::Min(number) => ("at least", number),
        BrokenLimit::Max(number) => ("at most", number),
    };
    let requirement = match unit {
        None => format!("be {relation} {number}"),
        Some(unit) if number == "1" => format!("have {relation} 1 {unit}"),
        Some(unit) => format!("have {relation} {number} {unit}s"),
    };

    let message = match found {
        Some(found) => format!("`{name}` must {requirement}, found {found}"),
        None => format!("`{name}` must {requirement}"),
    };
    Diagnostic::new(NAME, span, message)
}
