//! Conditions on a single subject, described by the values for which they are true or false.

use super::expr::{Binary, Call, Expr, Kind, Operator};
use super::{Booleans, Integers, Strings, Values, same, spelling};
use std::mem;

/// Returns the subject and the verdict of `expr`, or `None` if it has several subjects or a
/// constant part.
pub(crate) fn verdict<'e, 't>(expr: &'e Expr<'t>) -> Option<(Subject<'e, 't>, Verdict<'e>)> {
    let expr = expr.bare();
    match &expr.kind {
        Kind::Not(inner) => verdict(inner).map(|(subject, verdict)| (subject, verdict.negated())),
        Kind::Binary(binary) if binary.operator.is_logical() => junction_verdict(binary),
        Kind::Binary(binary) => comparison_verdict(binary),
        Kind::Call(call) if is_exists(call) => Some((Subject::Value(expr), Verdict::of_exists())),
        // A value that is used as a condition, such as `var.enabled`. Rootform does not allow this.
        Kind::Traversal(_) => {
            let verdict = Verdict { holds: Values::boolean(true), fails: Values::boolean(false) };
            Some((Subject::Value(expr), verdict))
        }
        _ => None,
    }
}

/// Subject of a condition.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Subject<'e, 't> {
    /// Traversal, call, or other expression with a value.
    Value(&'e Expr<'t>),
    /// Order or equality of two expressions whose values are not known. The expressions are sorted,
    /// so that `a < b` and `b > a` have the same subject.
    Comparison(&'e Expr<'t>, &'e Expr<'t>),
}

impl Subject<'_, '_> {
    /// Checks whether both subjects are the same.
    pub(crate) fn is(&self, other: &Subject) -> bool {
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

    /// Checks whether the subject is a call of `exists` or `length`.
    pub(super) fn is_query(&self) -> bool {
        matches!(self, Self::Value(expr) if query_of(expr).is_some())
    }
}

/// Values of the subject for which a condition is true, and values for which it is false.
///
/// The condition is unknown for all other values, and if the value is unknown.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Verdict<'e> {
    /// Values for which the condition is true.
    pub(crate) holds: Values<'e>,
    /// Values for which the condition is false.
    pub(crate) fails: Values<'e>,
}

impl<'e> Verdict<'e> {
    /// Returns the verdict of the negated condition.
    #[must_use]
    pub(crate) fn negated(mut self) -> Self {
        mem::swap(&mut self.holds, &mut self.fails);
        self
    }

    /// Returns the verdict of both conditions joined by `&&`.
    #[must_use]
    pub(crate) fn and(&self, other: &Self) -> Self {
        Self { holds: self.holds.intersection(&other.holds), fails: self.fails.union(&other.fails) }
    }

    /// Checks whether the condition is never true.
    pub(crate) fn never_holds(&self) -> bool {
        self.holds.is_empty()
    }

    /// Checks whether the condition is never false.
    pub(super) fn never_fails(&self) -> bool {
        self.fails.is_empty()
    }

    /// Checks whether the condition is true for all values in `known`, the values for which at
    /// least one of its comparisons is known.
    pub(crate) fn always_holds(&self, known: &Values) -> bool {
        self.never_fails() && self.holds == *known
    }

    /// Checks whether `self && other` is equivalent to `self`, also for unknown values.
    pub(crate) fn implies(&self, other: &Self) -> bool {
        self.holds.is_within(&other.holds) && other.fails.is_within(&self.fails)
    }

    /// Returns the values for which the condition is true or false.
    pub(crate) fn known(&self) -> Values<'e> {
        self.holds.union(&self.fails)
    }

    /// Returns the verdict of `exists(query)`. The integers are the numbers of facts. `true` stands for
    /// evidence that has some facts but is incomplete, so that `length` is unknown.
    fn of_exists() -> Self {
        let Self { holds, fails } = Self::of_integer_comparison(Operator::NotEqual, 0, 0);
        Self { holds: holds.union(&Values::boolean(true)), fails }
    }

    /// Returns the verdict of `x operator number`, where `x` is at least `floor`.
    fn of_integer_comparison(operator: Operator, number: i64, floor: i64) -> Self {
        let holds = Integers::satisfying(operator, number, floor);
        let fails = Integers::interval(floor, i64::MAX).without(&holds);
        Self { holds: Values::integers(holds), fails: Values::integers(fails) }
    }

    /// Returns the verdict of `x operator y` for two numbers. The values are -1, 0 and 1, for an `x` that is
    /// less than, equal to and greater than `y`.
    fn of_ordering(operator: Operator) -> Self {
        let orderings = Integers::interval(-1, 1);
        let holds = Integers::satisfying(operator, 0, i64::MIN).intersection(&orderings);
        let fails = orderings.without(&holds);
        Self { holds: Values::integers(holds), fails: Values::integers(fails) }
    }
}

/// Returns the verdict of `a && b` or `a || b`.
fn junction_verdict<'e, 't>(binary: &'e Binary<'t>) -> Option<(Subject<'e, 't>, Verdict<'e>)> {
    let (subject, left) = verdict(&binary.left)?;
    let (right_subject, right) = verdict(&binary.right)?;
    if !subject.is(&right_subject) {
        return None;
    }

    let combined = match binary.operator {
        Operator::And => left.and(&right),
        // `a || b` is `!(!a && !b)`.
        _ => left.negated().and(&right.negated()).negated(),
    };
    Some((subject, combined))
}

