//! `redundant-comparison`: a comparison that is implied by another one, or implies it.
//!
//! ```hcl
//! a = var.size > 0 && var.size >= 2 # `var.size > 0` is redundant
//! b = var.size > 0 || var.size >= 2 # `var.size >= 2` is redundant
//! ```

use crate::analysis::DocumentPass;
use crate::condition::expr::{Binary, Expr, Kind, Operator};
use crate::condition::{
    ConditionText, LOGICAL_OPERATORS, Observation, Part, Term, is_null_test, visit_observations,
};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Safety;
use crate::languages::Language;
use crate::lint::declare_lint;
use crate::rootform::passes::{Source, SourcePass};
use crate::syntax::document::Document;

declare_lint! {
    name: "redundant-comparison",
    group: Suspicious,
    summary: "comparison that is implied by another one",
    languages: [All],
    fix: Either,
    passes: [SourcePass(check_rootform), DocumentPass(check_document)],
}

fn check_rootform(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    for observation in source.observations() {
        if let Observation::Implied { part, by, operator } = observation {
            out.push(redundant_comparison(source.text(), part, by, *operator, Safety::Safe));
        }
    }
}

fn check_document(document: Document<'_>, language: &Language, out: &mut Vec<Diagnostic>) {
    visit_observations(document, language, LOGICAL_OPERATORS, |observation| {
        let Observation::Implied { part, by, operator } = observation else { return };

        // In `var.tier != null && var.tier == "gold"`, the first test tells the reader that `null` is expected.
        if is_null_test(part.expr) {
            return;
        }

        let safety = removal_safety(part.expr, by.expr);
        out.push(redundant_comparison(ConditionText::new(document), part, by, *operator, safety));
    });
}

/// Creates the diagnostic for an operand of `operator` that has no effect next to the `other` operand.
fn redundant_comparison(
    text: ConditionText<'_>,
    redundant: &Part,
    other: &Term,
    operator: Operator,
    safety: Safety,
) -> Diagnostic {
    let redundant_text = text.quote(redundant.expr);
    let other_text = text.quote_term(other);
    let message = if operator == Operator::Or {
        format!("`{redundant_text}` is redundant, because it implies `{other_text}`")
    } else {
        format!("`{redundant_text}` is redundant, because `{other_text}` implies it")
    };

    let diagnostic = Diagnostic::new(NAME, redundant.expr.span, message)
        .related(other.expr.span, "other comparison");
    text.with_removal(diagnostic, redundant, "remove it", safety)
}

/// Returns the safety of removing an operand, outside of Rootform. It is only safe if no failure and no
/// reference disappears with the operand.
fn removal_safety(redundant: &Expr, other: &Expr) -> Safety {
    let (Some(redundant), Some(other)) = (as_comparison(redundant), as_comparison(other)) else {
        return Safety::Unsafe;
    };

    // `var.size > 3` fails for `null`, and `var.size == 5` does not.
    if redundant.operator.is_ordering() && !other.operator.is_ordering() {
        return Safety::Unsafe;
    }
    Safety::Safe
}

/// Returns the comparison in an operand that consists of nothing else, apart from negations.
fn as_comparison<'e, 't>(operand: &'e Expr<'t>) -> Option<&'e Binary<'t>> {
    match &operand.bare().kind {
        Kind::Not(inner) => as_comparison(inner),
        Kind::Binary(binary) if !binary.operator.is_logical() => Some(binary),
        _ => None,
    }
}
