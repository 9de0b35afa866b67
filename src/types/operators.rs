//! Inference of unary and binary operators.

use super::constant::equals;
use super::convert::convert;
use super::infer::{Inference, Reach};
use super::marks::Marks;
use super::scope::Certainty;
use super::value::Type;
use crate::eval::Number;
use crate::messages::invalid_call;
use hcl_edit::expr::{BinaryOp, BinaryOperator as Op, Expression, UnaryOp, UnaryOperator};

/// Returns `result` with the `marks` of its operands, for an operation whose result has a fixed
/// type. Since that type does not depend on the operands, an unknown result is not deferred.
pub(super) fn derived(result: Type, marks: Marks) -> Type {
    let dropped = Marks::DEFERRED.when(!result.is_present());
    result.marked(marks.without(dropped))
}

/// Returns the result of `a > b` or `a >= b` for numbers that are not both known. A lower bound can
/// decide it, as in `length("logs-${var.name}") > 3`.
fn compare_bounds(a: &Type, b: &Type, holds: fn(&Number, &Number) -> bool) -> Type {
    if let (Some(least), Some(b)) = (a.least(), b.as_number())
        && holds(least, b)
    {
        return Type::bool(true).marked(Marks::DEFERRED);
    }
    if let (Some(a), Some(least)) = (a.as_number(), b.least())
        && !holds(a, least)
    {
        return Type::bool(false).marked(Marks::DEFERRED);
    }
    Type::BOOL
}

impl<'a> Inference<'a> {
    /// Infers an operand of `operator`, and converts it to `target`.
    fn infer_operand(&mut self, expr: &'a Expression, target: &Type, operator: &str) -> Type {
        let subject = format_args!("the operand of `{operator}`");
        self.infer_and_convert(expr, target, &subject, Certainty::Always)
    }

    pub(super) fn infer_unary(&mut self, operation: &'a UnaryOp) -> Type {
        if *operation.operator.value() == UnaryOperator::Not {
            let operand = self.infer_operand(&operation.expr, &Type::BOOL, "!");
            let result = match operand.as_bool() {
                Some(value) => Type::bool(!value),
                None => Type::BOOL.not_null(),
            };
            return derived(result, operand.marks());
        }

        let operand = self.infer_operand(&operation.expr, &Type::NUMBER, "-");
        let result = match operand.as_number() {
            Some(number) => Type::number(number.clone().negated()),
            None => Type::NUMBER.not_null(),
        };
        derived(result, operand.marks())
    }

    pub(super) fn infer_binary(&mut self, operation: &'a BinaryOp) -> Type {
        match *operation.operator.value() {
            operator @ (Op::Eq | Op::NotEq) => self.infer_equality(operation, operator),
            operator @ (Op::And | Op::Or) => self.infer_logical(operation, operator),
            operator => self.infer_arithmetic(operation, operator),
        }
    }

    /// Infers `==` or `!=`.
    fn infer_equality(&mut self, operation: &'a BinaryOp, operator: Op) -> Type {
        let left = self.infer_expression(&operation.lhs_expr);
        let right = self.infer_expression(&operation.rhs_expr);
        let result = match equals(&left, &right) {
            Some(is_equal) => Type::bool(is_equal == (operator == Op::Eq)),
            None => Type::BOOL.not_null(),
        };

        // The result has the marks of all parts, but is only late if an operand is late as a whole.
        let marks = (left.all_marks() | right.all_marks()).without(Marks::LATE | Marks::CREATED);
        let late = (left.marks() | right.marks()) & Marks::LATE;

        // `rf` can decide a comparison before the tool does: from the known part of a string, or from the
        // fact that a value is not `null`. Such a result is deferred.
        let is_partly_known = |operand: &Type| {
            operand.as_partial().is_some() || (operand.is_never_null() && !operand.is_present())
        };
        let deferred = Marks::DEFERRED.when(is_partly_known(&left) || is_partly_known(&right));
        derived(result, marks | late | deferred)
    }

