//! Inference of unary and binary operators.
//!
//! An operation on constants is computed: `1 + 2` is `3`. Otherwise its type is still known, and sometimes its value:
//! `var.on || true` is `true`.
//!
//! The result gets the [`Marks`] of the operands. It is *late* if it is only known after the apply, *deferred* if the
//! tool needs all inputs to know it, and a *guard* if it depends on a test such as `can(…)`.

use super::Inference;
use super::problems::Reachability;
use crate::diagnostic::QuotedCode;
use crate::messages::invalid_call;
use crate::messages::unsupported_feature::unskipped_operand;
use crate::semantic::eval::Number;
use crate::semantic::types::EagerOperands;
use crate::semantic::types::convert::convert;
use crate::semantic::types::scope::Certainty;
use crate::semantic::types::value::constant::equals;
use crate::semantic::types::value::marks::Marks;
use crate::semantic::types::value::{Type, TypeShape};
use crate::syntax::parse::unwrapped;
use crate::syntax::reach::null_test;
use hcl_edit::expr::{BinaryOp, BinaryOperator as Op, Expression, UnaryOp, UnaryOperator};

impl<'a> Inference<'a> {
    pub(super) fn infer_unary(&mut self, operation: &'a UnaryOp) -> Type {
        if *operation.operator.value() == UnaryOperator::Not {
            let operand = self.infer_operand(&operation.expr, &Type::BOOL, "!");
            let result = match operand.as_bool() {
                Some(value) => Type::bool(!value),
                None => Type::BOOL.not_null(),
            };
            return with_operand_marks(result, operand.marks());
        }

        let operand = self.infer_operand(&operation.expr, &Type::NUMBER, "-");
        let result = match operand.as_number() {
            Some(number) => Type::number(number.clone().negated()),
            None => Type::NUMBER.not_null(),
        };
        with_operand_marks(result, operand.marks())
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
        let marks = (left.all_marks() | right.all_marks()).difference(Marks::LATE | Marks::CREATED);
        let late = (left.marks() | right.marks()) & Marks::LATE;

        // `rf` can decide a comparison before the tool does: from the known part of a string, or from the
        // fact that a value is not `null`. Such a result is deferred.
        let is_partly_known = |operand: &Type| {
            operand.as_partial().is_some() || (operand.is_never_null() && !operand.is_present())
        };
        let deferred = Marks::DEFERRED.when(is_partly_known(&left) || is_partly_known(&right));
        with_operand_marks(result, marks | late | deferred)
    }

    /// Infers `&&` or `||`. An operand that decides the result hides failures inside of the other.
    fn infer_logical(&mut self, operation: &'a BinaryOp, operator: Op) -> Type {
        // The value with which one operand decides the result: `true` for `||`, `false` for `&&`.
        let decisive = operator == Op::Or;
        // An operand that does not convert is reported below.
        let to_bool = |value: &Type| convert(value, &Type::BOOL).unwrap_or(Type::BOOL);

        let start = self.problems.len();
        let (left, left_lacks_type) = self.infer_logical_operand(&operation.lhs_expr);
        let left_bool = to_bool(&left);

        let right_reach = match operator {
            Op::Or => Reachability::if_false(&left_bool),
            _ => Reachability::if_true(&left_bool),
        };
        let right_start = self.problems.len();
        let (right, right_lacks_type) = self.infer_logical_operand(&operation.rhs_expr);
        let right_bool = to_bool(&right);

        let has_hidden_problems =
            right_reach == Reachability::Guarded && self.problems.len() > right_start;
        if !has_hidden_problems || !self.reveal_in_old_release(right_start, operation) {
            self.downgrade_problems(right_start, right_reach);
        }

        // The right operand can also hide a failure in the left operand, as in `local.a.b || true`. A guard or
        // `null` on the right is treated in the same way.
        let is_right_decisive = right_bool.as_bool() == Some(decisive);
        if is_right_decisive || right_bool.marks().intersects(Marks::GUARD) || right_bool.is_null()
        {
            self.downgrade_problems(start, Reachability::Sometimes);
        }

        // The types of the operands are checked last, so that these problems are not downgraded.
        let start = self.problems.len();
        self.check_logical_operand(&left, &operation.lhs_expr, operator);
        self.check_logical_operand(&right, &operation.rhs_expr, operator);
        let operands = [(&operation.lhs_expr, &left), (&operation.rhs_expr, &right)];
        self.add_remedy(start, operator.as_str(), &operands);

        // HCL's shortcut for `&&` takes `null` as false.
        let truth = |operand: &Type| {
            operand.as_bool().or((operator == Op::And && operand.is_null()).then_some(false))
        };
        let result = logical_result(truth(&left_bool), truth(&right_bool), decisive);

        // The one for `||` only hides a `null` beside `true`.
        let is_not_true = |operand: &Type| operand.is_null() || operand.as_bool() == Some(false);
        if operator == Op::Or
            && is_not_true(&left_bool)
            && is_not_true(&right_bool)
            && let Some((expr, null)) = operands.into_iter().find(|(_, value)| value.is_null())
        {
            let subject = "the operand of `||`";
            return self.require(null, self.span(expr), &Type::BOOL, &subject, Certainty::Always);
        }

        // A hidden failure still needs the right type, which `true || 0 / 0` lacks. So the result is open, but might
        // hide other failures.
        let marks = left_bool.marks() | right_bool.marks();
        if (left_lacks_type || right_lacks_type) && result.is_present() {
            return Type::UNKNOWN.marked(marks | Marks::GUARD);
        }
        with_operand_marks(result, marks)
    }

