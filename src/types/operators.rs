//! Inference of operators and conditionals.

use super::alternatives::any_of;
use super::constant::equals;
use super::convert::convert;
use super::infer::{Inference, Reach};
use super::marks::Marks;
use super::scope::Certainty;
use super::unify::{is_same, unify};
use super::value::{Collection, Shape, Type};
use crate::messages::{invalid_call, wrong_type};
use crate::syntax::parse::unwrapped;
use hcl_edit::expr::{
    BinaryOp, BinaryOperator as Op, Conditional, Expression, UnaryOp, UnaryOperator,
};

/// Returns `result` with the marks of its operands. Its type does not depend on theirs.
pub(super) fn derived(result: Type, marks: Marks) -> Type {
    let dropped = Marks::DEFERRED.when(!result.is_present());
    result.marked(marks.without(dropped))
}

/// Returns the result of `a > b` or `a >= b` for numbers that are not both known.
fn exceeds(a: &Type, b: &Type, or_equals: bool) -> Type {
    let holds = |a, b| if or_equals { a >= b } else { a > b };
    let is_true = a.least().zip(b.as_number()).is_some_and(|(a, b)| holds(a, b));
    let is_false = a.as_number().zip(b.least()).is_some_and(|(a, b)| !holds(a, b));
    if is_true || is_false { Type::bool(is_true).marked(Marks::DEFERRED) } else { Type::BOOL }
}

/// Checks whether the result of a conditional is [late](Marks::LATE) by its `marks`. If it is not known
/// which is `taken`, one that is late only counts if the other is too, or is a mere fallback.
fn is_late_result(results: [&Type; 2], taken: Option<&Type>, marks: fn(&Type) -> Marks) -> bool {
    let is_late = |result: &Type| marks(result).has(Marks::LATE);
    match taken {
        Some(taken) => is_late(taken),
        None => {
            results.into_iter().any(is_late)
                && results.into_iter().all(|result| is_late(result) || result.is_constant())
        }
    }
}

/// Checks for a `null` without a type.
const fn is_bare_null(value: &Type) -> bool {
    value.is_null() && value.is_unknown()
}

/// Checks whether a branch fails on purpose to show a sentence, as `tobool("no such zone")` does.
fn is_assertion(expr: &Expression) -> bool {
    unwrapped(expr).as_func_call().is_some_and(|call| {
        matches!(call.name.name.as_str(), "file" | "tobool" | "tonumber")
            && call.args.get(0).and_then(Expression::as_str).is_some_and(|text| text.contains(' '))
    })
}

impl<'a> Inference<'a> {
    fn operand(&mut self, expr: &'a Expression, target: &Type, operator: &str) -> Type {
        self.converted(
            expr,
            target,
            &format_args!("the operand of `{operator}`"),
            Certainty::Always,
        )
    }

    pub(super) fn unary(&mut self, operation: &'a UnaryOp) -> Type {
        let (operand, result);
        if *operation.operator.value() == UnaryOperator::Not {
            operand = self.operand(&operation.expr, &Type::BOOL, "!");
            result = operand.as_bool().map_or(Type::BOOL, |value| Type::bool(!value));
        } else {
            operand = self.operand(&operation.expr, &Type::NUMBER, "-");
            let negated = operand.as_number().map(|number| number.clone().negated());
            result = negated.map_or(Type::NUMBER, Type::number);
        }
        derived(result, operand.marks())
    }

    pub(super) fn binary(&mut self, operation: &'a BinaryOp) -> Type {
        match *operation.operator.value() {
            operator @ (Op::Eq | Op::NotEq) => self.equality(operation, operator == Op::Eq),
            operator @ (Op::And | Op::Or) => self.logical(operation, operator),
            operator => self.arithmetic(operation, operator),
        }
    }

    fn equality(&mut self, operation: &'a BinaryOp, is_equal: bool) -> Type {
        let a = self.expression(&operation.lhs_expr);
        let b = self.expression(&operation.rhs_expr);
        let late = (a.marks() | b.marks()) & Marks::LATE;

        let is_early = a.as_partial().or(b.as_partial()).is_some();
        let marks = (a.all_marks() | b.all_marks()).without(Marks::LATE | Marks::CREATED);
        let result = equals(&a, &b).map_or(Type::BOOL, |equal| Type::bool(equal == is_equal));
        derived(result, marks | late | Marks::DEFERRED.when(is_early))
    }

    /// Infers `&&` or `||`. An operand that decides the result hides failures inside of the other.
    fn logical(&mut self, operation: &'a BinaryOp, operator: Op) -> Type {
        let left = &operation.lhs_expr;
        let right = &operation.rhs_expr;
        let decisive = operator == Op::Or;
        let as_bool = |value: &Type| convert(value, &Type::BOOL).unwrap_or(Type::BOOL);
        let start = self.problems.len();
        let first = self.expression(left);
        let a = as_bool(&first);
        let second = self.within(Reach::under(&a, !decisive), |this| this.expression(right));
        let b = as_bool(&second);
        if b.as_bool() == Some(decisive) || b.marks().has(Marks::GUARD) || b.is_null() {
            self.limit(start, Reach::Sometimes);
        }
        for (value, expr) in [(&first, left), (&second, right)] {
            if !value.is_null() {
                let operator = operator.as_str();
                let subject = format_args!("the operand of `{operator}`");
                self.require((value, self.span(expr)), &Type::BOOL, &subject, Certainty::Always);
            }
        }
        let result = match (a.as_bool(), b.as_bool()) {
            (Some(value), _) | (_, Some(value)) if value == decisive => Type::bool(decisive),
            (Some(_), Some(_)) => Type::bool(!decisive),
            _ => Type::BOOL,
        };
        derived(result, a.marks() | b.marks())
    }

