//! `redundant-comparison`: a comparison that is implied by another one, or implies it.
//!
//! ```hcl
//! a = var.size > 0 && var.size >= 2 # `var.size > 0` is redundant
//! b = var.size > 0 || var.size >= 2 # `var.size >= 2` is redundant
//! ```

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Safety;
use crate::languages::rootform::passes::{Source, SourcePass};
use crate::lint::{FileContext, FilePass, declare_lint};
use crate::semantic::condition::expr::Operator;
use crate::semantic::condition::{
    ConditionText, LOGICAL_OPERATORS, Observation, Part, Term, is_null_test, visit_observations,
};

declare_lint! {
    name: "redundant-comparison",
    group: Suspicious,
    summary: "comparison already implied by another",
    languages: [All],
    fix: Unsafe,
    passes: [SourcePass(check_rootform), FilePass(check_expressions)],
}

fn check_rootform(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    for observation in source.observations() {
        if let Observation::Implied { part, by, operator } = observation {
            out.push(redundant_comparison(source.text(), part, by, *operator));
        }
    }
}

fn check_expressions(context: &FileContext<'_>) {
    visit_observations(
        context.expressions(),
        context.file_type(),
        LOGICAL_OPERATORS,
        |observation| {
            let Observation::Implied { part, by, operator } = observation else { return };

            // In `var.tier != null && var.tier == "gold"`, the first test tells the reader that `null` is expected.
            if is_null_test(part.expr) {
                return;
            }

            let text = ConditionText::new(context.document());
            context.report(redundant_comparison(text, part, by, *operator));
        },
    );
}

/// Creates the diagnostic for an operand of `operator` that has no effect next to the `other` operand.
fn redundant_comparison(
    text: ConditionText<'_>,
    redundant: &Part,
    other: &Term,
    operator: Operator,
) -> Diagnostic {
    let [redundant_text, other_text] =
        text.quote_pair(&Term { expr: redundant.expr, negated: false }, other);
    let message = if operator == Operator::Or {
        format!("`{redundant_text}` is redundant, because it implies `{other_text}`")
    } else {
        format!("`{redundant_text}` is redundant, because `{other_text}` implies it")
    };

    let diagnostic = Diagnostic::new(NAME, redundant.expr.span, message)
        .related(other.expr.span, "other comparison");

    // One of the comparisons may have a wrong value or operator, which nothing would show after the fix.
    text.with_removal(diagnostic, redundant, "remove it", Safety::Unsafe)
}
