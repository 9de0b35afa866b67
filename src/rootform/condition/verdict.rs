//! Conditions on a single subject, described by the values for which they are true or false.

use super::{Booleans, Integers, Strings, Values, same, spelling};
use crate::rootform::expression::{Binary, Call, Expr, Kind, Operator};
use std::mem;

/// Subject of a condition.
#[derive(Clone, Copy, Debug)]
pub enum Subject<'e, 't> {
    /// Traversal, call, or other expression with a value.
    Value(&'e Expr<'t>),
    /// Order or equality of two expressions whose values are not known. The expressions are sorted,
    /// so that `a < b` and `b > a` have the same subject.
    Comparison(&'e Expr<'t>, &'e Expr<'t>),
}

/// Values of the subject for which a condition is true, and those for which it is false.
///
/// The condition is unknown for all other values, and if the value is unknown.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Verdict<'e> {
    /// Values for which the condition is true.
    pub holds: Values<'e>,
    /// Values for which the condition is false.
    pub fails: Values<'e>,
}

impl Subject<'_, '_> {
    /// Checks whether both subjects are the same.
    pub fn is(&self, other: &Subject) -> bool {
        match (self, other) {
            // `exists(q)` and `length(q)` are both about the facts that `q` finds.
            (Self::Value(a), Subject::Value(b)) => match (query_of(a), query_of(b)) {
                (Some(a), Some(b)) => same(a, b),
                _ => same(a, b),
            },
            (Self::Comparison(left, right), Subject::Comparison(other_left, other_right)) => {
                same(left, other_left) && same(right, other_right)
            }
            _ => false,
        }
    }
}

/// Returns the argument of `exists` or `length`.
fn query_of<'e, 't>(expr: &'e Expr<'t>) -> Option<&'e Expr<'t>> {
    let Kind::Call(call) = &expr.kind else { return None };
    let [query] = &call.arguments[..] else { return None };
    (is_condition(call) || is_length(expr)).then_some(query)
}

impl Subject<'_, '_> {
    pub(super) fn is_query(&self) -> bool {
        matches!(self, Self::Value(expr) if query_of(expr).is_some())
    }
}

impl Verdict<'_> {
    /// Returns the verdict of `exists`. The integers are the numbers of facts. `true` stands for evidence that has
    /// some facts but is incomplete, so that `length` is unknown.
    fn of_exists() -> Self {
        let Self { holds, fails } = numbers(Operator::NotEqual, 0, 0);
        Self { holds: holds.union(&Values::boolean(true)), fails }
    }

    fn truth(value: bool) -> Self {
        Self { holds: Values::boolean(value), fails: Values::boolean(!value) }
    }

    /// Returns the verdict of the negated condition.
    #[must_use]
    pub fn negated(mut self) -> Self {
        mem::swap(&mut self.holds, &mut self.fails);
        self
    }

    /// Returns the verdict of both conditions joined by `&&`.
    #[must_use]
    pub fn and(&self, other: &Self) -> Self {
        Self { holds: self.holds.intersection(&other.holds), fails: self.fails.union(&other.fails) }
    }

    /// Checks whether the condition is never true.
    pub fn never_holds(&self) -> bool {
        self.holds.is_empty()
    }

    /// Checks whether the condition is true for all values in `known`, the values for which at
    /// least one of its comparisons is known.
    pub fn always_holds(&self, known: &Values) -> bool {
        self.fails.is_empty() && self.holds == *known
    }

    /// Checks whether `self && other` is equivalent to `self`, also for unknown values.
    pub fn implies(&self, other: &Self) -> bool {
        self.holds.is_within(&other.holds) && other.fails.is_within(&self.fails)
    }
}

impl<'e> Verdict<'e> {
    /// Returns the values for which the condition is true or false.
    pub fn known(&self) -> Values<'e> {
        self.holds.union(&self.fails)
    }
}

/// Returns the subject and the verdict of `expr`, or `None` if it has several subjects or a
/// constant part.
pub fn verdict<'e, 't>(expr: &'e Expr<'t>) -> Option<(Subject<'e, 't>, Verdict<'e>)> {
    let expr = expr.bare();
    match &expr.kind {
        Kind::Not(inner) => verdict(inner).map(|(subject, verdict)| (subject, verdict.negated())),
        Kind::Binary(binary) if binary.operator.is_logical() => {
            let (subject, left) = verdict(&binary.left)?;
            let (other, right) = verdict(&binary.right)?;
            let both = match binary.operator {
                Operator::And => left.and(&right),
                _ => left.negated().and(&right.negated()).negated(),
            };
            subject.is(&other).then_some((subject, both))
        }
        Kind::Binary(binary) => comparison(binary),
        Kind::Call(call) if is_condition(call) => {
            Some((Subject::Value(expr), Verdict::of_exists()))
        }
        _ => None,
    }
}

/// Checks whether a call returns a Boolean.
pub(super) fn is_condition(call: &Call) -> bool {
    call.name.text == "exists"
}

