//! Fast path for the most common conditions, which need no analysis.

use super::expr::{Expr, Kind};
use super::same;
use smallvec::SmallVec;

/// Checks whether `expr` only compares different paths with literals, as in
/// `source.tier == "web" && source.replicas > 1`.
///
/// No part of such a condition is constant, and no part implies or contradicts another.
pub(crate) fn is_independent(expr: &Expr) -> bool {
    compares_new_paths(expr, &mut SmallVec::new())
}

/// Checks whether `expr` only compares literals with paths that are not in `seen_paths`, and adds its paths.
fn compares_new_paths<'e, 't>(
    expr: &'e Expr<'t>,
    seen_paths: &mut SmallVec<[&'e Expr<'t>; 8]>,
) -> bool {
    let Kind::Binary(binary) = &expr.bare().kind else { return false };
    if binary.operator.is_logical() {
        return compares_new_paths(&binary.left, seen_paths)
            && compares_new_paths(&binary.right, seen_paths);
    }

    let path = &binary.left;
    if !matches!(path.kind, Kind::Traversal(_)) || seen_paths.iter().any(|seen| same(seen, path)) {
        return false;
    }
    seen_paths.push(path);

    // The greatest integer is excluded, since `source.a > 9223372036854775807` is never true.
    match binary.right.kind {
        Kind::Integer(number) => (0..i64::MAX).contains(&number),
        Kind::String(_) | Kind::Bool(_) => true,
        _ => false,
    }
}
