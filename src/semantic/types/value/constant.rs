//! Order and equality of constants, and their conversion to and from the values of [`crate::semantic::eval`].

use super::partial::may_equal;
use super::{CollectionKind, ObjectField, Type, TypeShape};
use crate::semantic::eval::{self, Value};
use crate::semantic::types::unify::is_same;
use std::cmp::Ordering;

/// Compares two constants of the same type, with `null` last. Sets of primitive values have this order.
pub(crate) fn compare(a: &Type, b: &Type) -> Ordering {
    if a.is_null() || b.is_null() {
        return a.is_null().cmp(&b.is_null());
    }

    match (a.shape(), b.shape()) {
        (TypeShape::String(a), TypeShape::String(b)) => a.cmp(b),
        (TypeShape::Number(a), TypeShape::Number(b)) => a.cmp(b),
        (TypeShape::Bool(a), TypeShape::Bool(b)) => a.cmp(b),
        _ => compare_parts(a, b),
    }
}

/// Compares two constants part by part, names before values, and finally by their lengths.
fn compare_parts(a: &Type, b: &Type) -> Ordering {
    for (index, (a_part, b_part)) in a.parts().zip(b.parts()).enumerate() {
        let by_name = match (a.fields(), b.fields()) {
            (Some(a_fields), Some(b_fields)) => a_fields[index].name.cmp(&b_fields[index].name),
            _ => Ordering::Equal,
        };
        let order = by_name.then_with(|| compare(a_part, b_part));
        if order.is_ne() {
            return order;
        }
    }
    a.length().cmp(&b.length())
}

/// Returns the result of `a == b`, if it is known.
pub(crate) fn equals(a: &Type, b: &Type) -> Option<bool> {
    if a.is_null() || b.is_null() {
        return Some(is_equal_to_null(a)? == is_equal_to_null(b)?);
    }

    // A `null` has no type either, but the tool knows that.
    if (a.is_open() || b.is_open()) && !(a.is_constant() && b.is_constant()) {
        return None;
    }
    if !is_same(a, b) {
        // Values of different types are only equal if both are `null`.
        return if a.is_present() || b.is_present() { Some(false) } else { None };
    }

    if rules_out(a, b) || rules_out(b, a) {
        return Some(false);
    }
    if a.is_constant() && b.is_constant() { Some(compare(a, b).is_eq()) } else { None }
}

/// Returns the result of `value == null`, if the tool knows it.
fn is_equal_to_null(value: &Type) -> Option<bool> {
    if value.is_null() {
        return Some(true);
    }

    // The fact that a value is never `null` only counts for collections and objects, such as the result of
    // `merge`. An `id` is never `null` either, but a provider does not tell Terraform so.
    let is_collection = value.kind().is_some() || value.is_keyed();
    if value.is_present() || (value.is_never_null() && is_collection) {
        return Some(false);
    }
    None
}

/// Checks whether `partial` is a partly known string that cannot be the string `constant`.
fn rules_out(partial: &Type, constant: &Type) -> bool {
    match (partial.as_partial(), constant.as_str()) {
        (Some(partial), Some(text)) => !may_equal(partial, text),
        _ => false,
    }
}

impl From<&Value> for Type {
    fn from(value: &Value) -> Self {
        match value {
            Value::Null(_) => Self::NULL,
            Value::Bool(value) => Self::bool(*value),
            Value::Number(value) => Self::number(value.clone()),
            Value::String(value) => Self::string(value.as_str()),
            Value::Tuple(items) | Value::List(_, items) => {
                Self::tuple(items.iter().map(Self::from))
            }
            Value::Object(items) | Value::Map(_, items) => Self::object(
                items.iter().map(|(name, item)| ObjectField::new(&**name, item.into())),
            ),
        }
    }
}

impl Type {
    /// Returns the value if it is constant. Sets become lists.
    pub(crate) fn to_value(&self) -> Option<Value> {
        if self.is_null() {
            return Some(Value::Null(self.value_type()));
        }
        if !self.is_constant() {
            return None;
        }

        let value = match self.shape() {
            TypeShape::Unknown => return None,
            TypeShape::Bool(value) => Value::Bool((*value)?),
            TypeShape::Number(value) => Value::Number(value.as_deref()?.clone()),
            TypeShape::String(value) => Value::String(value.as_deref()?.to_owned()),
            TypeShape::Tuple(_) => Value::Tuple(self.item_values()?),
            TypeShape::Object(_) => Value::Object(self.field_values()?),
            TypeShape::Collection(CollectionKind::Map, elements) => {
                Value::Map(elements.element_type.value_type(), self.field_values()?)
            }
            TypeShape::Collection(_, elements) => {
                Value::List(elements.element_type.value_type(), self.item_values()?)
            }
        };
        Some(value)
    }

    fn item_values<C: FromIterator<Value>>(&self) -> Option<C> {
        self.parts().map(Self::to_value).collect()
    }

    fn field_values<C: FromIterator<(String, Value)>>(&self) -> Option<C> {
        let to_entry =
            |field: &ObjectField| Some((field.name.to_string(), field.value.to_value()?));
        self.fields()?.iter().map(to_entry).collect()
    }

    /// Returns the type in the form of [`crate::semantic::eval`], which has no sets.
    fn value_type(&self) -> eval::ConstantType {
        match self.shape() {
            TypeShape::Unknown => eval::ConstantType::Dynamic,
            TypeShape::Bool(_) => eval::ConstantType::Bool,
            TypeShape::Number(_) => eval::ConstantType::Number,
            TypeShape::String(_) => eval::ConstantType::String,
            TypeShape::Tuple(items) => {
                eval::ConstantType::Tuple(items.iter().map(Self::value_type).collect())
            }
            TypeShape::Object(fields) => {
                let entry =
                    |field: &ObjectField| (field.name.to_string(), field.value.value_type());
                eval::ConstantType::Object(fields.iter().map(entry).collect())
            }
            TypeShape::Collection(kind, elements) if kind.is_keyed() => {
                eval::ConstantType::Map(elements.element_type.value_type().into())
            }
            TypeShape::Collection(_, elements) => {
                eval::ConstantType::List(elements.element_type.value_type().into())
            }
        }
    }
}
