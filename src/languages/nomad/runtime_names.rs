//! The names that a Nomad client fills in when it runs a task. Until then they are text, so they can't be numbers.
//!
//! ```hcl
//! static = "${NOMAD_META_port}" # rejected when the job is parsed
//! count  = "${REPLICAS}"        # a placeholder for a script
//! ```

use crate::diagnostic::Diagnostic;
use crate::languages::table_checker::TableItem;
use crate::messages::wrong_type;
use crate::schema::types::Type as SchemaType;
use crate::semantic::types::ValueReference;
use crate::span::Span;
use crate::syntax::document::ValueRef;
use crate::syntax::literal::{bare, group, span_of};
use crate::syntax::token::{Token, TokenKind};
use crate::syntax::unwrap::RUNTIME_ROOTS;

/// Reports a `reference` to a runtime name that makes up the text of a numeric `attribute`, or a part of it.
pub(super) fn check_as_number(
    attribute: TableItem<'_>,
    reference: &ValueReference<'_>,
) -> Option<Diagnostic> {
    let is_runtime_name =
        RUNTIME_ROOTS.contains(&reference.root) || reference.root.starts_with("NOMAD_");
    if !is_runtime_name || !matches!(attribute.rules?.of, SchemaType::Number) {
        return None;
    }

    let ValueRef::Native(value) = attribute.value()? else { return None };
    let span = reference.span_to(reference.steps.len());
    if span_of(bare(value)) != span && !is_interpolated_in(bare(value), span) {
        return None;
    }

    let reason = "expected a number, found a name that Nomad only fills in at runtime";
    let diagnostic = wrong_type::mismatch(span, attribute.name(), reason, None);
    Some(diagnostic.help("write the number, or use a `variable`"))
}

/// Checks whether a `value` is a quoted template, and one of its own interpolations only contains the code at `span`.
fn is_interpolated_in(value: &[Token], span: Span) -> bool {
    let [quote, parts @ .., _] = value else { return false };
    if quote.kind != TokenKind::OpenQuote || group(value) != Some(value.len()) {
        return false;
    }

    let mut rest = parts;
    while let Some(first) = rest.first() {
        let length = if first.kind.opens() { group(rest).unwrap_or(rest.len()) } else { 1 };
        if let [_open, inside @ .., _close] = &rest[..length]
            && first.kind == TokenKind::OpenInterpolation
            && span_of(inside) == span
        {
            return true;
        }
        rest = &rest[length..];
    }
    false
}
