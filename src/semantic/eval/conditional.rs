//! Evaluation of conditionals. The `if` directives of templates select their branch in the same way.
//!
//! Both branches are evaluated, since together they decide the type of the result:
//!
//! ```hcl
//! a = true ? 1 : "two"    # "1"
//! b = true ? 1 : 0 / 0    # 1, since the error is in the branch that is not taken
//! c = true ? true : 0 / 0 # an error, since that branch would be a number
//! ```

use super::evaluate::{ConstantEvaluator, span_of};
use super::failure::{EvalResult, FailureCause, error, type_of, weight_of};
use super::unify::{is_convertible, unify};
use super::value::{ConstantType, Value};
use crate::span::Span;
use hcl_edit::expr::Conditional;

impl ConstantEvaluator<'_> {
    pub(super) fn evaluate_conditional(&mut self, expr: &Conditional) -> EvalResult {
        let condition = self.evaluate_condition(&expr.cond_expr);
        let if_true = self.evaluate(&expr.true_expr);
        let if_false = self.evaluate(&expr.false_expr);
        self.select_branch(condition, if_true, if_false, span_of(expr))
    }

    /// Returns the value of the selected branch, converted to the type that both branches unify to.
    pub(super) fn select_branch(
        &mut self,
        condition: EvalResult<bool>,
        if_true: EvalResult,
        if_false: EvalResult,
        span: Option<Span>,
    ) -> EvalResult {
        let failures = [condition.as_ref().err(), if_true.as_ref().err(), if_false.as_ref().err()];
        for failure in failures.into_iter().flatten() {
            if matches!(failure.cause, FailureCause::OverBudget(_)) {
                return Err(failure.clone());
            }
        }
        self.spend(weight_of(&if_true) + weight_of(&if_false), span)?;

        let Some(result_type) = common_type(&if_true, &if_false) else {
            return Err(match failures.into_iter().flatten().next() {
                Some(failure) => failure.clone().with_type(ConstantType::Dynamic),
                None => error("the branches of a conditional must have the same type", span),
            });
        };

        let branch = match condition {
            Ok(true) => if_true,
            Ok(false) => if_false,
            Err(failure) => return Err(failure.with_type(result_type)),
        };
        match branch {
            Ok(value) => value.convert(&result_type).map_err(|reason| {
                error(
                    format!("the branches of this conditional do not fit together: {reason}"),
                    span,
                )
            }),
            Err(failure) if result_type == ConstantType::Dynamic => Err(failure),
            Err(failure) => Err(failure.with_type(result_type)),
        }
    }
}

/// Returns the type to which both branches are converted, or `None` if there is none.
fn common_type(if_true: &EvalResult, if_false: &EvalResult) -> Option<ConstantType> {
    // If the type of one branch is unknown because of an error, the other branch is not converted.
    if fails_without_type(if_true) || fails_without_type(if_false) {
        return Some(ConstantType::Dynamic);
    }

    let true_type = type_of(if_true);
    let false_type = type_of(if_false);
    if true_type == false_type {
        return Some(true_type);
    }

    // A literal `null` takes the type of the other branch.
    if is_untyped_null(if_false) {
        return Some(true_type);
    }
    if is_untyped_null(if_true) {
        return Some(false_type);
    }

    let types = [true_type, false_type];
    unify(&types).filter(|unified| types.iter().all(|branch| is_convertible(branch, unified)))
}

fn fails_without_type(branch: &EvalResult) -> bool {
    matches!(branch, Err(failure) if failure.value_type == ConstantType::Dynamic)
}

fn is_untyped_null(branch: &EvalResult) -> bool {
    matches!(branch, Ok(Value::Null(ConstantType::Dynamic)))
}
