//! Conditions with the same result for all evidence.

use super::verdict::{is_length, verdict};
use crate::rootform::expression::{Binary, Expr, Kind, Operator};

/// Returns the value of `expr` if it is the same for all evidence.
///
/// `x && false` is false even if `x` is unknown. `x == x` is not constant, because it is unknown if
/// `x` is unknown.
pub fn constant(expr: &Expr) -> Option<bool> {
    let expr = expr.bare();
    match &expr.kind {
        Kind::Bool(value) => Some(*value),
        Kind::Not(inner) => constant(inner).map(|value| !value),
        Kind::Binary(binary) if binary.operator.is_logical() => {
            // The operand that determines the result: `false` for `&&`, `true` for `||`.
            let decisive = binary.operator == Operator::Or;
            match (constant(&binary.left), constant(&binary.right)) {
                (Some(value), _) | (_, Some(value)) if value == decisive => Some(decisive),
                (Some(_), Some(_)) => Some(!decisive),
                _ => None,
            }
        }
        Kind::Binary(binary) => compared(expr, binary),
        _ => None,
    }
}

fn compared(expr: &Expr, binary: &Binary) -> Option<bool> {
    let left = binary.left.bare();
    let right = binary.right.bare();
    if is_length(left) || is_length(right) {
        let (_, verdict) = verdict(expr)?;
        let always = verdict.fails.is_empty();
        return (always || verdict.never_holds()).then_some(always);
    }

    let equal = match (&left.kind, &right.kind) {
        (Kind::Integer(left), Kind::Integer(right)) => {
            return binary.operator.holds(left.cmp(right));
        }
        (Kind::String(left), Kind::String(right)) => left == right,
        _ => constant(left)? == constant(right)?,
    };
    match binary.operator {
        Operator::Equal => Some(equal),
        Operator::NotEqual => Some(!equal),
        _ => None,
    }
}
