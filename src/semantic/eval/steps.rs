//! Evaluation of traversals: attributes, indexes, legacy indexes, and both kinds of splats.
//!
//! A failure keeps the type that the value would have had, since HCL still unifies that type with the other branch of
//! a conditional. So steps are also applied to a failure: `["a", 0 / 0][0]` fails with the type `string`.

use super::evaluate::{ConstantEvaluator, span_of, text_of};
use super::failure::{EvalFailure, EvalResult, collect_tuple, error, type_of};
use super::number::Number;
use super::value::{ConstantType, Value};
use crate::span::Span;
use crate::text::{counted, shorten};
use hcl_edit::Decorated;
use hcl_edit::expr::{Traversal, TraversalOperator};

/// One operator of a traversal, such as `.name`, `[0]` or `[*]`.
type DecoratedStep = Decorated<TraversalOperator>;

impl ConstantEvaluator<'_> {
    pub(super) fn evaluate_traversal(&mut self, traversal: &Traversal) -> EvalResult {
        // `list.0.1`
        for [previous, step] in traversal.operators.array_windows() {
            if is_legacy_index(previous) && is_legacy_index(step) {
                let reason = "`.0` cannot follow another `.0`: write `[0]`";
                return Err(error(reason, span_of(step)));
            }
        }

        let value = self.evaluate(&traversal.expr);
        self.apply_steps(value, &traversal.operators)
    }

    /// Applies all steps in order. Index expressions are evaluated even if there is no value to
    /// index, so that the first error is the same as in HCL.
    fn apply_steps(&mut self, mut value: EvalResult, mut steps: &[DecoratedStep]) -> EvalResult {
        while let Some((step, later_steps)) = steps.split_first() {
            let span = span_of(step).or_else(|| span_of(step.value()));
            self.spend(1, span)?;
            steps = later_steps;

            value = match step.value() {
                TraversalOperator::GetAttr(name) => apply_attribute(value, name.as_str(), span),
                TraversalOperator::LegacyIndex(index) => {
                    apply_index(value, Ok(Value::Number(Number::from(*index.value()))), span)
                }
                TraversalOperator::Index(key) => apply_index(value, self.evaluate(key), span),
                TraversalOperator::AttrSplat(_) => {
                    let (element_steps, result_steps) = split_attribute_splat(steps)?;
                    steps = result_steps;
                    self.apply_splat(value, element_steps, span)
                }
                // All steps after `[*]` apply to each element.
                TraversalOperator::FullSplat(_) => return self.apply_splat(value, steps, span),
            };
        }
        value
    }

    /// Applies `steps` to each element of a sequence. Any other value is the only element, and `null`
    /// has none.
    fn apply_splat(
        &mut self,
        value: EvalResult,
        steps: &[DecoratedStep],
        span: Option<Span>,
    ) -> EvalResult {
        let value = value.map_err(|failure| self.failed_splat(failure, steps))?;
        let is_list = matches!(value, Value::List(..));

        let elements = match value {
            Value::Null(ConstantType::Tuple(_) | ConstantType::List(_)) => {
                return Err(error("unexpected `null`", span));
            }
            Value::Null(_) => Vec::new(),
            Value::Tuple(elements) | Value::List(_, elements) => elements,
            single => vec![single],
        };
        let results = elements.into_iter().map(|element| self.apply_steps(Ok(element), steps));
        let tuple = collect_tuple(results.collect())?;

        if !is_list {
            return Ok(tuple);
        }
        tuple
            .convert(&ConstantType::List(Box::new(ConstantType::Dynamic)))
            .map_err(|reason| error(reason, span))
    }

    /// Returns the failure for a splat on a value that has failed. Its type is a tuple of the types
    /// that the steps result in for each element.
    fn failed_splat(&mut self, failure: EvalFailure, steps: &[DecoratedStep]) -> EvalFailure {
        let element_types = match failure.value_type.clone() {
            ConstantType::Dynamic => return failure,
            ConstantType::Tuple(types) => types,
            single => vec![single],
        };

        let result_types = element_types.into_iter().map(|element_type| {
            let element = Err(failure.clone().with_type(element_type));
            type_of(&self.apply_steps(element, steps))
        });
        let tuple_type = ConstantType::Tuple(result_types.collect());
        failure.with_type(tuple_type)
    }
}