    /// Reports the failures from index `start` on, which are in a right operand that newer releases skip, if the release
    /// in use meets them. Returns whether it does.
    #[cold]
    fn reveal_in_old_release(&mut self, start: usize, operation: &'a BinaryOp) -> bool {
        if self.is_guarded {
            return false;
        }
        let reason = match self.scope.missing_short_circuit() {
            None => return false,
            // The pass of `unsupported-feature` reports a test for `null`, even if no value shows the failure.
            Some(EagerOperands::Before(_)) if self.finds_null(&operation.lhs_expr) => return false,
            Some(EagerOperands::Before(release)) => {
                format!("before {release}, both operands are evaluated")
            }
            Some(EagerOperands::InTool(tool)) => format!("{tool} evaluates both operands"),
        };

        let result = *operation.operator.value() == Op::Or;
        for problem in self.problems[start..].iter_mut().filter(|it| !it.is_reported_in_try) {
            problem.diagnostic = unskipped_operand(problem.diagnostic.span, result, &reason);
        }
        true
    }

    /// Checks whether a chain of `&&` or `||` tests a value for `null` that may be `null`.
    fn finds_null(&mut self, chain: &'a Expression) -> bool {
        let chain = unwrapped(chain);
        if let Some((tested, _)) = null_test(chain) {
            let start = self.problems.len();
            let value = self.infer_expression(tested);
            self.problems.truncate(start);
            return !value.is_present();
        }

        chain.as_binary_op().is_some_and(|operation| {
            matches!(*operation.operator, Op::And | Op::Or)
                && (self.finds_null(&operation.rhs_expr) || self.finds_null(&operation.lhs_expr))
        })
    }

    /// Infers an operand of `&&` or `||`. If it fails, and the type that the tool then gives it isn't known, returns the
    /// unknown value and `true`.
    fn infer_logical_operand(&mut self, expr: &'a Expression) -> (Type, bool) {
        let start = self.problems.len();
        let value = self.infer_expression(expr);
        let fails = self.problems[start..].iter().any(|it| it.certainty == Certainty::Always);

        // A branch that isn't taken hides its failure, but the type of `true ? 0 : [][0]` is lost as well.
        let may_hide_failure = unwrapped(expr).is_conditional()
            && value.is_unknown()
            && value.marks().intersects(Marks::GUARD)
            && !self.is_planning;

        let is_bool = matches!(value.shape(), TypeShape::Bool(_));
        if may_hide_failure || (fails && !is_bool && !fails_without_type(expr)) {
            return (Type::UNKNOWN.marked(value.marks()), true);
        }
        (value, false)
    }

    /// Reports an operand of `&&` or `||` that is neither a boolean nor a `null` that converts to one.
    fn check_logical_operand(&mut self, value: &Type, expr: &Expression, operator: Op) {
        if value.is_null() && convert(&value.erased(), &Type::BOOL).is_ok() {
            return;
        }

        let operator = operator.as_str();
        let subject = format_args!("the operand of `{operator}`");
        let start = self.problems.len();
        self.require(value, self.span(expr), &Type::BOOL, &subject, Certainty::Always);
        self.add_remedy(start, "?", &[(expr, value)]);
    }

    /// Infers an arithmetic operator or a comparison of numbers.
    fn infer_arithmetic(&mut self, operation: &'a BinaryOp, operator: Op) -> Type {
        let [left, right] = self.infer_numbers(operation, operator);

        let result = match (left.as_number(), right.as_number()) {
            (Some(left), Some(right)) => calculate(left, operator, right),
            _ => Ok(estimate(&left, operator, &right)),
        };

        match result {
            Ok(result) => with_operand_marks(result.not_null(), left.marks() | right.marks()),
            Err(reason) => {
                let span = self.span(&operation.lhs_expr).to(self.span(&operation.rhs_expr));
                let certainty = Certainty::of(&left).min(Certainty::of(&right));
                self.fail(certainty, invalid_call::undefined_operation(span, reason))
            }
        }
    }

