//! Chained comparisons such as `a < x < b`. HCL parses them as `(a < x) < b`, which is never
//! intended.

use super::Report;
use crate::semantic::condition::expr::{Binary, Expr, Kind};

/// Returns the two comparisons that were probably intended, joined by `&&`. The left side of
/// `outer` is the comparison `inner`. Literals are moved to the right side.
pub(super) fn unchained(outer: &Binary, inner: &Binary, report: &Report) -> String {
    let left = report.source(inner.left.span);
    let middle = report.source(inner.right.span);
    let right = report.source(outer.right.span);

    let first_comparison = if matches!(inner.left.kind, Kind::Traversal(_) | Kind::Call(_)) {
        format!("{left} {} {middle}", inner.operator.as_str())
    } else {
        format!("{middle} {} {left}", inner.operator.mirrored().as_str())
    };
    format!("{first_comparison} && {middle} {} {right}", outer.operator.as_str())
}

/// Returns `expr` if it is a comparison without parentheses.
pub(super) fn as_comparison<'e, 't>(expr: &'e Expr<'t>) -> Option<&'e Binary<'t>> {
    match &expr.kind {
        Kind::Binary(binary) if !binary.operator.is_logical() => Some(binary),
        _ => None,
    }
}
