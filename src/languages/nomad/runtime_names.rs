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

/// Reports a `reference` to a runtime name that a numeric `attribute` is computed from.
pub(super) fn check_as_number(
    attribute: TableItem<'_>,
    reference: &ValueReference<'_>,
) -> Option<Diagnostic> {
    if !is_runtime_name(reference.root) || !matches!(attribute.rules?.of, SchemaType::Number) {
        return None;
    }

    let ValueRef::Native(value) = attribute.value()? else { return None };
    let span = reference.span_to(reference.steps.len());
    if !is_used_directly(bare(value), span) {
        return None;
    }

    let reason = "expected a number, found a name that Nomad only fills in at runtime";
    let diagnostic = wrong_type::mismatch(span, attribute.name(), reason, None);
    Some(diagnostic.help("write the number, or use a `variable`"))
}

/// Checks whether a `value` only interpolates the code at `span`, or calculates with it. A function, a condition, or an
/// index could turn the text into a number.
fn is_used_directly(value: &[Token], span: Span) -> bool {
    use TokenKind::{
        CloseParen, CloseQuote, CloseSequence, Dot, Identifier, Minus, Number, OpenInterpolation,
        OpenParen, OpenQuote, Percent, Plus, QuotedText, Slash, Star,
    };

    let has_call =
        value.windows(2).any(|pair| [pair[0].kind, pair[1].kind] == [Identifier, OpenParen]);
    let mut others = value.iter().filter(|token| !span.covers(token.span)).map(|token| token.kind);
    !has_call
        && others.all(|kind| {
            matches!(kind, OpenQuote | QuotedText | OpenInterpolation | CloseSequence | CloseQuote)
                || matches!(kind, Plus | Minus | Star | Slash | Percent | OpenParen | CloseParen)
                || matches!(kind, Number | Identifier | Dot)
        })
}
