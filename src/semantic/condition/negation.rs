//! Rewrites an expression to one of its parts, or to the negation of that part.

use crate::span::Span;
use crate::syntax::document::ValueTree;
use crate::syntax::parse::{builtin_call, span_in_tree, without_parentheses};
use hcl_edit::expr::{BinaryOp, BinaryOperator, Expression, UnaryOp, UnaryOperator};

/// Spans of a file, each with its new text. See [`super::ConditionText::with_replacements`].
pub(crate) type Replacements = Vec<(Span, &'static str)>;

/// Returns the replacements that leave only the `kept` part of the code at `whole`.
pub(crate) fn reduction(whole: Span, kept: Span) -> Replacements {
    surround(whole, kept, "", "")
}

/// Returns the replacements that turn the code at `whole` into the negation of a `condition` inside it.
pub(crate) fn negation(tree: &ValueTree<'_>, whole: Span, condition: &Expression) -> Replacements {
    let kept = tree.span_of(condition);
    let with_operator = |operator: Span, text| {
        let mut replacements = reduction(whole, kept);
        replacements.insert(1, (operator, text));
        replacements
    };

    // `!x` becomes `x`, and not `!!x`.
    if let Some(negation) = as_negation(condition) {
        // Parentheses are only needed to continue on the next line.
        if tree.source()[span_in_tree(condition).range()].contains('\n') {
            return with_operator(tree.span_of(&negation.operator), "");
        }
        return reduction(whole, tree.span_of(without_parentheses(&negation.expr)));
    }

    if let Expression::BinaryOp(comparison) = without_parentheses(condition)
        && let Some(opposite) = opposite_operator(comparison)
    {
        return with_operator(tree.span_of(&comparison.operator), opposite);
    }

    if condition.is_binary_op() {
        surround(whole, kept, "!(", ")")
    } else {
        surround(whole, kept, "!", "")
    }
}

fn surround(whole: Span, kept: Span, before: &'static str, after: &'static str) -> Replacements {
    vec![(Span { end: kept.start, ..whole }, before), (Span { start: kept.end, ..whole }, after)]
}

pub(crate) fn as_negation(condition: &Expression) -> Option<&UnaryOp> {
    without_parentheses(condition)
        .as_unary_op()
        .filter(|operation| *operation.operator == UnaryOperator::Not)
}

/// Returns the operator that gives a comparison the opposite result.
fn opposite_operator(comparison: &BinaryOp) -> Option<&'static str> {
    let is_length_and_zero = builtin_call(&comparison.lhs_expr, "length").is_some()
        && comparison.rhs_expr.as_number().is_some_and(|number| number.as_u64() == Some(0));

    Some(match *comparison.operator {
        BinaryOperator::Greater if is_length_and_zero => "==",
        BinaryOperator::Greater => "<=",
        BinaryOperator::GreaterEq => "<",
        BinaryOperator::Less => ">=",
        BinaryOperator::LessEq => ">",
        BinaryOperator::Eq => "!=",
        BinaryOperator::NotEq => "==",
        _ => return None,
    })
}
