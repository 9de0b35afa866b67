//! Fast path for the most common conditions, which need no analysis.

use super::same;
use crate::rootform::expression::{Expr, Kind};
use smallvec::SmallVec;

/// Checks whether `expr` only compares different paths with literals. No part of such a condition is
/// constant, and none implies or contradicts another.
pub(crate) fn is_independent(expr: &Expr) -> bool {
    adds_new_paths(expr, &mut SmallVec::new())
}

fn adds_new_paths<'e, 't>(expr: &'e Expr<'t>, paths: &mut SmallVec<[&'e Expr<'t>; 8]>) -> bool {
    let Kind::Binary(binary) = &expr.bare().kind else { return false };
    if binary.operator.is_logical() {
        return adds_new_paths(&binary.left, paths) && adds_new_paths(&binary.right, paths);
    }

    let is_new = !paths.iter().any(|path| same(path, &binary.left));
    paths.push(&binary.left);
    // Nothing is greater than the greatest integer.
    is_new
        && matches!(binary.left.kind, Kind::Traversal(_))
        && matches!(binary.right.kind, Kind::String(_) | Kind::Bool(_) | Kind::Integer(0..))
        && binary.right.kind != Kind::Integer(i64::MAX)
}
