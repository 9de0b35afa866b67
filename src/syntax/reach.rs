//! The one walk that says when each part of an expression is evaluated, and whether its failure counts.

use super::parse::unwrapped;
use hcl_edit::expr::{BinaryOperator, Expression, FuncCall};
use hcl_edit::template::{Directive, ForTemplateExpr};
use hcl_edit::visit::{self, Visit};
use std::iter;

/// The circumstances under which a part is evaluated.
#[derive(Clone, Copy, Default)]
pub(crate) struct Reach<'a> {
    innermost: Option<&'a Condition<'a>>,
    /// Whether `try` or `can` catches its failure.
    pub(crate) is_caught: bool,
    /// Whether a loop or a directive of a template decides, which no condition expresses.
    pub(crate) is_in_loop: bool,
}

struct Condition<'a> {
    expression: &'a Expression,
    holds: bool,
    outer: Option<&'a Self>,
}

impl<'a> Reach<'a> {
    /// Returns the conditions around the part with the values that they need, starting with the innermost.
    pub(crate) fn conditions(self) -> impl Iterator<Item = (&'a Expression, bool)> {
        iter::successors(self.innermost, |condition| condition.outer)
            .map(|condition| (condition.expression, condition.holds))
    }
}

pub(crate) fn catches_failures(call: &FuncCall) -> bool {
    !call.name.is_namespaced() && matches!(call.name.name.as_str(), "try" | "can")
}

/// Returns `x` and the operator for `x == null` or `x != null`.
pub(crate) fn null_test(expression: &Expression) -> Option<(&Expression, BinaryOperator)> {
    let comparison = expression.as_binary_op()?;
    match (unwrapped(&comparison.lhs_expr), *comparison.operator, unwrapped(&comparison.rhs_expr)) {
        (tested, operator @ (BinaryOperator::Eq | BinaryOperator::NotEq), Expression::Null(_))
        | (Expression::Null(_), operator @ (BinaryOperator::Eq | BinaryOperator::NotEq), tested) => {
            Some((tested, operator))
        }
        _ => None,
    }
}

/// Visits an expression, and then its parts.
pub(crate) fn visit_parts(expression: &Expression, visit: &mut dyn FnMut(&Expression, Reach<'_>)) {
    Walk { reach: Reach::default(), visit }.visit_expr(expression);
}

/// Like the function of hcl-edit, which leaves out the collection in `%{ for name in collection }`.
pub(crate) fn visit_for_template_expr(visitor: &mut impl Visit, node: &ForTemplateExpr) {
    visitor.visit_expr(&node.collection_expr);
    visit::visit_for_template_expr(visitor, node);
}

struct Walk<'a> {
    reach: Reach<'a>,
    visit: &'a mut dyn FnMut(&Expression, Reach<'_>),
}

impl Walk<'_> {
    fn visit_if(&mut self, part: &Expression, condition: &Expression, holds: bool) {
        let condition = Condition { expression: condition, holds, outer: self.reach.innermost };
        Walk { reach: Reach { innermost: Some(&condition), ..self.reach }, visit: self.visit }
            .visit_expr(part);
    }
}

impl Visit for Walk<'_> {
    fn visit_for_template_expr(&mut self, node: &ForTemplateExpr) {
        visit_for_template_expr(self, node);
    }

    fn visit_expr(&mut self, node: &Expression) {
        let outer = self.reach;
        (self.visit)(node, outer);

        match node {
            Expression::Conditional(choice) => {
                self.visit_expr(&choice.cond_expr);
                self.visit_if(&choice.true_expr, &choice.cond_expr, true);
                self.visit_if(&choice.false_expr, &choice.cond_expr, false);
            }
            Expression::BinaryOp(operation)
                if matches!(*operation.operator, BinaryOperator::And | BinaryOperator::Or) =>
            {
                // In `a && b`, a failure of either operand is ignored if the other one is false. In `a || b`,
                // it is ignored if the other one is true.
                let holds = *operation.operator == BinaryOperator::And;
                self.visit_if(&operation.lhs_expr, &operation.rhs_expr, holds);
                self.visit_if(&operation.rhs_expr, &operation.lhs_expr, holds);
            }
            Expression::ForExpr(each) => {
                self.visit_expr(&each.intro.collection_expr);
                self.reach.is_in_loop = true;
                let filter = each.cond.as_ref().map(|filter| &filter.expr);
                let parts = each.key_expr.iter().chain([&each.value_expr]).chain(filter);
                parts.for_each(|part| self.visit_expr(part));
            }
            _ => {
                self.reach.is_caught |= node.as_func_call().is_some_and(catches_failures);
                visit::visit_expr(self, node);
            }
        }
        self.reach = outer;
    }

    fn visit_directive(&mut self, node: &Directive) {
        visit::visit_directive(
            &mut Walk { reach: Reach { is_in_loop: true, ..self.reach }, visit: self.visit },
            node,
        );
    }
}
