//! Evaluation of constant HCL expressions, as defined by the HCL native syntax specification, and
//! of static strings.
//!
//! The input is an hcl-edit expression and the text from which it was parsed. Syntax errors, and
//! checks of static strings such as patterns or lengths, are left to the caller.
//!
//! The evaluator of hcl-rs is not used, because it differs from HCL: it computes with 64-bit
//! floats, does not unify the types of the branches of a conditional, reports errors in branches
//! that are not taken, and does not support typed nulls or the conversion of operands.

mod conditional;
mod convert;
mod decimal;
mod evaluate;
mod failure;
mod loops;
mod number;
mod operators;
mod spelling;
mod static_string;
mod steps;
mod template;
#[cfg(test)]
mod tests;
mod unify;
mod value;

pub(crate) use evaluate::number_literal;
pub(crate) use number::Number;
pub(crate) use spelling::as_literal;
pub(crate) use static_string::{StaticFault, source_string, static_string};
pub(crate) use value::{ConstantType, Value};

use crate::span::Span;
use evaluate::ConstantEvaluator;
use failure::FailureCause;
use hcl_edit::expr::Expression;

/// Result of the evaluation of an expression.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Constant {
    /// Value of a constant expression.
    Known(Value),
    /// The expression depends on a variable or a function.
    NotConstant(NotConstant),
    /// The expression is invalid.
    Error(EvalError),
}

/// First variable or function that was evaluated in an expression that is not constant.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct NotConstant {
    /// Name of the variable without attributes, or of the function with its namespaces (`a::b`).
    pub(crate) name: String,
    /// Whether this is a function.
    pub(crate) is_function: bool,
    /// Span of the variable or the function call in the parsed text.
    pub(crate) span: Option<Span>,
}

/// Evaluation error.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct EvalError {
    /// Description of the error: a clause in lower case without a period, with source in
    /// backticks.
    pub(crate) reason: String,
    /// Span of the error in the parsed text.
    pub(crate) span: Option<Span>,
}

/// Evaluates `expr`, which was parsed from `text`.
///
/// `text` must be the whole text that was parsed, because numbers and heredocs are read from it. As
/// in HCL, errors in the branch of a conditional that is not taken are ignored, and so are those in
/// an operand that the other one makes irrelevant, as in `true || x`.
///
/// This function never panics. Expressions that take more than about a million steps and bytes
/// result in an error, and so does converting a number with more than about 20,000 digits to a
/// string.
pub(crate) fn evaluate(expr: &Expression, text: &str) -> Constant {
    evaluate_with(expr, text, &[])
}

/// Like [`evaluate()`], with the given variables defined.
pub(crate) fn evaluate_with(
    expr: &Expression,
    text: &str,
    variables: &[(&str, Value)],
) -> Constant {
    let mut evaluator = ConstantEvaluator::new(text);
    for (name, value) in variables {
        evaluator.bind(name, Ok(value.clone()));
    }

    match evaluator.evaluate(expr) {
        Ok(value) => Constant::Known(value),
        Err(failure) => match failure.cause {
            FailureCause::NotConstant(reason) => Constant::NotConstant(reason),
            FailureCause::Error(error) | FailureCause::OverBudget(error) => Constant::Error(error),
        },
    }
}
