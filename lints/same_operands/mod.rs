//! `same-operands`: both sides of an operator are the same expression.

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
                    out.push(compared(source, expr, binary));
                }
                Observation::Repeated { first, part, operator } => {
                    out.push(repeated(source, first, part, *operator));
                }
                _ => {}
            }
        }
    }
}

fn compared(source: &Source, expr: &Expr, binary: &Binary) -> Diagnostic {
    let operator = binary.operator.as_str();
    let operand = source.quote(&binary.left);
    let message = format!("both operands of `{operator}` are `{operand}`");
    Diagnostic::new(NAME, expr.span, message).help("compare it with another value")
}

fn repeated(source: &Source, first: &Expr, part: &Part, operator: Operator) -> Diagnostic {
    let quoted = source.quote(part.expr);
    let operator = operator.as_str();
    let message = format!("operand `{quoted}` of `{operator}` is repeated");
    let diagnostic =
        Diagnostic::new(NAME, part.expr.span, message).related(first.span, "first occurrence");
    source.without(diagnostic, part, "remove the repeated operand".to_owned(), Safety::Safe)
}
