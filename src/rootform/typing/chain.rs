//! Chained comparisons such as `a < x < b`. HCL parses them as `(a < x) < b`, which is never
//! intended.

use super::Report;
use crate::rootform::expression::{Binary, Expr, Kind};

/// Returns the two comparisons that were probably intended, joined by `&&`. The left side of
/// `outer` is the comparison `inner`. Literals are moved to the right side.
pub(super) fn unchained(outer: &Binary, inner: &Binary, report: &Report) -> String {
    let source = |expr: &Expr| report.source(expr.span);
    let a = source(&inner.left);
    let x = source(&inner.right);
    let b = source(&outer.right);
    let first = if matches!(inner.left.kind, Kind::Traversal(_) | Kind::Call(_)) {
        format!("{a} {} {x}", inner.operator.as_str())
    } else {
        format!("{x} {} {a}", inner.operator.mirrored().as_str())
    };
    format!("{first} && {x} {} {b}", outer.operator.as_str())
}

/// Returns `expr` if it is a comparison without parentheses.
pub(super) fn as_comparison<'e, 't>(expr: &'e Expr<'t>) -> Option<&'e Binary<'t>> {
    match &expr.kind {
        Kind::Binary(binary) if !binary.operator.is_logical() => Some(binary),
        _ => None,
    }
}