fn comparison_verdict<'e, 't>(binary: &'e Binary<'t>) -> Option<(Subject<'e, 't>, Verdict<'e>)> {
    let left = binary.left.bare();
    let right = binary.right.bare();

    if is_literal(right) {
        compare_with_literal(left, binary.operator, right)
    } else if is_literal(left) {
        compare_with_literal(right, binary.operator.mirrored(), left)
    } else {
        compare_values(left, binary.operator, right)
    }
}

/// Returns the verdict of `expr operator literal`. There is none if `expr` is a literal too.
fn compare_with_literal<'e, 't>(
    expr: &'e Expr<'t>,
    operator: Operator,
    literal: &'e Expr<'t>,
) -> Option<(Subject<'e, 't>, Verdict<'e>)> {
    if let Kind::Integer(number) = literal.kind {
        let floor = match expr.kind {
            Kind::Traversal(_) => i64::MIN,
            _ if is_length(expr) => 0,
            _ => return None,
        };
        return Some((
            Subject::Value(expr),
            Verdict::of_integer_comparison(operator, number, floor),
        ));
    }

    let (subject, equality) = equality_verdict(expr, literal)?;
    match operator {
        Operator::Equal => Some((subject, equality)),
        Operator::NotEqual => Some((subject, equality.negated())),
        _ => None,
    }
}

/// Returns the verdict of `expr == literal`, for a string or a Boolean.
fn equality_verdict<'e, 't>(
    expr: &'e Expr<'t>,
    literal: &'e Expr<'t>,
) -> Option<(Subject<'e, 't>, Verdict<'e>)> {
    match (&expr.kind, &literal.kind) {
        // source.tier == "web"
        (Kind::Traversal(_), Kind::String(text)) => {
            let holds = Values::strings(Strings::only(text));
            let fails = Values::strings(Strings::all_but(text));
            Some((Subject::Value(expr), Verdict { holds, fails }))
        }
        // source.enabled == true
        (Kind::Traversal(_), Kind::Bool(value)) => {
            let holds = Values::boolean(*value);
            let fails = Values::boolean(!value);
            Some((Subject::Value(expr), Verdict { holds, fails }))
        }
        // Assertions can also compare conditions: `exists(facts) == false`.
        (Kind::Call(_) | Kind::Not(_) | Kind::Binary(_), Kind::Bool(value)) => {
            let (subject, verdict) = verdict(expr)?;
            Some((subject, if *value { verdict } else { verdict.negated() }))
        }
        _ => None,
    }
}

/// Returns the verdict of `left operator right`, where neither operand is a literal.
fn compare_values<'e, 't>(
    left: &'e Expr<'t>,
    operator: Operator,
    right: &'e Expr<'t>,
) -> Option<(Subject<'e, 't>, Verdict<'e>)> {
    let is_value = |expr: &Expr| matches!(expr.kind, Kind::Traversal(_)) || is_length(expr);
    if !is_value(left) || !is_value(right) || same(left, right) {
        return None;
    }

    // Sort the operands, so that `a < b` and `b > a` have the same subject.
    let (subject, operator) = if spelling(left)? <= spelling(right)? {
        (Subject::Comparison(left, right), operator)
    } else {
        (Subject::Comparison(right, left), operator.mirrored())
    };

    let mut verdict = Verdict::of_ordering(operator);

    // Values of other types have no order. For them, the Boolean says whether they are equal.
    let are_numbers = is_length(left) || is_length(right);
    if !are_numbers && matches!(operator, Operator::Equal | Operator::NotEqual) {
        let holds_if_equal = operator == Operator::Equal;
        verdict.holds.booleans = Booleans::only(holds_if_equal);
        verdict.fails.booleans = Booleans::only(!holds_if_equal);
    }
    Some((subject, verdict))
}

/// Returns the values for which at least one comparison in `expr` is known. All comparisons must
/// have the same subject.
pub(super) fn known_values<'e>(expr: &'e Expr) -> Values<'e> {
    match &expr.bare().kind {
        Kind::Not(inner) => known_values(inner),
        Kind::Binary(binary) if binary.operator.is_logical() => {
            known_values(&binary.left).union(&known_values(&binary.right))
        }
        _ => verdict(expr).map_or_default(|(_, verdict)| verdict.known()),
    }
}

/// Returns the argument of `exists` or `length`.
fn query_of<'e, 't>(expr: &'e Expr<'t>) -> Option<&'e Expr<'t>> {
    let Kind::Call(call) = &expr.kind else { return None };
    match &call.arguments[..] {
        [query] if is_exists(call) || is_length(expr) => Some(query),
        _ => None,
    }
}

fn is_exists(call: &Call) -> bool {
    call.name.text == "exists"
}

/// Checks whether `expr` is a call of `length`, which is never negative.
pub(super) fn is_length(expr: &Expr) -> bool {
    matches!(&expr.kind, Kind::Call(call) if call.name.text == "length")
}

pub(super) fn is_literal(expr: &Expr) -> bool {
    matches!(expr.kind, Kind::String(_) | Kind::Bool(_) | Kind::Integer(_))
}
