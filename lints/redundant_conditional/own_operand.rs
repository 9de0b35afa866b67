//! A conditional whose result is always the value that it compares.
//!
//! ```hcl
//! key  = var.key != null ? var.key : null
//! name = var.name == "" ? "" : var.name
//! ```

use super::{NAME, has_constant_condition};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::refusal::FixHazard;
use crate::semantic::condition::{ConditionText, reduction};
use crate::semantic::types::{Marks, Type, TypeShape};
use crate::span::Span;
use crate::syntax::document::{Document, ValueTree};
use crate::syntax::fingerprint::Fingerprint;
use crate::syntax::parse::unwrapped;
use hcl_edit::expr::{BinaryOperator, Conditional, Expression};

/// Checks a `conditional`. `type_at` returns the type of the expression at a span of the file.
pub(super) fn check(
    tree: &ValueTree<'_>,
    conditional: &Conditional,
    document: Document<'_>,
    type_at: &dyn Fn(Span) -> Type,
) -> Option<Diagnostic> {
    let Conditional { cond_expr, true_expr, false_expr, .. } = conditional;
    let comparison = unwrapped(cond_expr).as_binary_op()?;
    let (kept, literal) = match *comparison.operator {
        BinaryOperator::NotEq => (true_expr, unwrapped(false_expr)),
        BinaryOperator::Eq => (false_expr, unwrapped(true_expr)),
        _ => return None,
    };
    if !is_literal(literal) || is_literal(unwrapped(kept)) {
        return None;
    }

    let fingerprint = |part| Fingerprint::exact(unwrapped(part), tree.source());
    let (operand, other) = if is_literal(unwrapped(&comparison.lhs_expr)) {
        (&comparison.rhs_expr, &comparison.lhs_expr)
    } else {
        (&comparison.lhs_expr, &comparison.rhs_expr)
    };
    if fingerprint(other) != fingerprint(literal)
        || fingerprint(operand) != fingerprint(kept)
        || has_constant_condition(tree, conditional)
    {
        return None;
    }

    // In its branch, the operand is known not to be the literal, so its type is taken from the condition.
    let value = type_at(tree.span_of(operand));
    let is_settled = value.is_primitive() && !value.marks().intersects(Marks::DEFERRED);
    let hazard = match (literal, value.shape()) {
        (Expression::Null(_), _) if value.is_primitive() => FixHazard::UnsettledType,
        (Expression::Null(_), _) => FixHazard::SensitivePart,
        (Expression::Bool(_), TypeShape::Bool(_))
        | (Expression::Number(_), TypeShape::Number(_))
        | (Expression::String(_), TypeShape::String(_)) => FixHazard::NeedsCommonType,
        // The conditional converts its result.
        _ => return None,
    };

    let whole = tree.span_of(cond_expr).to(tree.span_of(false_expr));
    let diagnostic =
        Diagnostic::new(NAME, whole, "this conditional always returns the value that it tests");
    let (title, safety) =
        FixHazard::qualify_if((!is_settled).then_some(hazard), "use the value directly");
    let replacements = reduction(whole, tree.span_of(kept));
    Some(ConditionText::new(document).with_replacements(diagnostic, &replacements, &title, safety))
}

fn is_literal(expression: &Expression) -> bool {
    expression.is_null() || expression.is_bool() || expression.is_number() || expression.is_str()
}
