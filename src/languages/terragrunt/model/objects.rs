//! The shapes in which objects such as `inputs` and `values` are written.

use crate::syntax::parse::{is_call_of, keys, unwrapped};
use hcl_edit::expr::Expression;

/// Returns the arguments of `merge` at any depth, or else the expression itself.
///
/// For `merge(a, merge(b, { c = 1 }))`, these are `a`, `b` and `{ c = 1 }`.
pub(crate) fn merged_parts(expression: &Expression) -> Vec<&Expression> {
    match unwrapped(expression) {
        Expression::FuncCall(call) if is_call_of(call, &["merge"]) && !call.args.expand_final() => {
            call.args.iter().flat_map(merged_parts).collect()
        }
        other => vec![other],
    }
}

/// Checks whether an expression is an object literal without computed keys.
pub(crate) fn has_only_literal_keys(expression: &Expression) -> bool {
    expression.as_object().is_some_and(|object| object.len() == keys(expression).count())
}