    fn arithmetic(&mut self, operation: &'a BinaryOp, operator: Op) -> Type {
        let left = self.operand(&operation.lhs_expr, &Type::NUMBER, operator.as_str());
        let right = self.operand(&operation.rhs_expr, &Type::NUMBER, operator.as_str());
        let result = match (left.as_number().zip(right.as_number()), operator) {
            (None, Op::Greater) => Ok(exceeds(&left, &right, false)),
            (None, Op::GreaterEq) => Ok(exceeds(&left, &right, true)),
            (None, Op::Less) => Ok(exceeds(&right, &left, false)),
            (None, Op::LessEq) => Ok(exceeds(&right, &left, true)),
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
            (Some((a, b)), _) => a.remainder(b).map(Type::number),
        };
        match result {
            Ok(result) => derived(result, left.marks() | right.marks()),
            Err(reason) => {
                let span = self.span(&operation.lhs_expr).to(self.span(&operation.rhs_expr));
                let certainty = Certainty::of(&left).min(Certainty::of(&right));
                self.fail(certainty, invalid_call::undefined_operation(span, reason))
            }
        }
    }

    pub(super) fn condition(&mut self, expr: &'a Expression) -> Type {
        self.converted(expr, &Type::BOOL, &"the condition", Certainty::Evaluated)
    }

    /// Infers the result of a conditional for when `condition` has the value `when`. Returns `None` if it
    /// is not taken and fails, so that the tool does not convert the other result to its type.
    fn branch(&mut self, expr: &'a Expression, condition: &Type, when: bool) -> Option<Type> {
        let start = self.problems.len();
        let value = self.expression(expr).without_alternatives();
        let is_ignored = self.is_planning
            && condition.as_bool() == Some(!when)
            && value.is_unknown()
            && self.problems[start..].iter().any(|problem| problem.certainty == Certainty::Always);
        let reach = match Reach::under(condition, when) {
            Reach::Sometimes if is_assertion(expr) => Reach::Guarded,
            reach => reach,
        };
        self.limit(start, reach);
        (!is_ignored).then_some(value)
    }

    pub(super) fn conditional(&mut self, expr: &'a Conditional) -> Type {
        let condition = self.condition(&expr.cond_expr);
        let yes = self.branch(&expr.true_expr, &condition, true);
        let no = self.branch(&expr.false_expr, &condition, false);
        let (yes, no) = match (yes, no) {
            (Some(yes), Some(no)) => (yes, no),
            (yes, no) => return yes.or(no).unwrap_or(Type::UNKNOWN).marked(condition.marks()),
        };
        let deferred = (yes.all_marks() | no.all_marks()) & Marks::DEFERRED;
        let unified = match (&yes, &no) {
            (null, other) | (other, null) if is_bare_null(null) => Some(other.erased()),
            _ => unify(&[&yes, &no]),
        };
        let Some(unified) = unified else {
            let span = self.span(&expr.true_expr).to(self.span(&expr.false_expr));
            let certainty = Certainty::of(&Type::UNKNOWN.marked(deferred));
            let is_shown = !(yes.all_marks() | no.all_marks()).has(Marks::HIDDEN);
            return self
                .fail(certainty, wrong_type::branches(span, is_shown.then_some([&yes, &no])));
        };
        let taken = condition.as_bool().map(|value| if value { &yes } else { &no });
        let is_late = is_late_result([&yes, &no], taken, Type::marks);
        let of_results = (yes.marks() | no.marks() | unified.marks()).without(Marks::LATE);
        let marks = condition.marks() | of_results | deferred | Marks::LATE.when(is_late);
        let has_late_element = is_late_result([&yes, &no], taken, Type::all_marks);
        let unified = match unified.kind() {
            Some(kind) if !kind.is_keyed() => {
                // An object with a late attribute is not late itself. Its attributes keep their marks.
                let element = unified.element().unmarked(Marks::LATE);
                let is_late = has_late_element && element.is_primitive();
                let element = element.marked(Marks::LATE.when(is_late));
                Type::collection(kind, element)
            }
            _ => unified.unmarked(Marks::LATE),
        };
        match taken {
            // Nothing is converted to the type of a `null` that has none.
            Some(taken) if !taken.is_null() && (is_bare_null(&yes) || is_bare_null(&no)) => {
                taken.clone().marked(marks)
            }
            Some(taken) if !unified.is_open() || taken.is_null() || taken.length() == Some(0) => {
                // An empty value stays empty, but an unknown type can change its kind.
                let is_exact = unified.kind().is_some_and(Collection::is_exact);
                let converted = convert(taken, &unified).ok();
                let known = converted.filter(|_| is_exact || !unified.is_open());
                known.unwrap_or_else(|| unified.marked(Marks::GUARD)).marked(marks)
            }
            Some(_) => unified.marked(marks | Marks::GUARD),
            None if self.is_planning
                && matches!(yes.shape(), Shape::Object(_))
                && is_same(&yes, &no) =>
            {
                any_of(&[&yes, &no], false).marked(marks)
            }
            None => unified.marked(marks.without(Marks::DEFERRED) | deferred),
        }
    }
}
