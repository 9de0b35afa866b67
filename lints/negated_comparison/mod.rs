//! `negated-comparison`: a negated comparison that can use the opposite operator.
//!
//! ```hcl
//! where = !(source.mode == "OFF")
//! where = source.mode != "OFF" # fixed
//! ```

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::languages::rootform::expression::ParsedExpr;
use crate::languages::rootform::passes::{Source, SourcePass};
use crate::lint::declare_lint;
use crate::semantic::condition::expr::{Expr, Kind, Operator};
use crate::semantic::condition::signs::{
    Parent, first_sign, parentheses, spans_lines, walk, without_parentheses,
};

declare_lint! {
    name: "negated-comparison",
    group: Pedantic,
    summary: "negated comparison, as in `!(a == b)`",
    languages: [Rootform],
    fix: Safe,
    passes: [SourcePass(check)],
}

fn check(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    let text = source.document.text();
    for condition in source.conditions() {
        walk(&condition.parsed.expr, Parent::None, &mut |expr, parent| {
            out.extend(check_negation(expr, parent, condition.parsed, text));
        });
    }
}

/// Returns a diagnostic if `expr`, a part of `condition`, is a negated comparison.
fn check_negation(
    expr: &Expr<'_>,
    parent: Parent<'_, '_>,
    condition: &ParsedExpr<'_>,
    text: &str,
) -> Option<Diagnostic> {
    let Kind::Not(operand) = &expr.kind else { return None };
    let (pairs, inner) = parentheses(operand);
    let Kind::Binary(comparison) = &inner.kind else { return None };
    let opposite = opposite(comparison.operator)?.as_str();

    let can_drop_parentheses = match parent {
        // `double-negation` reports `!!(a == b)`.
        Parent::Not => return None,
        Parent::None | Parent::Parentheses(_) => true,
        // A comparison binds more tightly than `&&` and `||`.
        Parent::Operator(outer) => outer.operator.is_logical(),
        Parent::Call => false,
    };

    let mut edits = vec![
        Edit::delete(first_sign(text, expr.span)),
        Edit::replace(comparison.operator_span, opposite),
    ];
    if can_drop_parentheses {
        for pair in pairs {
            // In native syntax, an expression needs parentheses to continue on the next line.
            if condition.json || !spans_lines(text, pair) {
                edits.extend(without_parentheses(text, pair));
            }
        }
    }

    let message = format!("unnecessary negation of `{}`", comparison.operator.as_str());
    let fix = Fix::safe(format!("use `{opposite}` instead"), edits);
    Some(Diagnostic::new(NAME, expr.span, message).fix(fix))
}

/// Returns the comparison with the opposite result. Both comparisons are unknown for the same operands.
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