    /// Infers `&&` or `||`. An operand that decides the result hides failures inside of the other.
    fn infer_logical(&mut self, operation: &'a BinaryOp, operator: Op) -> Type {
        // The value with which one operand decides the result: `true` for `||`, `false` for `&&`.
        let decisive = operator == Op::Or;
        let to_bool = |value: &Type| convert(value, &Type::BOOL).unwrap_or(Type::BOOL);

        let start = self.problems.len();
        let left = self.infer_expression(&operation.lhs_expr);
        let left_bool = to_bool(&left);
        let right_reach = Reach::under(&left_bool, !decisive);
        let right = self.with_reach(right_reach, |this| this.infer_expression(&operation.rhs_expr));
        let right_bool = to_bool(&right);

        // The right operand can also hide a failure in the left one, as in `local.a.b || true`. A guard or
        // `null` on the right is treated in the same way.
        if right_bool.as_bool() == Some(decisive)
            || right_bool.marks().has(Marks::GUARD)
            || right_bool.is_null()
        {
            self.downgrade_problems(start, Reach::Sometimes);
        }

        // The types of the operands are checked last, so that these problems are not downgraded.
        for (value, expr) in [(&left, &operation.lhs_expr), (&right, &operation.rhs_expr)] {
            if !value.is_null() {
                let operator = operator.as_str();
                let subject = format_args!("the operand of `{operator}`");
                self.require(value, self.span(expr), &Type::BOOL, &subject, Certainty::Always);
            }
        }

        let result = match (left_bool.as_bool(), right_bool.as_bool()) {
            (Some(value), _) | (_, Some(value)) if value == decisive => Type::bool(decisive),
            (Some(_), Some(_)) => Type::bool(!decisive),
            _ => Type::BOOL.not_null(),
        };
        derived(result, left_bool.marks() | right_bool.marks())
    }

    /// Infers an arithmetic operator or a comparison of numbers.
    fn infer_arithmetic(&mut self, operation: &'a BinaryOp, operator: Op) -> Type {
        let left = self.infer_operand(&operation.lhs_expr, &Type::NUMBER, operator.as_str());
        let right = self.infer_operand(&operation.rhs_expr, &Type::NUMBER, operator.as_str());

        // `None` means that at least one operand is not a known number.
        let result = match (left.as_number().zip(right.as_number()), operator) {
            (None, Op::Greater) => Ok(compare_bounds(&left, &right, Number::gt)),
            (None, Op::GreaterEq) => Ok(compare_bounds(&left, &right, Number::ge)),
            (None, Op::Less) => Ok(compare_bounds(&right, &left, Number::gt)),
            (None, Op::LessEq) => Ok(compare_bounds(&right, &left, Number::ge)),
            (None, _) if left.is_unknown() || right.is_unknown() => Ok(Type::UNKNOWN),
            (None, _) => Ok(Type::NUMBER),
            (Some((a, b)), Op::Less) => Ok(Type::bool(a < b)),
            (Some((a, b)), Op::LessEq) => Ok(Type::bool(a <= b)),
            (Some((a, b)), Op::Greater) => Ok(Type::bool(a > b)),
            (Some((a, b)), Op::GreaterEq) => Ok(Type::bool(a >= b)),
            (Some((a, b)), Op::Plus) => a.add(b).map(Type::number),
            (Some((a, b)), Op::Minus) => a.subtract(b).map(Type::number),
            (Some((a, b)), Op::Mul) => a.multiply(b).map(Type::number),
            (Some((a, b)), Op::Div) => a.divide(b).map(Type::number),
            // Only `%` is left, since `infer_binary` handles equality and the logical operators.
            (Some((a, b)), _) => a.remainder(b).map(Type::number),
        };

        match result {
            Ok(result) => derived(result.not_null(), left.marks() | right.marks()),
            Err(reason) => {
                let span = self.span(&operation.lhs_expr).to(self.span(&operation.rhs_expr));
                let certainty = Certainty::of(&left).min(Certainty::of(&right));
                self.fail(certainty, invalid_call::undefined_operation(span, reason))
            }
        }
    }
}
