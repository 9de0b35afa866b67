//! `negated-comparison`: a negated comparison that can use the opposite operator.

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::lint::declare_lint;
use crate::rootform::condition_syntax::{
    Parent, first_sign, parentheses, spans_lines, walk, without_parentheses,
};
use crate::rootform::expression::{Expr, Kind, Operator};
use crate::rootform::passes::{Source, SourcePass};

declare_lint! {
    name: "negated-comparison",
    group: Pedantic,
    summary: "negated comparison: `!(a == b)`",
    languages: [Rootform],
    fix: Safe,
    passes: [SourcePass(check)],
}

fn check(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    let text = source.document.text();
    for condition in source.conditions() {
        walk(&condition.parsed.expr, Parent::None, &mut |expr, parent| {
            out.extend(diagnostic(text, condition.parsed.json, expr, parent));
        });
    }
}

fn diagnostic(
    text: &str,
    json: bool,
    expr: &Expr<'_>,
    parent: Parent<'_, '_>,
) -> Option<Diagnostic> {
    let Kind::Not(operand) = &expr.kind else { return None };
    let (run, inner) = parentheses(operand);
    let Kind::Binary(comparison) = &inner.kind else { return None };
    let opposite = opposite(comparison.operator)?;
    let bare = match parent {
        // A double negation is reported by `double-negation`.
        Parent::Not => return None,
        Parent::None | Parent::Parentheses(_) => true,
        Parent::Operator(outer) => outer.operator.is_logical(),
        Parent::Call => false,
    };
    let mut edits = vec![
        Edit::delete(first_sign(text, expr.span)),
        Edit::replace(comparison.operator_span, opposite.as_str()),
    ];
    for span in run {
        if bare && (json || !spans_lines(text, span)) {
            edits.extend(without_parentheses(text, span));
        }
    }
    let operator = comparison.operator.as_str();
    let opposite = opposite.as_str();
    let message = format!("unnecessary negation of `{operator}`");
    let fix = Fix::safe(format!("use `{opposite}` instead"), edits);
    Some(Diagnostic::new(NAME, expr.span, message).fix(fix))
}

/// Returns the operator with the opposite result. Both are unknown for the same operands.
const fn opposite(operator: Operator) -> Option<Operator> {
    Some(match operator {
        Operator::Or | Operator::And => return None,
        Operator::Equal => Operator::NotEqual,
        Operator::NotEqual => Operator::Equal,
        Operator::Less => Operator::GreaterEqual,
        Operator::LessEqual => Operator::Greater,
        Operator::Greater => Operator::LessEqual,
        Operator::GreaterEqual => Operator::Less,
    })
}
