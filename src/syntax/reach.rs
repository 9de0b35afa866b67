//! Visits the parts of an expression, and determines for each part when it is evaluated and whether its
//! failure counts.

use super::parse::{is_call_of, unwrapped};
use super::visit::{self, Visit, visit_loop_body};
use hcl_edit::expr::{BinaryOp, BinaryOperator, Expression, FuncCall};
use hcl_edit::template::Directive;
use std::iter;

/// Visits an expression, and then its parts.
pub(crate) fn visit_parts(
    expression: &Expression,
    visit: &mut dyn FnMut(&Expression, ExpressionReach<'_>),
) {
    ReachVisitor { reach: ExpressionReach::default(), visit }.visit_expr(expression);
}

/// The circumstances under which a part is evaluated.
#[derive(Clone, Copy, Default)]
pub(crate) struct ExpressionReach<'a> {
    /// The first link in the list of the conditions around the part.
    innermost: Option<&'a ReachCondition<'a>>,
    /// Whether `try` or `can` catches its failure.
    pub(crate) is_caught: bool,
    /// Whether it is in a loop or in a directive of a template, which may skip it. The conditions do not
    /// express whether a loop has elements.
    pub(crate) is_in_loop: bool,
}

/// A condition that a part depends on, such as `a` for the parts `b` and `c` of `a ? b : c`.
struct ReachCondition<'a> {
    expression: &'a Expression,
    /// The value that the expression must have for the part to count.
    holds: bool,
    outer: Option<&'a Self>,
}

impl<'a> ExpressionReach<'a> {
    /// Checks whether the part is evaluated whenever its attribute is, and nothing catches its failure.
    pub(crate) fn is_always_evaluated(self) -> bool {
        !self.is_caught && !self.is_in_loop && self.conditions().next().is_none()
    }

    /// Returns the conditions around the part with the values that they need, starting with the innermost.
    pub(crate) fn conditions(self) -> impl Iterator<Item = (&'a Expression, bool)> {
        iter::successors(self.innermost, |condition| condition.outer)
            .map(|condition| (condition.expression, condition.holds))
    }
}

/// Checks whether a call is `try(…)` or `can(…)`.
pub(crate) fn catches_failures(call: &FuncCall) -> bool {
    is_call_of(call, &["try", "can"])
}

/// Returns `x` and the operator for `x == null` or `x != null`.
pub(crate) fn null_test(expression: &Expression) -> Option<(&Expression, BinaryOperator)> {
    let comparison = expression.as_binary_op()?;
    let operator = *comparison.operator;
    if !matches!(operator, BinaryOperator::Eq | BinaryOperator::NotEq) {
        return None;
    }

    match (unwrapped(&comparison.lhs_expr), unwrapped(&comparison.rhs_expr)) {
        (tested, Expression::Null(_)) | (Expression::Null(_), tested) => Some((tested, operator)),
        _ => None,
    }
}

struct ReachVisitor<'a> {
    /// The circumstances of the current expression.
    reach: ExpressionReach<'a>,
    visit: &'a mut dyn FnMut(&Expression, ExpressionReach<'_>),
}

impl ReachVisitor<'_> {
    /// Visits a `part` that depends on one more condition than the current expression.
    fn visit_under(&mut self, condition: &ReachCondition<'_>, part: &Expression) {
        let reach = ExpressionReach { innermost: Some(condition), ..self.reach };
        ReachVisitor { reach, visit: self.visit }.visit_expr(part);
    }
}

impl Visit for ReachVisitor<'_> {
    fn visit_expr(&mut self, node: &Expression) {
        let reach = self.reach;
        (self.visit)(node, reach);

        let outer = reach.innermost;
        match node {
            Expression::Conditional(conditional) => {
                let expression = &conditional.cond_expr;
                self.visit_expr(expression);

                let when_true = ReachCondition { expression, holds: true, outer };
                let when_false = ReachCondition { expression, holds: false, outer };
                self.visit_under(&when_true, &conditional.true_expr);
                self.visit_under(&when_false, &conditional.false_expr);
            }
            Expression::BinaryOp(operation)
                if matches!(*operation.operator, BinaryOperator::And | BinaryOperator::Or) =>
            {
                // In `a && b`, a failure of either operand is ignored if the other operand is false. In
                // `a || b`, it is ignored if the other operand is true.
                let BinaryOp { lhs_expr: left, rhs_expr: right, .. } = &**operation;
                let holds = *operation.operator == BinaryOperator::And;
                self.visit_under(&ReachCondition { expression: right, holds, outer }, left);
                self.visit_under(&ReachCondition { expression: left, holds, outer }, right);
            }
            Expression::ForExpr(for_expr) => {
                self.visit_expr(&for_expr.intro.collection_expr);

                self.reach.is_in_loop = true;
                visit_loop_body(self, for_expr);
            }
            _ => {
                self.reach.is_caught |= node.as_func_call().is_some_and(catches_failures);
                visit::visit_expr(self, node);
            }
        }
        self.reach = reach;
    }

    fn visit_directive(&mut self, node: &Directive) {
        let reach = ExpressionReach { is_in_loop: true, ..self.reach };
        let mut visitor = ReachVisitor { reach, visit: self.visit };
        let Directive::If(directive) = node else {
            return visit::visit_directive(&mut visitor, node);
        };

        let expression = &directive.if_expr.cond_expr;
        visitor.visit_expr(expression);

        let otherwise = directive.else_expr.as_ref().map(|branch| (&branch.template, false));
        for (template, holds) in iter::once((&directive.if_expr.template, true)).chain(otherwise) {
            let condition = ReachCondition { expression, holds, outer: reach.innermost };
            let reach = ExpressionReach { innermost: Some(&condition), ..reach };
            ReachVisitor { reach, visit: self.visit }.visit_template(template);
        }
    }
}
