//! Implicit type conversions of HCL: those of operands, interpolations and the branches of a
//! conditional. [`unify()`] selects the target type of branches.

use super::number::Number;
use super::unify::unify;
use super::value::{ConstantType, Value};
use crate::text::{shorten, spelled};
use std::collections::BTreeMap;
use unicode_normalization::UnicodeNormalization;

/// Reason why a value cannot be converted, such as "expected a number, found a list".
pub(crate) type Unfit = String;

/// Returns a string value with `text` in Unicode normal form C.
pub(super) fn string(text: &str) -> Value {
    Value::String(if text.is_ascii() { text.into() } else { text.nfc().collect() })
}

impl Value {
    /// Converts the value to a string. Numbers are formatted with the fewest digits that keep their
    /// value and without an exponent. `null` becomes a null string. Fails for lists and objects,
    /// and for numbers with more than about 20,000 digits.
    pub(crate) fn into_string_value(self) -> Result<Self, Unfit> {
        match self {
            Self::String(_) => Ok(self),
            Self::Null(_) => Ok(Self::Null(ConstantType::String)),
            Self::Bool(value) => Ok(Self::String(value.to_string())),
            Self::Number(number) => number
                .text()
                .map(Self::String)
                .ok_or_else(|| "the number is too large for a string".to_owned()),
            other => Err(format!("expected a string, found {}", other.noun())),
        }
    }

    /// Converts the value to a number. Strings are parsed with [`Number::parse`], and `null`
    /// becomes a null number. Fails for all other values.
    pub(crate) fn into_number(self) -> Result<Self, Unfit> {
        match self {
            Self::Number(_) => Ok(self),
            Self::Null(_) => Ok(Self::Null(ConstantType::Number)),
            Self::String(text) => Number::parse(&text)
                .map(Self::Number)
                .ok_or_else(|| format!("expected a number, found `\"{}\"`", spelled(&text))),
            other => Err(format!("expected a number, found {}", other.noun())),
        }
    }

    /// Converts the value to a Boolean. The strings `true` and `1` become `true`, `false` and `0`
    /// become `false`, and `null` becomes a null Boolean. Fails for all other values, including
    /// numbers.
    pub(crate) fn into_bool(self) -> Result<Self, Unfit> {
        match self {
            Self::Bool(_) => Ok(self),
            Self::Null(_) => Ok(Self::Null(ConstantType::Bool)),
            Self::String(text) => match text.as_str() {
                "true" | "1" => Ok(Self::Bool(true)),
                "false" | "0" => Ok(Self::Bool(false)),
                _ => Err(format!("expected a boolean, found `\"{}\"`", spelled(&text))),
            },
            other => Err(format!("expected a boolean, found {}", other.noun())),
        }
    }

    /// Converts the value to the type `target`. Tuples can be converted to lists, objects to maps,
    /// and `null` to a null of any type. A [`ConstantType::Dynamic`] inside `target` accepts any type, but
    /// all elements of a list or map must have the same one.
    pub(crate) fn convert(self, target: &ConstantType) -> Result<Self, Unfit> {
        match (self, target) {
            (value, ConstantType::Dynamic) => Ok(value),
            (Self::Null(_), _) => Ok(Self::Null(target.clone())),
            (value, ConstantType::String) => value.into_string_value(),
            (value, ConstantType::Number) => value.into_number(),
            (value, ConstantType::Bool) => value.into_bool(),
            (Self::Tuple(elements), ConstantType::Tuple(types))
                if elements.len() == types.len() =>
            {
                convert_to_tuple(elements, types)
            }
            (Self::Tuple(elements) | Self::List(_, elements), ConstantType::List(element_type)) => {
                convert_to_list(elements, element_type)
            }
            (Self::Object(attributes), ConstantType::Object(types)) => {
                convert_to_object(attributes, types)
            }
            (
                Self::Object(attributes) | Self::Map(_, attributes),
                ConstantType::Map(element_type),
            ) => convert_to_map(attributes, element_type),
            (value, _) => Err(format!("unexpected {}", value.noun())),
        }
    }
}

fn convert_to_tuple(elements: Vec<Value>, types: &[ConstantType]) -> Result<Value, Unfit> {
    let converted =
        elements.into_iter().zip(types).map(|(element, target)| element.convert(target));
    Ok(Value::Tuple(converted.collect::<Result<_, _>>()?))
}