    /// Infers both operands, and converts them to numbers.
    fn infer_numbers(&mut self, operation: &'a BinaryOp, operator: Op) -> [Type; 2] {
        let inner_start = self.problems.len();
        let left = self.infer_expression(&operation.lhs_expr);
        let right = self.infer_expression(&operation.rhs_expr);

        // In `"a" + b + "c"`, one help for the whole sum replaces the help for `"a" + b`.
        let continues_sum = operator == Op::Plus
            && operation.lhs_expr.is_binary_op()
            && self.problems[inner_start..].iter().all(|problem| {
                problem.diagnostic.quoted_code == QuotedCode::Within(self.span(&operation.lhs_expr))
            });
        let start = if continues_sum { inner_start } else { self.problems.len() };
        for problem in &mut self.problems[start..] {
            problem.diagnostic.replace_fix_with_help();
        }

        let operator = operator.as_str();
        let subject = format_args!("the operand of `{operator}`");
        let operands = [(&operation.lhs_expr, &left), (&operation.rhs_expr, &right)];
        let numbers = operands.map(|(expr, value)| {
            self.require(value, self.span(expr), &Type::NUMBER, &subject, Certainty::Always)
        });
        self.add_remedy(start, operator, &operands);
        numbers
    }

    /// Infers the operand of a unary `operator`, and converts it to `target`.
    fn infer_operand(&mut self, expr: &'a Expression, target: &Type, operator: &str) -> Type {
        let subject = format_args!("the operand of `{operator}`");
        self.infer_and_convert(expr, target, operator, &subject, Certainty::Always)
    }
}

/// Returns `result` with the `marks` of its operands, for an operation whose result has a fixed
/// type. Since that type does not depend on the operands, an unknown result is not deferred.
pub(crate) fn with_operand_marks(result: Type, marks: Marks) -> Type {
    let dropped = Marks::DEFERRED.when(!result.is_present());
    result.marked(marks.difference(dropped))
}

/// Checks for a reference or a call, to which the tool gives no type if it fails.
fn fails_without_type(expr: &Expression) -> bool {
    match unwrapped(expr) {
        Expression::Traversal(traversal) => fails_without_type(&traversal.expr),
        expr => expr.is_variable() || expr.is_func_call(),
    }
}

/// Returns the result of `&&` or `||`, which one operand with the value `decisive` decides alone.
fn logical_result(left: Option<bool>, right: Option<bool>, decisive: bool) -> Type {
    if left == Some(decisive) || right == Some(decisive) {
        Type::bool(decisive)
    } else if left.is_some() && right.is_some() {
        Type::bool(!decisive)
    } else {
        Type::BOOL.not_null()
    }
}

/// Applies an arithmetic operator or a comparison to known numbers. The error says why the result is undefined.
fn calculate(left: &Number, operator: Op, right: &Number) -> Result<Type, &'static str> {
    match operator {
        Op::Less => Ok(Type::bool(left < right)),
        Op::LessEq => Ok(Type::bool(left <= right)),
        Op::Greater => Ok(Type::bool(left > right)),
        Op::GreaterEq => Ok(Type::bool(left >= right)),
        Op::Plus => left.add(right).map(Type::number),
        Op::Minus => left.subtract(right).map(Type::number),
        Op::Mul => left.multiply(right).map(Type::number),
        Op::Div => left.divide(right).map(Type::number),
        // Only `%` is left, since `infer_binary` handles equality and the logical operators.
        _ => left.remainder(right).map(Type::number),
    }
}

/// Returns what is known about the result if at least one operand is not a known number.
fn estimate(left: &Type, operator: Op, right: &Type) -> Type {
    match operator {
        Op::Greater => compare_bounds(left, right, Number::gt),
        Op::GreaterEq => compare_bounds(left, right, Number::ge),
        Op::Less => compare_bounds(right, left, Number::gt),
        Op::LessEq => compare_bounds(right, left, Number::ge),
        _ if left.is_unknown() || right.is_unknown() => Type::UNKNOWN,
        _ => Type::NUMBER,
    }
}

/// Returns the result of `a > b` or `a >= b` for numbers that are not both known. A lower bound can
/// decide it, as in `length("logs-${var.name}") > 3`.
fn compare_bounds(a: &Type, b: &Type, holds: fn(&Number, &Number) -> bool) -> Type {
    if let (Some(a_bound), Some(b)) = (a.lower_bound(), b.as_number())
        && holds(a_bound, b)
    {
        return Type::bool(true).marked(Marks::DEFERRED);
    }
    if let (Some(a), Some(b_bound)) = (a.as_number(), b.lower_bound())
        && !holds(a, b_bound)
    {
        return Type::bool(false).marked(Marks::DEFERRED);
    }
    Type::BOOL
}
