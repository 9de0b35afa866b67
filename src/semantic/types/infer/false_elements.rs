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
use crate::syntax::parse::{builtin_name, unwrapped};
use hcl_edit::expr::{Expression, ForExpr};

/// The functions whose results are false, or contain `false`, because their arguments are or do.
const TRANSPARENT_FUNCTIONS: [&str; 4] = ["alltrue", "concat", "flatten", "try"];

/// Returns the path of each element for which a `condition` is false. A false part outside of any loop has an empty
/// path.
#[cold]
pub(crate) fn false_elements(
    scope: &mut dyn InferenceScope,
    condition: Node<'_>,
) -> Vec<InstancePath> {
    let Some(tree) = condition.tree() else { return vec![InstancePath::new()] };
    let span_in_file = |span| tree.span_in_file(span);
    Inference::new(scope, tree.source(), &span_in_file).false_elements(tree.expression())
}

impl<'a> Inference<'a> {
    /// Like [`false_elements`], for a condition or a list of conditions.
    fn false_elements(&mut self, expr: &'a Expression) -> Vec<InstancePath> {
        let value = self.infer_expression(expr);
        let is_false = value.as_bool() == Some(false);
        if !is_false && value.is_primitive() {
            return Vec::new();
        }

        let mut paths = match unwrapped(expr) {
            Expression::ForExpr(expr) => self.false_elements_of_loop(expr),
            expr => {
                let parts = self.deciding_parts(expr);
                parts.into_iter().flat_map(|part| self.false_elements(part)).collect()
            }
        };
        if is_false && paths.is_empty() {
            paths.push(InstancePath::new());
        }
        paths
    }

    /// Returns the parts of an expression that can make it false by being false.
    fn deciding_parts(&mut self, expr: &'a Expression) -> Vec<&'a Expression> {
        match expr {
            Expression::Array(items) => items.iter().collect(),
            // `a && b`, `a || b`, and `a == true`. The operands of other operators are never false.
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

    fn false_elements_of_loop(&mut self, expr: &'a ForExpr) -> Vec<InstancePath> {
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
                    if is_kept { this.false_elements(&expr.value_expr) } else { Vec::new() }
                });

            for mut path in inner_paths {
                path.insert(0, element_key(&collection, position));
                paths.push(path);
            }
        }
        paths
    }
}
