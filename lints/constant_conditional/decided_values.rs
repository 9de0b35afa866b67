//! Finds the values outside of conditions that a Boolean literal decides.
//!
//! ```hcl
//! fifo_queue = var.ordered && false
//! ```

use super::NAME;
use super::places::constant_value;
use crate::diagnostic::Diagnostic;
use crate::syntax::document::ValueTree;
use crate::syntax::parse::without_parentheses;
use crate::syntax::reach::visit_parts;
use foldhash::HashSet;
use hcl_edit::expr::{BinaryOperator, Expression, UnaryOperator};

/// Reports each such value in a tree, unless it's in one of the `reported` conditions.
pub(super) fn check(tree: &ValueTree<'_>, reported: &[Diagnostic]) -> Vec<Diagnostic> {
    // Fast path: few values have both.
    let mentions = |words: [&str; 2]| words.iter().any(|word| tree.source().contains(word));
    if !mentions(["&&", "||"]) || !mentions(["true", "false"]) {
        return Vec::new();
    }

    // In `false && a || b`, the literal only decides a part.
    let mut judged: HashSet<_> = reported.iter().map(|diagnostic| diagnostic.span).collect();
    let mut diagnostics = Vec::new();

    visit_parts(tree.expression(), &mut |part, _| {
        let span = tree.span_of(part);
        let operands = operands_of(part);
        judged.extend(operands.iter().map(|operand| tree.span_of(*operand)));

        if !judged.contains(&span)
            && has_literal_operand(part)
            && let Some(value) = constant_value(tree, part)
        {
            let diagnostic = Diagnostic::new(NAME, span, format!("this value is always {value}"));
            diagnostics.push(diagnostic.help(format!(
                "remove the literal that decides the result, or just write `{value}` if that is intended"
            )));
        }
    });
    diagnostics
}

/// Returns the operands of `&&`, `||`, or `!`, or what is in parentheses.
fn operands_of(expression: &Expression) -> Vec<&Expression> {
    match expression {
        Expression::Parenthesis(inner) => vec![inner.inner()],
        Expression::UnaryOp(operation) if *operation.operator == UnaryOperator::Not => {
            vec![&operation.expr]
        }
        Expression::BinaryOp(operation)
            if matches!(*operation.operator, BinaryOperator::And | BinaryOperator::Or) =>
        {
            vec![&operation.lhs_expr, &operation.rhs_expr]
        }
        _ => Vec::new(),
    }
}

/// Checks whether `true` or `false` is an operand of `&&` or `||` in a logical expression.
fn has_literal_operand(expression: &Expression) -> bool {
    let operands = operands_of(expression);
    let is_literal = |operand: &&Expression| without_parentheses(operand).is_bool();
    (operands.len() == 2 && operands.iter().any(is_literal))
        || operands.into_iter().any(has_literal_operand)
}
