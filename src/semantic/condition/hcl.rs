//! Finds the conditions in the expressions of all languages except Rootform.
//!
//! Any comparison, negation or chain of `&&` and `||` counts as a condition, wherever it is written.

use super::expr::{Expr, Operator};
use super::lower::{lower, operator_of};
use super::{Observation, is_independent, review_except_null_guards};
use crate::semantic::types::{FunctionSignature, STANDARD_FUNCTIONS};
use crate::source::file_types::{FileType, Semantics};
use crate::syntax::document::{Expressions, ValueTree};
use crate::syntax::parse::{unwrapped, without_parentheses};
use crate::syntax::reach::{ExpressionReach, visit_parts};
use hcl_edit::expr::{Expression, UnaryOperator};
use std::ptr;

/// The operators that join conditions.
pub(crate) const LOGICAL_OPERATORS: &[&str] = &["&&", "||"];

/// The operators that join conditions or compare values.
pub(crate) const OPERATORS: &[&str] = &["&&", "||", "==", "!=", "<", "<=", ">", ">="];

/// Calls `visit` with each problem in the conditions of a document. Only reads the values that have one of the
/// `operators`.
pub(crate) fn visit_observations(
    expressions: Expressions<'_>,
    file_type: FileType,
    operators: &[&str],
    mut visit: impl FnMut(&Observation<'_, '_>),
) {
    // Rootform gives its operators another meaning, and has passes of its own.
    if file_type.semantics() == Semantics::Rootform {
        return;
    }

    expressions.visit_trees_with(operators, |tree| {
        visit_conditions(tree, &mut |condition, _| {
            if !is_independent(condition) {
                review_except_null_guards(condition).iter().for_each(&mut visit);
            }
        });
    });
}

/// Calls `visit` with each whole condition in a tree. `a && f(b || c)` has two: the whole chain, and `b || c`.
/// Skips a lone [plain test](is_plain_test), which is the most common condition and has nothing to analyze.
pub(crate) fn visit_conditions(
    tree: &ValueTree<'_>,
    visit: &mut dyn FnMut(&Expr<'_>, ExpressionReach<'_>),
) {
    // The operands of the conditions so far, which are not whole conditions. Parents are visited first.
    let mut operands: Vec<*const Expression> = Vec::new();

    visit_parts(tree.expression(), &mut |part, reach| {
        if !is_condition(part) {
            return;
        }

        match operands.iter().rposition(|operand| ptr::eq(*operand, part)) {
            Some(position) => _ = operands.swap_remove(position),
            None if is_plain_test(part) => {}
            None => visit(&lower(tree, part), reach),
        }
        operands.extend(logical_operands(part).into_iter().flatten().map(ptr::from_ref));
    });
}

/// Checks for an equality test between a reference and a literal, like `var.name != null`.
fn is_plain_test(condition: &Expression) -> bool {
    let Some(test) = condition.as_binary_op() else { return false };

    matches!(operator_of(test), Some(Operator::Equal | Operator::NotEqual))
        && test.lhs_expr.as_traversal().is_some_and(|path| path.expr.is_variable())
        && matches!(
            test.rhs_expr,
            Expression::Null(_) | Expression::Bool(_) | Expression::String(_)
        )
}

/// Returns the operands of `!`, `&&` or `||`, without their parentheses.
pub(crate) fn logical_operands(expression: &Expression) -> [Option<&Expression>; 2] {
    match expression {
        Expression::UnaryOp(operation) if *operation.operator == UnaryOperator::Not => {
            [Some(without_parentheses(&operation.expr)), None]
        }
        Expression::BinaryOp(operation)
            if operator_of(operation).is_some_and(Operator::is_logical) =>
        {
            [&operation.lhs_expr, &operation.rhs_expr]
                .map(|operand| Some(without_parentheses(operand)))
        }
        _ => [None, None],
    }
}

/// Checks for a negation, a comparison, `&&` or `||`.
fn is_condition(expression: &Expression) -> bool {
    match expression {
        Expression::UnaryOp(operation) => *operation.operator == UnaryOperator::Not,
        Expression::BinaryOp(operation) => operator_of(operation).is_some(),
        _ => false,
    }
}

/// Checks whether the form of an expression shows that it is `true` or `false`, and neither `null` nor a string.
pub(crate) fn is_boolean(expression: &Expression) -> bool {
    match unwrapped(expression) {
        Expression::Bool(_) => true,
        Expression::FuncCall(call) => {
            STANDARD_FUNCTIONS.called_by(call).is_some_and(FunctionSignature::is_test)
        }
        other => is_condition(other),
    }
}
