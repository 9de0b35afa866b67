//! Results of evaluations that can fail.
//!
//! Evaluation continues after an error, as in HCL: all operands are evaluated, and a conditional
//! ignores errors in the branch that is not taken but still needs its type. An [`EvalFailure`]
//! therefore has both the first error and the type that the value would have.

use super::value::{ConstantType, Value};
use super::{EvalError, NotConstant};
use crate::span::Span;
use std::collections::BTreeMap;

pub(super) type EvalResult<T = Value> = Result<T, EvalFailure>;

/// First error in an expression, and the type that its value would have.
#[derive(Clone, Debug)]
pub(super) struct EvalFailure {
    pub(super) cause: FailureCause,
    pub(super) value_type: ConstantType,
}

/// Reason why an expression has no constant value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum FailureCause {
    NotConstant(NotConstant),
    Error(EvalError),
    /// The budget is exhausted. Conditionals do not ignore this error.
    OverBudget(EvalError),
}

impl EvalFailure {
    /// Returns a failure with an unknown type.
    pub(super) const fn new(cause: FailureCause) -> Self {
        Self { cause, value_type: ConstantType::Dynamic }
    }

    /// Returns the same failure with another type.
    pub(super) fn with_type(self, value_type: ConstantType) -> Self {
        Self { value_type, ..self }
    }
}

/// Returns the failure for an invalid expression. Its type is unknown.
pub(super) fn error(reason: impl Into<String>, span: Option<Span>) -> EvalFailure {
    EvalFailure::new(FailureCause::Error(EvalError { reason: reason.into(), span }))
}

/// Returns the type of a value, or the type that it would have without its failure.
pub(super) fn type_of(result: &EvalResult) -> ConstantType {
    match result {
        Ok(value) => value.type_of(),
        Err(failure) => failure.value_type.clone(),
    }
}

/// Returns the cost of copying a result.
pub(super) fn weight_of(result: &EvalResult) -> usize {
    match result {
        Ok(value) => value.weight(),
        Err(failure) => failure.value_type.weight(),
    }
}

/// Returns a tuple of the elements, or the first failure among them.
pub(super) fn collect_tuple(elements: Vec<EvalResult>) -> EvalResult {
    if let Some(failure) = elements.iter().find_map(|element| element.as_ref().err()) {
        let types = elements.iter().map(type_of).collect();
        return Err(failure.clone().with_type(ConstantType::Tuple(types)));
    }

    Ok(Value::Tuple(elements.into_iter().flatten().collect()))
}

/// Returns an object with the attributes, or the first failure among them.
pub(super) fn collect_object(attributes: BTreeMap<String, EvalResult>) -> EvalResult {
    if let Some(failure) = attributes.values().find_map(|value| value.as_ref().err()) {
        let types = attributes.iter().map(|(name, value)| (name.clone(), type_of(value))).collect();
        return Err(failure.clone().with_type(ConstantType::Object(types)));
    }

    let values = attributes.into_iter().filter_map(|(name, value)| Some((name, value.ok()?)));
    Ok(Value::Object(values.collect()))
}