/// Checks whether `expr` is a call of `length`, which is never negative.
pub(super) fn is_length(expr: &Expr) -> bool {
    matches!(&expr.kind, Kind::Call(call) if call.name.text == "length")
}

fn comparison<'e, 't>(binary: &'e Binary<'t>) -> Option<(Subject<'e, 't>, Verdict<'e>)> {
    let left = binary.left.bare();
    let right = binary.right.bare();
    match (is_literal(left), is_literal(right)) {
        (true, true) => None,
        (false, true) => against(left, binary.operator, right),
        (true, false) => against(right, binary.operator.mirrored(), left),
        (false, false) => between(left, binary.operator, right),
    }
}

pub(super) fn is_literal(expr: &Expr) -> bool {
    matches!(expr.kind, Kind::String(_) | Kind::Bool(_) | Kind::Integer(_))
}

/// Returns the verdict of `expr operator literal`.
fn against<'e, 't>(
    expr: &'e Expr<'t>,
    operator: Operator,
    literal: &'e Expr<'t>,
) -> Option<(Subject<'e, 't>, Verdict<'e>)> {
    let equal = match operator {
        Operator::Equal => Some(true),
        Operator::NotEqual => Some(false),
        _ => None,
    };
    let signed = |verdict: Verdict<'e>, equal| if equal { verdict } else { verdict.negated() };

    let value = match (&expr.kind, &literal.kind) {
        (Kind::Traversal(_), Kind::String(text)) => Verdict {
            holds: Values::strings(Strings::only(text)),
            fails: Values::strings(Strings::all_but(text)),
        },
        (Kind::Traversal(_), Kind::Bool(value)) => Verdict::truth(*value),
        (Kind::Traversal(_), Kind::Integer(number)) => {
            return Some((Subject::Value(expr), numbers(operator, *number, i64::MIN)));
        }
        (Kind::Call(_), Kind::Integer(number)) if is_length(expr) => {
            return Some((Subject::Value(expr), numbers(operator, *number, 0)));
        }
        // Assertions can also compare conditions.
        (Kind::Call(_) | Kind::Not(_) | Kind::Binary(_), Kind::Bool(value)) => {
            let (subject, verdict) = verdict(expr)?;
            return Some((subject, signed(verdict, equal? == *value)));
        }
        _ => return None,
    };
    Some((Subject::Value(expr), signed(value, equal?)))
}

fn numbers(operator: Operator, number: i64, floor: i64) -> Verdict<'static> {
    let holds = Integers::satisfying(operator, number, floor);
    let fails = Integers::interval(floor, i64::MAX).without(&holds);
    Verdict { holds: Values::integers(holds), fails: Values::integers(fails) }
}

/// Returns the verdict of `left operator right`, where neither operand is a literal.
fn between<'e, 't>(
    left: &'e Expr<'t>,
    operator: Operator,
    right: &'e Expr<'t>,
) -> Option<(Subject<'e, 't>, Verdict<'e>)> {
    let value = |expr: &Expr| matches!(expr.kind, Kind::Traversal(_)) || is_length(expr);
    if !value(left) || !value(right) || same(left, right) {
        return None;
    }

    // Sort the operands, so that `a < b` and `b > a` have the same subject.
    let first = spelling(left)?;
    let second = spelling(right)?;
    let (left, operator, right) =
        if first <= second { (left, operator, right) } else { (right, operator.mirrored(), left) };

    // The values are the results of the comparison: -1, 0 and 1 for numbers, and whether they are
    // equal for other types.
    let Verdict { mut holds, mut fails } = order(operator);
    let (equal, different) = match operator {
        _ if is_length(left) || is_length(right) => (None, None),
        Operator::Equal => (Some(true), Some(false)),
        Operator::NotEqual => (Some(false), Some(true)),
        _ => (None, None),
    };
    holds.booleans = equal.map(Booleans::only).unwrap_or_default();
    fails.booleans = different.map(Booleans::only).unwrap_or_default();
    Some((Subject::Comparison(left, right), Verdict { holds, fails }))
}

/// Returns the results of comparing two numbers (-1, 0 or 1) for which `operator` is true or false.
fn order(operator: Operator) -> Verdict<'static> {
    let all = Integers::interval(-1, 1);
    let holds = Integers::satisfying(operator, 0, i64::MIN).intersection(&all);
    let fails = all.without(&holds);
    Verdict { holds: Values::integers(holds), fails: Values::integers(fails) }
}

/// Returns the values for which at least one comparison in `expr` is known. All comparisons must
/// have the same subject.
pub(super) fn known<'e>(expr: &'e Expr) -> Values<'e> {
    match &expr.bare().kind {
        Kind::Not(inner) => known(inner),
        Kind::Binary(binary) if binary.operator.is_logical() => {
            known(&binary.left).union(&known(&binary.right))
        }
        _ => verdict(expr).map(|(_, verdict)| verdict.known()).unwrap_or_default(),
    }
}