/// Converts the attributes that `types` has, and drops all others.
fn convert_to_object(
    mut attributes: BTreeMap<String, Value>,
    types: &BTreeMap<String, ConstantType>,
) -> Result<Value, Unfit> {
    let mut converted = BTreeMap::new();
    for (name, target) in types {
        let Some(value) = attributes.remove(name) else {
            return Err(format!("missing attribute `{}`", shorten(name)));
        };
        converted.insert(name.clone(), value.convert(target)?);
    }
    Ok(Value::Object(converted))
}

fn convert_to_list(elements: Vec<Value>, element_type: &ConstantType) -> Result<Value, Unfit> {
    let (element_type, elements) = convert_elements(elements, element_type, ListOrMap::List)?;
    Ok(Value::List(element_type, elements))
}

fn convert_to_map(
    attributes: BTreeMap<String, Value>,
    element_type: &ConstantType,
) -> Result<Value, Unfit> {
    let (keys, elements): (Vec<_>, Vec<_>) = attributes.into_iter().unzip();
    let (element_type, elements) = convert_elements(elements, element_type, ListOrMap::Map)?;
    Ok(Value::Map(element_type, keys.into_iter().zip(elements).collect()))
}

/// A collection whose elements all have the same type.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ListOrMap {
    List,
    Map,
}

/// Converts all elements to `target`, or to the type that they unify to if `target` is not fully known.
/// Returns them with their type.
fn convert_elements(
    elements: Vec<Value>,
    target: &ConstantType,
    collection: ListOrMap,
) -> Result<(ConstantType, Vec<Value>), Unfit> {
    const MIXED_TYPES: &str = "expected elements of the same type";

    let elements = convert_each(elements, target)?;
    if !target.is_open() || elements.is_empty() {
        return Ok((target.clone(), elements));
    }

    // In a map, nulls of unknown type are ignored when the types are unified.
    let mut types: Vec<ConstantType> = elements.iter().map(Value::type_of).collect();
    if collection == ListOrMap::Map {
        types.retain(|element_type| *element_type != ConstantType::Dynamic);
    }
    let unified = unify(&types).ok_or(MIXED_TYPES)?;
    let elements = convert_each(elements, &unified)?;

    // If the unified type is not fully known either, the elements can still differ.
    let element_type = elements[0].type_of();
    if elements.iter().any(|element| element.type_of() != element_type) {
        return Err(MIXED_TYPES.to_owned());
    }
    Ok((element_type, elements))
}

fn convert_each(values: Vec<Value>, target: &ConstantType) -> Result<Vec<Value>, Unfit> {
    values.into_iter().map(|value| value.convert(target)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn number(text: &str) -> Value {
        Value::Number(Number::parse(text).unwrap())
    }

    #[test]
    fn primitives_convert_as_in_hcl() {
        assert_eq!(string("1").into_bool(), Ok(Value::Bool(true)));
        assert_eq!(string("false").into_bool(), Ok(Value::Bool(false)));
        assert!(string("True").into_bool().is_err());
        assert!(number("1").into_bool().is_err());
        assert_eq!(string("1e3").into_number(), Ok(number("1000")));
        assert!(Value::Bool(true).into_number().is_err());
        assert_eq!(Value::Bool(true).into_string_value(), Ok(string("true")));
        assert_eq!(number("1.50").into_string_value(), Ok(string("1.5")));
        assert!(Value::Tuple(Vec::new()).into_string_value().is_err());
        assert_eq!(
            Value::Null(ConstantType::Dynamic).into_bool(),
            Ok(Value::Null(ConstantType::Bool))
        );
    }

    #[test]
    fn strings_are_normalized() {
        assert_eq!(string("e\u{301}"), string("\u{e9}"));
    }

    #[test]
    fn list_without_an_element_type_gets_that_of_its_elements() {
        let items = Value::Tuple(vec![Value::Null(ConstantType::Dynamic), number("1")]);
        let list = items.convert(&ConstantType::List(Box::new(ConstantType::Dynamic)));
        assert_eq!(
            list,
            Ok(Value::List(
                ConstantType::Number,
                vec![Value::Null(ConstantType::Number), number("1")]
            ))
        );
        let mixed = Value::Tuple(vec![Value::Bool(true), number("1")]);
        assert!(mixed.convert(&ConstantType::List(Box::new(ConstantType::Dynamic))).is_err());
    }
}
