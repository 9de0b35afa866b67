//! `same-operands`: both sides of an operator are the same expression.
//!
//! ```hcl
//! is_same  = var.size == var.size
//! is_small = var.size == 1 && var.size == 1
//! ```

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Safety;
use crate::languages::rootform::passes::{Source, SourcePass};
use crate::lint::{FileContext, FilePass, declare_lint};
use crate::semantic::condition::{ConditionText, OPERATORS, Observation, visit_observations};

declare_lint! {
    name: "same-operands",
    group: Suspicious,
    summary: "identical expressions on both sides of an operator",
    languages: [All],
    fix: Unsafe,
    passes: [SourcePass(check_rootform), FilePass(check_expressions)],
}

fn check_rootform(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    for observation in source.observations() {
        out.extend(check(source.text(), observation));
    }
}

fn check_expressions(context: &FileContext<'_>) {
    visit_observations(context.expressions(), context.file_type(), OPERATORS, |observation| {
        let text = ConditionText::new(context.document());
        context.report_all(check(text, observation));
    });
}

fn check(text: ConditionText<'_>, observation: &Observation) -> Option<Diagnostic> {
    match observation {
        // `a == a` has no fix, since the intended operand is not known.
        Observation::SameOperands { expr, binary } => {
            let operator = binary.operator.as_str();
            let operand = text.quote(&binary.left);
            let message = format!("both operands of `{operator}` are `{operand}`");
            Some(Diagnostic::new(NAME, expr.span, message).help("compare it with another value"))
        }
        // The second `a` in `a && b && a`.
        Observation::Repeated { first, part: repetition, operator } => {
            let operator = operator.as_str();
            let operand = text.quote(repetition.expr);
            let message = format!("operand `{operand}` of `{operator}` is repeated");

            let diagnostic = Diagnostic::new(NAME, repetition.expr.span, message)
                .related(first.span, "first occurrence");

            // The copy was probably meant to test something else, and the fix erases the only sign of that.
            let title = "remove the repeated operand, unless it should test something else";
            Some(text.with_removal(diagnostic, repetition, title, Safety::Unsafe))
        }
        _ => None,
    }
}
