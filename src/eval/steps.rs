//! Evaluation of traversals: attributes, indexes, legacy indexes, and both kinds of splats.

use super::evaluate::{Broken, Evaluated, Evaluator, error, span_of, text_of, tuple, type_of};
use super::number::Number;
use super::value::{Type, Value};
use crate::span::Span;
use crate::text::{counted, shorten};
use hcl_edit::Decorated;
use hcl_edit::expr::{Traversal, TraversalOperator};

type Step = Decorated<TraversalOperator>;

impl Evaluator<'_> {
    pub(super) fn traversal(&mut self, traversal: &Traversal) -> Evaluated {
        let chained = traversal.operators.windows(2).find(|pair| {
            pair.iter().all(|step| matches!(step.value(), TraversalOperator::LegacyIndex(_)))
        });
        if let Some(step) = chained.and_then(<[Step]>::last) {
            let reason = "`.0` cannot follow another `.0`: write `[0]`";
            return Err(error(reason, span_of(step)));
        }
        let value = self.expression(&traversal.expr);
        self.steps(value, &traversal.operators)
    }

    /// Applies all steps in order. Index expressions are evaluated even if there is no value to
    /// index, so that the first error is the same as in HCL.
    fn steps(&mut self, value: Evaluated, steps: &[Step]) -> Evaluated {
        let mut value = value;
        let mut rest = steps;
        while let Some((step, after)) = rest.split_first() {
            let span = span_of(step).or_else(|| span_of(step.value()));
            self.pay(1, span)?;
            rest = after;
            value = match step.value() {
                TraversalOperator::GetAttr(name) => match value {
                    Ok(value) => attribute(value, name.as_str(), span),
                    Err(broken) => Err(broken_part(broken, |of| named_type(of, name.as_str()))),
                },
                TraversalOperator::LegacyIndex(at) => {
                    indexed(value, Ok(Value::Number(Number::from(*at.value()))), span)
                }
                TraversalOperator::Index(expr) => {
                    let key = self.expression(expr);
                    indexed(value, key, span)
                }
                TraversalOperator::AttrSplat(_) => {
                    let own = rest.iter().take_while(|step| stays_in_attribute_splat(step)).count();
                    let (inside, after) = rest.split_at(own);
                    rest = after;
                    if let Some(step) = after.first()
                        && matches!(step.value(), TraversalOperator::AttrSplat(_))
                    {
                        let reason = "`.*` cannot follow another `.*`: write `[*]`";
                        return Err(error(reason, span_of(step)));
                    }
                    self.splat(value, inside, span)
                }
                TraversalOperator::FullSplat(_) => {
                    let inside = std::mem::take(&mut rest);
                    self.splat(value, inside, span)
                }
            };
        }
        value
    }

    fn splat(&mut self, value: Evaluated, steps: &[Step], span: Option<Span>) -> Evaluated {
        let value = match value {
            Ok(value) => value,
            Err(broken) => return Err(self.broken_splat(broken, steps)),
        };
        let (items, was_list) = match value {
            Value::Null(Type::Tuple(_) | Type::List(_)) => {
                return Err(error("unexpected `null`", span));
            }
            Value::Null(_) => (Vec::new(), false),
            Value::Tuple(items) => (items, false),
            Value::List(_, items) => (items, true),
            single => (vec![single], false),
        };
        let items = items.into_iter().map(|item| self.steps(Ok(item), steps)).collect();
        let whole = tuple(items)?;
        if !was_list {
            return Ok(whole);
        }
        whole.convert(&Type::List(Box::new(Type::Dynamic))).map_err(|unfit| error(unfit, span))
    }

    /// Returns the error for a splat on a value with an error. Its type is a tuple of the types
    /// that the steps result in for each element.
    fn broken_splat(&mut self, broken: Broken, steps: &[Step]) -> Broken {
        let over = match broken.of.clone() {
            Type::Dynamic => return broken,
            Type::Tuple(items) => items,
            single => vec![single],
        };
        let part = |of| type_of(&self.steps(Err(broken.clone().typed(of)), steps));
        let of = Type::Tuple(over.into_iter().map(part).collect());
        broken.typed(of)
    }
}

/// Returns the error with the type that `step` results in.
fn broken_part(broken: Broken, step: impl FnOnce(&Type) -> Option<Type>) -> Broken {
    let of = step(&broken.of).unwrap_or(Type::Dynamic);
    broken.typed(of)
}

fn named_type(of: &Type, name: &str) -> Option<Type> {
    match of {
        Type::Object(items) => items.get(name).cloned(),
        Type::Map(of) => Some((**of).clone()),
        _ => None,
    }
}

fn indexed(value: Evaluated, key: Evaluated, span: Option<Span>) -> Evaluated {
    match (value, key) {
        (Ok(value), Ok(key)) => index(value, key, span),
        (Ok(_), Err(broken)) => Err(broken.typed(Type::Dynamic)),
        (Err(broken), key) => Err(broken_part(broken, |of| {
            let key = key.ok()?;
            match of {
                Type::Tuple(items) => match key.to_number().ok()? {
                    Value::Number(number) => items.get(number.as_index()?).cloned(),
                    _ => None,
                },
                Type::List(of) => Some((**of).clone()),
                _ => named_type(of, &text_of(&key.to_string_value().ok()?)),
            }
        })),
    }
}

fn stays_in_attribute_splat(step: &Step) -> bool {
    matches!(step.value(), TraversalOperator::GetAttr(_) | TraversalOperator::LegacyIndex(_))
}

/// Returns the attribute of an object or the element of a map.
fn attribute(value: Value, name: &str, span: Option<Span>) -> Evaluated {
    match value {
        Value::Object(mut items) | Value::Map(_, mut items) => {
            let missing = || error(format!("unknown attribute `{}`", shorten(name)), span);
            items.remove(name).ok_or_else(missing)
        }
        other => Err(error(format!("expected an object, found {}", other.noun()), span)),
    }
}

/// Returns the element of a list at an integer index, or of an object or map with the given key.
fn index(value: Value, key: Value, span: Option<Span>) -> Evaluated {
    if key.is_null() {
        return Err(error("unexpected `null`", span));
    }
    let unusable = |unfit: String| error(unfit, span);
    match value {
        Value::Tuple(items) | Value::List(_, items) => {
            let Value::Number(number) = key.to_number().map_err(unusable)? else {
                return Err(error("unexpected `null`", span));
            };
            if !number.is_whole() {
                return Err(error("expected an integer index", span));
            }
            if number.is_negative() && !number.is_zero() {
                return Err(error("an index must be at least 0", span));
            }
            let length = items.len();
            number.as_index().and_then(|at| items.into_iter().nth(at)).ok_or_else(|| {
                error(format!("the list has only {}", counted(length, "element")), span)
            })
        }
        Value::Object(_) | Value::Map(..) => {
            attribute(value, &text_of(&key.to_string_value().map_err(unusable)?), span)
        }
        other => Err(error(format!("expected a list or an object, found {}", other.noun()), span)),
    }
}