/// Splits the steps after `.*` into those that apply to each element and those that apply to the
/// result. In `list.*.a.0[1]`, these are `.a.0` and `[1]`.
fn split_attribute_splat(
    steps: &[DecoratedStep],
) -> EvalResult<(&[DecoratedStep], &[DecoratedStep])> {
    let length = steps.iter().take_while(|step| stays_in_attribute_splat(step)).count();

    if let Some(next) = steps.get(length)
        && matches!(next.value(), TraversalOperator::AttrSplat(_))
    {
        return Err(error("`.*` cannot follow another `.*`: write `[*]`", span_of(next)));
    }
    Ok(steps.split_at(length))
}

fn stays_in_attribute_splat(step: &DecoratedStep) -> bool {
    matches!(step.value(), TraversalOperator::GetAttr(_) | TraversalOperator::LegacyIndex(_))
}

fn is_legacy_index(step: &DecoratedStep) -> bool {
    matches!(step.value(), TraversalOperator::LegacyIndex(_))
}

/// Evaluates `object.name`. If the object has failed, the failure gets the type of the attribute.
fn apply_attribute(object: EvalResult, name: &str, span: Option<Span>) -> EvalResult {
    match object {
        Ok(object) => select_attribute(object, name, span),
        Err(failure) => {
            let result_type =
                attribute_type(&failure.value_type, name).unwrap_or(ConstantType::Dynamic);
            Err(failure.with_type(result_type))
        }
    }
}

/// Evaluates `collection[key]`. If the collection has failed, the failure gets the type of the element.
fn apply_index(collection: EvalResult, key: EvalResult, span: Option<Span>) -> EvalResult {
    match (collection, key) {
        (Ok(collection), Ok(key)) => select_element(collection, key, span),
        (Err(failure), Ok(key)) => {
            let result_type =
                element_type(&failure.value_type, key).unwrap_or(ConstantType::Dynamic);
            Err(failure.with_type(result_type))
        }
        (Err(failure), Err(_)) | (Ok(_), Err(failure)) => {
            Err(failure.with_type(ConstantType::Dynamic))
        }
    }
}

fn attribute_type(object_type: &ConstantType, name: &str) -> Option<ConstantType> {
    match object_type {
        ConstantType::Object(types) => types.get(name).cloned(),
        ConstantType::Map(element_type) => Some((**element_type).clone()),
        _ => None,
    }
}

fn element_type(collection_type: &ConstantType, key: Value) -> Option<ConstantType> {
    match collection_type {
        ConstantType::Tuple(types) => {
            let Ok(Value::Number(index)) = key.into_number() else { return None };
            types.get(index.as_index()?).cloned()
        }
        ConstantType::List(element_type) => Some((**element_type).clone()),
        _ => attribute_type(collection_type, &text_of(&key.into_string_value().ok()?)),
    }
}

/// Returns the attribute of an object or the element of a map.
fn select_attribute(object: Value, name: &str, span: Option<Span>) -> EvalResult {
    match object {
        Value::Object(mut attributes) | Value::Map(_, mut attributes) => attributes
            .remove(name)
            .ok_or_else(|| error(format!("unknown attribute `{}`", shorten(name)), span)),
        other => Err(error(format!("expected an object, found {}", other.noun()), span)),
    }
}

/// Returns the element of a list at an integer index, or of an object or map with the given key.
fn select_element(collection: Value, key: Value, span: Option<Span>) -> EvalResult {
    if key.is_null() {
        return Err(error("unexpected `null`", span));
    }

    match collection {
        Value::Tuple(elements) | Value::List(_, elements) => select_by_index(elements, key, span),
        Value::Object(_) | Value::Map(..) => {
            let name = key.into_string_value().map_err(|reason| error(reason, span))?;
            select_attribute(collection, &text_of(&name), span)
        }
        other => Err(error(format!("expected a list or an object, found {}", other.noun()), span)),
    }
}

fn select_by_index(mut elements: Vec<Value>, key: Value, span: Option<Span>) -> EvalResult {
    let Value::Number(index) = key.into_number().map_err(|reason| error(reason, span))? else {
        return Err(error("unexpected `null`", span));
    };
    if !index.is_whole() {
        return Err(error("expected an integer index", span));
    }
    if index.is_negative() && !index.is_zero() {
        return Err(error("an index must be at least 0", span));
    }

    match index.as_index() {
        Some(index) if index < elements.len() => Ok(elements.swap_remove(index)),
        _ => Err(error(format!("the list has only {}", counted(elements.len(), "element")), span)),
    }
}
