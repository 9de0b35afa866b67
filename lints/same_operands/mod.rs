//! `same-operands`: both sides of an operator are the same expression.
//!
//! ```hcl
//! where = source.size == source.size
//! where = source.size == 1 && source.size == 1
//! ```

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Safety;
use crate::lint::declare_lint;
use crate::rootform::condition::{Observation, Part};
use crate::rootform::expression::{Binary, Expr, Operator};
use crate::rootform::passes::{Source, SourcePass};

declare_lint! {
    name: "same-operands",
    group: Suspicious,
    summary: "operator with the same expression on both sides",
    languages: [Rootform],
    fix: Safe,
    passes: [SourcePass(check)],
}

fn check(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    for condition in source.conditions() {
        for observation in &condition.observations {
            match observation {
                Observation::SameOperands { expr, binary } => {
                    out.push(self_comparison(source, expr, binary));
                }
                Observation::Repeated { first, part, operator } => {
                    out.push(repeated_operand(source, first, part, *operator));
                }
                _ => {}
            }
        }
    }
}

/// Creates the diagnostic for `a == a`. There is no fix, since the intended operand is not known.
fn self_comparison(source: &Source, expr: &Expr, binary: &Binary) -> Diagnostic {
    let operator = binary.operator.as_str();
    let operand = source.quote(&binary.left);
    let message = format!("both operands of `{operator}` are `{operand}`");
    Diagnostic::new(NAME, expr.span, message).help("compare it with another value")
}

/// Creates the diagnostic for the second `a` in `a && b && a`.
fn repeated_operand(
    source: &Source,
    first: &Expr,
    repetition: &Part,
    operator: Operator,
) -> Diagnostic {
    let operand = source.quote(repetition.expr);
    let operator = operator.as_str();
    let message = format!("operand `{operand}` of `{operator}` is repeated");

    let diagnostic = Diagnostic::new(NAME, repetition.expr.span, message)
        .related(first.span, "first occurrence");
    source.without(diagnostic, repetition, "remove the repeated operand".to_owned(), Safety::Safe)
}
