//! Conditions with the same result for all evidence.

use super::expr::{Binary, Expr, Kind, Operator};
use super::verdict::{is_length, verdict};

/// Returns the value of `expr` if it is the same for all evidence.
///
/// `x && false` is false even if `x` is unknown. `x == x` is not constant, because it is unknown if
/// `x` is unknown.
pub(crate) fn constant(expr: &Expr) -> Option<bool> {
    let expr = expr.bare();
    match &expr.kind {
        Kind::Bool(value) => Some(*value),
        Kind::Not(inner) => constant(inner).map(|value| !value),
        Kind::Binary(binary) if binary.operator.is_logical() => constant_junction(binary),
        Kind::Binary(binary) => constant_comparison(expr, binary),
        _ => None,
    }
}

/// Returns the value of `a && b` or `a || b`, if it is constant.
fn constant_junction(binary: &Binary) -> Option<bool> {
    let left = constant(&binary.left);
    let right = constant(&binary.right);

    // One operand with this value determines the result: `false` for `&&`, `true` for `||`.
    let decisive_value = binary.operator == Operator::Or;
    if left == Some(decisive_value) || right == Some(decisive_value) {
        return Some(decisive_value);
    }
    if left.is_none() || right.is_none() {
        return None;
    }
    Some(!decisive_value)
}

/// Returns the value of the comparison `expr`, if it is constant.
fn constant_comparison(expr: &Expr, binary: &Binary) -> Option<bool> {
    let left = binary.left.bare();
    let right = binary.right.bare();

    // length(facts) >= 0
    if is_length(left) || is_length(right) {
        let (_, verdict) = verdict(expr)?;
        if verdict.never_fails() {
            return Some(true);
        }
        if verdict.never_holds() {
            return Some(false);
        }
        return None;
    }

    let are_equal = match (&left.kind, &right.kind) {
        (Kind::Integer(left), Kind::Integer(right)) => {
            return binary.operator.holds(left.cmp(right));
        }
        (Kind::String(left), Kind::String(right)) => left == right,
        _ => constant(left)? == constant(right)?,
    };
    match binary.operator {
        Operator::Equal => Some(are_equal),
        Operator::NotEqual => Some(!are_equal),
        _ => None,
    }
}
