//! Evaluation of unary and binary operators, including the conversion of their operands. The
//! arithmetic is in [`super::number`].

use super::evaluate::{ConstantEvaluator, span_of};
use super::failure::{EvalFailure, EvalResult, FailureCause, error};
use super::number::{Number, UndefinedOperation};
use super::value::{ConstantType, Value};
use hcl_edit::expr::{BinaryOp, BinaryOperator, Expression, UnaryOp, UnaryOperator};

impl ConstantEvaluator<'_> {
    pub(super) fn evaluate_unary(&mut self, operation: &UnaryOp) -> EvalResult {
        match operation.operator.value() {
            UnaryOperator::Neg => match self.number(&operation.expr) {
                Ok(operand) => Ok(Value::Number(operand.negated())),
                Err(failure) => Err(failure.with_type(ConstantType::Number)),
            },
            UnaryOperator::Not => match self.evaluate_condition(&operation.expr) {
                Ok(operand) => Ok(Value::Bool(!operand)),
                Err(failure) => Err(failure.with_type(ConstantType::Bool)),
            },
        }
    }

    pub(super) fn evaluate_binary(&mut self, operation: &BinaryOp) -> EvalResult {
        match operation.operator.value() {
            BinaryOperator::Eq => Ok(Value::Bool(self.has_equal_operands(operation)?)),
            BinaryOperator::NotEq => Ok(Value::Bool(!self.has_equal_operands(operation)?)),
            BinaryOperator::And => self.logical(operation, false),
            BinaryOperator::Or => self.logical(operation, true),
            BinaryOperator::Less => self.comparison(operation, Number::lt),
            BinaryOperator::LessEq => self.comparison(operation, Number::le),
            BinaryOperator::Greater => self.comparison(operation, Number::gt),
            BinaryOperator::GreaterEq => self.comparison(operation, Number::ge),
            BinaryOperator::Plus => self.arithmetic(operation, Number::add),
            BinaryOperator::Minus => self.arithmetic(operation, Number::subtract),
            BinaryOperator::Mul => self.arithmetic(operation, Number::multiply),
            BinaryOperator::Div => self.arithmetic(operation, Number::divide),
            BinaryOperator::Mod => self.arithmetic(operation, Number::remainder),
        }
    }

    fn has_equal_operands(&mut self, operation: &BinaryOp) -> EvalResult<bool> {
        let (left, right) = self.operands(operation, Self::evaluate, ConstantType::Bool)?;
        self.spend(left.weight() + right.weight(), span_of(operation))?;
        Ok(left.equals(&right))
    }

    /// Evaluates `||` or `&&`. Since HCL 2.24, an operand with the `decisive` value hides an error in the other
    /// one, as in `a == null || a > 0`.
    fn logical(&mut self, operation: &BinaryOp, decisive: bool) -> EvalResult {
        match self.operands(operation, Self::logical_operand, ConstantType::Bool)? {
            (Ok(Some(value)), _) | (_, Ok(Some(value))) if value == decisive => {
                Ok(Value::Bool(decisive))
            }
            // HCL's shortcut for `&&` takes `null` as false.
            (Ok(None), _) | (_, Ok(None)) if !decisive => Ok(Value::Bool(false)),
            (Ok(Some(_)), Ok(Some(_))) => Ok(Value::Bool(!decisive)),
            (Err(failure), _) | (_, Err(failure)) => Err(failure.with_type(ConstantType::Bool)),
            _ => Err(error("unexpected `null`", span_of(operation)).with_type(ConstantType::Bool)),
        }
    }

    /// Evaluates an operand of `||` or `&&`, which can be `null`. The inner result has a failure that the other operand
    /// can hide, which excludes an operand of the wrong type.
    fn logical_operand(&mut self, expr: &Expression) -> EvalResult<EvalResult<Option<bool>>> {
        let is_convertible = |from: &ConstantType| {
            matches!(from, ConstantType::Bool | ConstantType::String | ConstantType::Dynamic)
        };

        match self.evaluate(expr) {
            Ok(Value::Null(null_type)) if !is_convertible(&null_type) => {
                Err(error("expected a boolean, found `null` of another type", span_of(expr)))
            }
            Ok(value) => match value.into_bool().map_err(|reason| error(reason, span_of(expr)))? {
                Value::Bool(value) => Ok(Ok(Some(value))),
                _ => Ok(Ok(None)),
            },
            Err(failure @ EvalFailure { cause: FailureCause::Error(_), .. })
                if is_convertible(&failure.value_type) =>
            {
                Ok(Err(failure))
            }
            Err(failure) => Err(failure),
        }
    }

    fn comparison(
        &mut self,
        operation: &BinaryOp,
        compare: fn(&Number, &Number) -> bool,
    ) -> EvalResult {
        let (left, right) = self.operands(operation, Self::number, ConstantType::Bool)?;
        Ok(Value::Bool(compare(&left, &right)))
    }

    fn arithmetic(
        &mut self,
        operation: &BinaryOp,
        compute: fn(&Number, &Number) -> Result<Number, UndefinedOperation>,
    ) -> EvalResult {
        let (left, right) = self.operands(operation, Self::number, ConstantType::Number)?;
        match compute(&left, &right) {
            Ok(result) => Ok(Value::Number(result)),
            Err(action) => Err(error(format!("cannot {action}"), span_of(operation))
                .with_type(ConstantType::Number)),
        }
    }

    /// Evaluates both operands, even if the left one fails. The first failure gets `result_type`.
    fn operands<T>(
        &mut self,
        operation: &BinaryOp,
        evaluate: fn(&mut Self, &Expression) -> EvalResult<T>,
        result_type: ConstantType,
    ) -> EvalResult<(T, T)> {
        let left = evaluate(self, &operation.lhs_expr);
        let right = evaluate(self, &operation.rhs_expr);
        match (left, right) {
            (Ok(left), Ok(right)) => Ok((left, right)),
            (Err(failure), _) | (_, Err(failure)) => Err(failure.with_type(result_type)),
        }
    }

    /// Evaluates `expr` as a number.
    fn number(&mut self, expr: &Expression) -> EvalResult<Number> {
        match self.evaluate_and_convert(expr, Value::into_number)? {
            Value::Number(number) => Ok(number),
            other => {
                Err(error(format!("expected a number, found {}", other.noun()), span_of(expr)))
            }
        }
    }
}
