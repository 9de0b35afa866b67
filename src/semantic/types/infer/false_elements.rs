//! Finds the elements that make a condition false.
//!
//! ```hcl
//! # For `zones = ["a", "x", "y"]`, those are the last two.
//! condition = alltrue([for zone in var.zones : contains(["a", "b"], zone)])
//! ```

use super::Inference;
use super::iteration::{IterationVariables, element_key, visible_length};
use crate::diagnostic::facts::InstancePath;
use crate::semantic::types::scope::InferenceScope;
use crate::syntax::document::Node;
use crate::syntax::parse::{builtin_name, first_argument, unwrapped};
use hcl_edit::expr::{BinaryOperator, Expression, ForExpr, UnaryOperator};

/// The functions whose results are true or false, or contain that value, because their arguments are or do.
const TRANSPARENT_FUNCTIONS: [&str; 5] = ["alltrue", "anytrue", "concat", "flatten", "try"];

/// What makes an element one of the causes of a false condition.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Cause {
    /// Its result has this value. Under a `!`, that's `true`.
    Result(bool),
    /// It passes the filter of a loop that should be empty.
    Kept,
}

/// Returns the path of each element for which a `condition` is false. A false part outside of any loop has an empty
/// path.
#[cold]
pub(crate) fn false_elements(
    scope: &mut dyn InferenceScope,
    condition: Node<'_>,
) -> Vec<InstancePath> {
    let Some(tree) = condition.tree() else { return vec![InstancePath::new()] };
    false_elements_in(scope, tree.expression(), tree.source())
}

/// Like [`false_elements`], for a `condition` that was parsed from `text`.
#[cold]
pub(crate) fn false_elements_in(
    scope: &mut dyn InferenceScope,
    condition: &Expression,
    text: &str,
) -> Vec<InstancePath> {
    Inference::new(scope, text, &|span| span).elements_with_result(condition, false)
}

impl<'a> Inference<'a> {
    /// Returns the elements that give a condition, or a list of conditions, this `result`.
    fn elements_with_result(&mut self, expr: &'a Expression, result: bool) -> Vec<InstancePath> {
        let value = self.infer_expression(expr);
        let has_result = value.as_bool() == Some(result);
        if !has_result && value.is_primitive() {
            return Vec::new();
        }

        let mut paths = match (unwrapped(expr), loop_expected_empty(expr)) {
            (_, Some(expr)) if !result => self.elements_of_loop(expr, Cause::Kept),
            (Expression::ForExpr(expr), _) => self.elements_of_loop(expr, Cause::Result(result)),
            (Expression::UnaryOp(operation), _) if *operation.operator == UnaryOperator::Not => {
                self.elements_with_result(&operation.expr, !result)
            }
            (expr, _) => {
                let parts = self.deciding_parts(expr).into_iter();
                parts.flat_map(|part| self.elements_with_result(part, result)).collect()
            }
        };
        if has_result && paths.is_empty() {
            paths.push(InstancePath::new());
        }
        paths
    }

    /// Returns the parts of an expression that can pass their results on to it.
    fn deciding_parts(&mut self, expr: &'a Expression) -> Vec<&'a Expression> {
        match expr {
            Expression::Array(items) => items.iter().collect(),
            // `a && b`, `a || b`, and `a == true`. The operands of other operators are neither true nor false.
            Expression::BinaryOp(operation) => vec![&operation.lhs_expr, &operation.rhs_expr],
            Expression::Conditional(conditional) => {
                match self.infer_expression(&conditional.cond_expr).as_bool() {
                    Some(true) => vec![&conditional.true_expr],
                    Some(false) => vec![&conditional.false_expr],
                    None => Vec::new(),
                }
            }
            Expression::FuncCall(call)
                if builtin_name(call).is_some_and(|name| TRANSPARENT_FUNCTIONS.contains(&name)) =>
            {
                call.args.iter().collect()
            }
            _ => Vec::new(),
        }
    }

    fn elements_of_loop(&mut self, expr: &'a ForExpr, cause: Cause) -> Vec<InstancePath> {
        let variables = IterationVariables::new(expr.intro.key_var.as_ref(), &expr.intro.value_var);
        let collection = self.infer_expression(&expr.intro.collection_expr);
        if visible_length(&collection).is_none() {
            return Vec::new();
        }

        let mut paths = Vec::new();
        for (position, (key, item)) in collection.keyed_parts().enumerate() {
            let inner_paths =
                self.run_iteration(variables, &collection, key, item.clone(), |this| {
                    let filter =
                        expr.cond.as_ref().map(|filter| this.infer_condition(&filter.expr));
                    let is_kept = filter.is_none_or(|filter| filter.as_bool() == Some(true));
                    match cause {
                        _ if !is_kept => Vec::new(),
                        Cause::Kept => vec![InstancePath::new()],
                        Cause::Result(result) => {
                            this.elements_with_result(&expr.value_expr, result)
                        }
                    }
                });

            for mut path in inner_paths {
                path.insert(0, element_key(&collection, position));
                paths.push(path);
            }
        }
        paths
    }
}

/// Returns the loop in `length([for …]) == 0`.
fn loop_expected_empty(condition: &Expression) -> Option<&ForExpr> {
    let comparison = unwrapped(condition).as_binary_op()?;
    let is_zero = comparison.rhs_expr.as_number().is_some_and(|number| number.as_u64() == Some(0));
    if *comparison.operator != BinaryOperator::Eq || !is_zero {
        return None;
    }
    unwrapped(first_argument(unwrapped(&comparison.lhs_expr), "length")?).as_for_expr()
}
