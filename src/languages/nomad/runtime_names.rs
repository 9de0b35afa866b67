//! The names that a Nomad client fills in when it runs a task. Until then they are text, so they can't be numbers.
//!
//! ```hcl
//! static = "${NOMAD_META_port}" # rejected when the job is parsed
//! count  = "${REPLICAS}"        # a placeholder for a script
//! ```

use crate::diagnostic::Diagnostic;
use crate::languages::table_checker::TableItem;
use crate::messages::wrong_type;
use crate::schema::types::SchemaType;
use crate::semantic::types::ValueReference;
use crate::span::Span;
use crate::syntax::document::ValueRef;
use crate::syntax::literal::bare;
use crate::syntax::token::{Token, TokenKind};
use crate::syntax::unwrap::RUNTIME_ROOTS;

/// Checks whether the references that start with `root` are filled in at runtime.
pub(super) fn is_runtime_name(root: &str) -> bool {
    RUNTIME_ROOTS.contains(&root) || root.starts_with("NOMAD_")
}

/// Checks whether some `code` has the text of a runtime name.
pub(super) fn may_have_runtime_name(code: &str) -> bool {
    code.contains("NOMAD_") || RUNTIME_ROOTS.iter().any(|root| code.contains(root))
}

/// Reports a `reference` to a runtime name that a numeric `attribute` is computed from.
pub(super) fn check_as_number(
    attribute: TableItem<'_>,
    reference: &ValueReference<'_>,
) -> Option<Diagnostic> {
    let span = reference.span_to(reference.steps.len());
    if !is_runtime_name(reference.root) || !is_used_as_number(attribute, span) {
        return None;
    }

    let reason = "expected a number, found a name that Nomad only fills in at runtime";
    let diagnostic = wrong_type::mismatch(span, attribute.name(), reason, None);
    Some(diagnostic.help("write the number, or use a `variable`"))
}

/// Checks whether `attribute` takes a number, and gets it from the code at `span`.
pub(super) fn is_used_as_number(attribute: TableItem<'_>, span: Span) -> bool {
    let Some(ValueRef::Native(value)) = attribute.value() else { return false };
    attribute.rules.is_some_and(|rules| matches!(rules.of, SchemaType::Number))
        && is_used_directly(bare(value), span)
}

/// Checks whether a `value` only interpolates the code at `span`, or calculates with it. A function, a condition, or an
/// index could turn the text into a number.
fn is_used_directly(value: &[Token], span: Span) -> bool {
    use TokenKind::{
        CloseParen, CloseQuote, CloseSequence, Dot, Identifier, Minus, Number, OpenInterpolation,
        OpenParen, OpenQuote, Percent, Plus, QuotedText, Slash, Star,
    };

    let has_call = value.array_windows().any(|[a, b]| [a.kind, b.kind] == [Identifier, OpenParen]);
    let mut others = value.iter().filter(|token| !span.covers(token.span)).map(|token| token.kind);
    !has_call
        && others.all(|kind| {
            matches!(kind, OpenQuote | QuotedText | OpenInterpolation | CloseSequence | CloseQuote)
                || matches!(kind, Plus | Minus | Star | Slash | Percent | OpenParen | CloseParen)
                || matches!(kind, Number | Identifier | Dot)
        })
}
