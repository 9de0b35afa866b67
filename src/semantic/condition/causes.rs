//! Why a condition is constant. If another mistake is the cause, a fix would remove the code that has to be corrected.

use super::{UNQUOTE_REFERENCE, may_spell_reference};
use crate::syntax::lexer::lex;
use crate::syntax::parse::unwrapped;
use crate::syntax::reach::visit_parts;
use crate::syntax::token::TokenKind;
use crate::syntax::visit::{self, Visit};
use hcl_edit::expr::{BinaryOp, BinaryOperator, Conditional, Expression, ForCond};
use hcl_edit::template::IfTemplateExpr;
use std::mem::discriminant;

/// The reason why a condition is constant, from the least to the most likely mistake.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum ConstantCause {
    /// `true` or `1 == 1`
    Deliberate,
    /// `"stage" == "live"`, where one string may stand for a variable.
    DifferentStrings,
    /// `1 == "1"`
    DifferentTypes,
    /// `"var.stage" == "live"`
    QuotedReference,
}

impl ConstantCause {
    pub(crate) fn of(condition: &Expression) -> Self {
        let mut cause = Self::Deliberate;
        visit_parts(condition, &mut |part, _| cause = cause.max(Self::of_part(part)));
        cause
    }

    fn of_part(part: &Expression) -> Self {
        if part.as_str().is_some_and(may_spell_reference) {
            return Self::QuotedReference;
        }

        let Some(operation) = part.as_binary_op() else { return Self::Deliberate };
        let [left, right] = [&operation.lhs_expr, &operation.rhs_expr].map(unwrapped);
        let is_literal =
            |operand: &Expression| operand.is_str() || operand.is_number() || operand.is_bool();
        let is_equality = matches!(*operation.operator, BinaryOperator::Eq | BinaryOperator::NotEq);

        if !is_equality || !is_literal(left) || !is_literal(right) {
            Self::Deliberate
        } else if discriminant(left) != discriminant(right) {
            Self::DifferentTypes
        } else if left.as_str() != right.as_str() {
            Self::DifferentStrings
        } else {
            Self::Deliberate
        }
    }

    /// Returns the help that takes the place of a fix, if the cause is a mistake of its own.
    pub(crate) const fn correction(self) -> Option<&'static str> {
        match self {
            Self::Deliberate | Self::DifferentStrings => None,
            Self::DifferentTypes => Some("give both sides of the comparison the same type"),
            Self::QuotedReference => Some(UNQUOTE_REFERENCE),
        }
    }
}

/// Checks whether replacing a `constant` with its value would erase a comment or the sign of a mistake: a suspicious
/// condition, or a number such as `0644`. `code` is its source.
pub(crate) fn has_more_than_its_value(constant: &Expression, code: &str) -> bool {
    let mut finder = MistakenConditionFinder { has_found: false };
    finder.visit_expr(constant);

    finder.has_found
        || lex(code).iter().any(|token| {
            token.kind.is_comment()
                || (token.kind == TokenKind::Number && has_leading_zero(token.text(code)))
        })
}

/// Checks whether a `number` such as `0644` was probably meant to be octal, or to be text.
pub(crate) fn has_leading_zero(number: &str) -> bool {
    matches!(number.as_bytes(), [b'0', b'0'..=b'9', ..])
}

struct MistakenConditionFinder {
    has_found: bool,
}

impl MistakenConditionFinder {
    fn check(&mut self, condition: &Expression) {
        self.has_found |= ConstantCause::of(condition) != ConstantCause::Deliberate;
    }
}

impl Visit for MistakenConditionFinder {
    /// Outside of a condition, only a quoted reference makes a comparison suspicious.
    fn visit_binary_op(&mut self, node: &BinaryOp) {
        let mut operands = [&node.lhs_expr, &node.rhs_expr].into_iter();
        self.has_found |= operands.any(|operand| operand.as_str().is_some_and(may_spell_reference));
        visit::visit_binary_op(self, node);
    }

    fn visit_conditional(&mut self, node: &Conditional) {
        self.check(&node.cond_expr);
        self.visit_expr(&node.true_expr);
        self.visit_expr(&node.false_expr);
    }

    fn visit_if_template_expr(&mut self, node: &IfTemplateExpr) {
        self.check(&node.cond_expr);
        visit::visit_if_template_expr(self, node);
    }

    fn visit_for_cond(&mut self, node: &ForCond) {
        self.check(&node.expr);
    }
}
