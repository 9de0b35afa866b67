//! Values of constant expressions, and their types. Conversions are in [`super::convert`].

use super::number::Number;
use std::collections::BTreeMap;
use std::fmt;

/// Type of a value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ConstantType {
    /// Unknown type, such as that of a literal `null`.
    Dynamic,
    /// Boolean.
    Bool,
    /// Number.
    Number,
    /// String.
    String,
    /// Sequence with a separate type for each element.
    Tuple(Vec<ConstantType>),
    /// Attributes with a separate type for each attribute.
    Object(BTreeMap<String, ConstantType>),
    /// Sequence of elements of the same type. Only conditionals create lists.
    List(Box<ConstantType>),
    /// Keys with values of the same type. Only conditionals create maps.
    Map(Box<ConstantType>),
}

impl ConstantType {
    /// Returns the cost of copying the type.
    pub(super) fn weight(&self) -> usize {
        1 + match self {
            Self::Dynamic | Self::Bool | Self::Number | Self::String => 0,
            Self::Tuple(elements) => elements.iter().map(Self::weight).sum(),
            Self::Object(attributes) => {
                attributes.iter().map(|(name, attribute)| name.len() + attribute.weight()).sum()
            }
            Self::List(element) | Self::Map(element) => element.weight(),
        }
    }
}

impl fmt::Display for ConstantType {
    /// Writes the kind of the type without the types of its elements, such as `tuple`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Dynamic => "null",
            Self::Bool => "bool",
            Self::Number => "number",
            Self::String => "string",
            Self::Tuple(_) => "tuple",
            Self::Object(_) => "object",
            Self::List(_) => "list",
            Self::Map(_) => "map",
        })
    }
}

/// Value of an expression. Strings are in Unicode normal form C. Objects and maps are sorted by the
/// bytes of their keys, which is also their order of iteration in HCL.
///
/// `==` in Rust compares values of the same type. For the `==` operator of HCL, see
/// [`Value::equals`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Value {
    /// `null` with its type. For example, `true ? null : "a"` is a null string.
    Null(ConstantType),
    /// Boolean.
    Bool(bool),
    /// Number.
    Number(Number),
    /// String.
    String(String),
    /// Tuple.
    Tuple(Vec<Value>),
    /// Object.
    Object(BTreeMap<String, Value>),
    /// List, with the type of its elements.
    List(ConstantType, Vec<Value>),
    /// Map, with the type of its values.
    Map(ConstantType, BTreeMap<String, Value>),
}

impl Value {
    /// Returns the type of the value.
    pub(crate) fn type_of(&self) -> ConstantType {
        match self {
            Self::Null(null_type) => null_type.clone(),
            Self::Bool(_) => ConstantType::Bool,
            Self::Number(_) => ConstantType::Number,
            Self::String(_) => ConstantType::String,
            Self::Tuple(elements) => {
                ConstantType::Tuple(elements.iter().map(Self::type_of).collect())
            }
            Self::Object(attributes) => ConstantType::Object(
                attributes.iter().map(|(name, value)| (name.clone(), value.type_of())).collect(),
            ),
            Self::List(element_type, _) => ConstantType::List(Box::new(element_type.clone())),
            Self::Map(element_type, _) => ConstantType::Map(Box::new(element_type.clone())),
        }
    }

    /// Checks whether this is `null`, of any type.
    pub(crate) const fn is_null(&self) -> bool {
        matches!(self, Self::Null(_))
    }

    /// Returns the kind of the value: `null`, `bool`, `number`, `string`, `tuple`, `object`, `list`
    /// or `map`.
    #[cfg(test)]
    pub(crate) fn kind(&self) -> &'static str {
        match self {
            Self::Null(_) => "null",
            Self::Bool(_) => "bool",
            Self::Number(_) => "number",
            Self::String(_) => "string",
            Self::Tuple(_) => "tuple",
            Self::Object(_) => "object",
            Self::List(..) => "list",
            Self::Map(..) => "map",
        }
    }

    /// Returns the name of the value's kind with an article, as in "found a list".
    pub(crate) const fn noun(&self) -> &'static str {
        match self {
            Self::Null(_) => "`null`",
            Self::Bool(_) => "a boolean",
            Self::Number(_) => "a number",
            Self::String(_) => "a string",
            Self::Tuple(_) | Self::List(..) => "a list",
            Self::Object(_) | Self::Map(..) => "an object",
        }
    }

    /// Compares two values like the `==` operator of HCL: nulls are equal regardless of their
    /// types, and other values are equal if both their types and their values are equal.
    pub(crate) fn equals(&self, other: &Self) -> bool {
        if self.is_null() && other.is_null() {
            return true;
        }
        self == other && self.type_of() == other.type_of()
    }

    /// Returns the cost of copying the value: the number of its parts plus the bytes of its
    /// strings.
    pub(super) fn weight(&self) -> usize {
        1 + match self {
            Self::Null(_) | Self::Bool(_) | Self::Number(_) => 0,
            Self::String(text) => text.len(),
            Self::Tuple(elements) | Self::List(_, elements) => {
                elements.iter().map(Self::weight).sum()
            }
            Self::Object(attributes) | Self::Map(_, attributes) => {
                attributes.iter().map(|(name, value)| name.len() + value.weight()).sum()
            }
        }
    }
}
