//! Evaluation of `for` expressions: collections, loop variables, conditions and grouping. `for`
//! directives in templates use the same functions for collections and loop variables.
//!
//! A failure keeps the type that the value would have had, since HCL still unifies that type with the other branch of
//! a conditional. So a loop also runs over a collection that has failed, such as `[1, 0 / 0]`.

use super::evaluate::{ConstantEvaluator, span_of};
use super::failure::{EvalFailure, EvalResult, collect_object, collect_tuple, error, type_of};
use super::number::Number;
use super::value::{ConstantType, Value};
use hcl_edit::expr::{Expression, ForExpr};
use std::collections::BTreeMap;

/// The names after `for`, as in `for key, value in`.
#[derive(Clone, Copy)]
pub(super) struct LoopNames<'a> {
    pub(super) key: Option<&'a str>,
    pub(super) value: &'a str,
}

/// The collection after `in`.
pub(super) struct LoopCollection {
    /// The elements in order of iteration.
    pub(super) elements: Vec<LoopElement>,
    /// The failure of an element. HCL still iterates over such a collection.
    pub(super) failure: Option<EvalFailure>,
}

/// The values of the loop variables in one iteration.
pub(super) struct LoopElement {
    key: Value,
    value: EvalResult,
}

impl ConstantEvaluator<'_> {
    pub(super) fn evaluate_for(&mut self, expr: &ForExpr) -> EvalResult {
        let intro = &expr.intro;
        let collection = self.evaluate_collection(&intro.collection_expr)?;
        let names = LoopNames {
            key: intro.key_var.as_ref().map(|name| name.as_str()),
            value: intro.value_var.as_str(),
        };

        let result = match &expr.key_expr {
            None => {
                collect_tuple(self.evaluate_tuple_elements(expr, names, collection.elements)?)
            }
            Some(key) => self.evaluate_object_for(expr, key, names, collection.elements),
        };
        match collection.failure {
            Some(failure) => Err(failure.with_type(type_of(&result))),
            None => result,
        }
    }

    /// Evaluates the elements of `[for name in list : value if condition]`.
    fn evaluate_tuple_elements(
        &mut self,
        expr: &ForExpr,
        names: LoopNames<'_>,
        elements: Vec<LoopElement>,
    ) -> EvalResult<Vec<EvalResult>> {
        let mut values = Vec::new();
        for element in elements {
            self.with_element(names, element, |evaluator| {
                if evaluator.passes_condition(expr)? {
                    values.push(evaluator.evaluate(&expr.value_expr));
                }
                Ok(())
            })?;
        }
        Ok(values)
    }

    /// Evaluates `{ for name in list : key => value if condition }`.
    fn evaluate_object_for(
        &mut self,
        expr: &ForExpr,
        key: &Expression,
        names: LoopNames<'_>,
        elements: Vec<LoopElement>,
    ) -> EvalResult {
        let mut values_by_key: BTreeMap<String, Vec<EvalResult>> = BTreeMap::new();
        for element in elements {
            self.with_element(names, element, |evaluator| {
                if evaluator.passes_condition(expr)? {
                    let name = evaluator
                        .evaluate_computed_key(key)
                        .map_err(|failure| failure.with_type(ConstantType::Dynamic))?;
                    let value = evaluator.evaluate(&expr.value_expr);
                    values_by_key.entry(name).or_default().push(value);
                }
                Ok(())
            })?;
        }

        let mut attributes = BTreeMap::new();
        let mut has_duplicate_key = false;
        for (name, mut values) in values_by_key {
            if expr.grouping {
                // `key => value...`
                attributes.insert(name, collect_tuple(values));
            } else {
                has_duplicate_key |= values.len() > 1;
                attributes.insert(name, values.swap_remove(0));
            }
        }

        let object = collect_object(attributes)?;
        if has_duplicate_key {
            let reason = "duplicate key: write `...` after the value to group items";
            return Err(error(reason, span_of(key)).with_type(object.type_of()));
        }
        Ok(object)
    }

    /// Evaluates the `if` clause of a loop. Without such a clause, each element passes.
    fn passes_condition(&mut self, expr: &ForExpr) -> EvalResult<bool> {
        let Some(condition) = &expr.cond else { return Ok(true) };
        self.evaluate_condition(&condition.expr)
            .map_err(|failure| failure.with_type(ConstantType::Dynamic))
    }

    /// Evaluates the collection of a loop. Fails if its keys are not known.
    pub(super) fn evaluate_collection(&mut self, expr: &Expression) -> EvalResult<LoopCollection> {
        let elements = match self.evaluate(expr) {
            Ok(Value::Tuple(values) | Value::List(_, values)) => {
                with_indexes(values.into_iter().map(Ok))
            }
            Ok(Value::Object(attributes) | Value::Map(_, attributes)) => {
                with_names(attributes.into_iter().map(|(name, value)| (name, Ok(value))))
            }
            Ok(other) => {
                let reason = format!("expected a list or an object, found {}", other.noun());
                return Err(error(reason, span_of(expr)));
            }
            Err(failure) => return failed_collection(failure),
        };
        Ok(LoopCollection { elements, failure: None })
    }

    /// Calls `body` with the loop variables set to an element.
    pub(super) fn with_element<T>(
        &mut self,
        names: LoopNames<'_>,
        element: LoopElement,
        body: impl FnOnce(&mut Self) -> EvalResult<T>,
    ) -> EvalResult<T> {
        self.in_new_scope(|evaluator| {
            if let Some(key_name) = names.key {
                evaluator.bind(key_name, Ok(element.key));
            }
            evaluator.bind(names.value, element.value);
            body(evaluator)
        })
    }
}

/// Returns the elements of a collection such as `[1, 0 / 0]`, of which only the type is known. Each
/// element gets the failure of the collection.
fn failed_collection(failure: EvalFailure) -> EvalResult<LoopCollection> {
    let failed = |element_type| Err(failure.clone().with_type(element_type));

    let elements = match failure.value_type.clone() {
        ConstantType::Tuple(types) => with_indexes(types.into_iter().map(failed)),
        ConstantType::Object(types) => {
            with_names(types.into_iter().map(|(name, value_type)| (name, failed(value_type))))
        }
        _ => return Err(failure.with_type(ConstantType::Dynamic)),
    };
    Ok(LoopCollection { elements, failure: Some(failure) })
}

fn with_indexes(values: impl Iterator<Item = EvalResult>) -> Vec<LoopElement> {
    let key = |index: usize| Value::Number(Number::from(index as u64));
    values.enumerate().map(|(index, value)| LoopElement { key: key(index), value }).collect()
}

fn with_names(attributes: impl Iterator<Item = (String, EvalResult)>) -> Vec<LoopElement> {
    attributes.map(|(name, value)| LoopElement { key: Value::String(name), value }).collect()
}
