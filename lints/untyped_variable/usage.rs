//! The ways in which code can use a value, and the types that the fix can add.

use crate::id::DeclarationId;
use crate::semantic::types::{CollectionKind, Type, TypeShape};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum PrimitiveType {
    String,
    Number,
    Bool,
}

impl PrimitiveType {
    pub(super) fn of(value: &Type) -> Option<Self> {
        match value.shape() {
            TypeShape::String(_) => Some(Self::String),
            TypeShape::Number(_) => Some(Self::Number),
            TypeShape::Bool(_) => Some(Self::Bool),
            _ => None,
        }
    }
}

/// A primitive type, or a collection of one, such as `list(string)`.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct SimpleType {
    pub(super) collection: Option<CollectionKind>,
    pub(super) primitive: PrimitiveType,
}

impl SimpleType {
    pub(super) const fn primitive(primitive: PrimitiveType) -> Self {
        Self { collection: None, primitive }
    }

    pub(super) fn constraint(self) -> Type {
        let primitive = match self.primitive {
            PrimitiveType::String => Type::STRING,
            PrimitiveType::Number => Type::NUMBER,
            PrimitiveType::Bool => Type::BOOL,
        };
        match self.collection {
            Some(collection) => Type::collection(collection, primitive),
            None => primitive,
        }
    }
}

/// What the code around an expression does with its value. In the examples, the expression is `var.a`.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ValueUsage {
    /// Any value is accepted, as in an output.
    Any,
    /// The value is only tested for `null`: `var.a == null`.
    NullTest,
    /// Any primitive value becomes a part of a string: `"${var.a}-web"`.
    Text,
    /// The value is an argument of `format`, which can also show values that are not primitive.
    Formatted,
    /// The value is an index, which is converted to a string or a number: `local.sizes[var.a]`.
    Key,
    /// The value is compared with a string that is not the text of a number or a bool: `var.a == "prod"`.
    ComparedWithWord,
    /// The value is compared with another value of a primitive type: `var.a == 1`.
    ComparedWith(PrimitiveType),
    /// The value is converted to a primitive type: `var.a + 1`.
    Needs(PrimitiveType),
    /// The value is an element of a collection that is converted: `join(",", [var.a])`.
    Element(PrimitiveType),
    /// The value is converted to a collection of primitive values: `join(",", var.a)`.
    CollectionOf(CollectionKind, PrimitiveType),
    /// The value has to be some other collection: `var.a.name`.
    Collection,
    /// The type of the value, or of its parts, may show in the result: `jsonencode(var.a)`.
    Encoded,
    /// The value becomes a local value: `name = var.a`.
    Local(DeclarationId),
    /// The value becomes a part of a collection in a local value: `names = [var.a]`.
    InLocal(DeclarationId),
}

pub(super) const AS_BOOL: ValueUsage = ValueUsage::Needs(PrimitiveType::Bool);
pub(super) const AS_NUMBER: ValueUsage = ValueUsage::Needs(PrimitiveType::Number);

impl ValueUsage {
    /// Returns the usage of a value that is converted to `target`.
    pub(super) fn converted_to(target: &Type) -> Self {
        if let Some(primitive) = PrimitiveType::of(target) {
            return Self::Needs(primitive);
        }
        if target.is_unknown() {
            return Self::Any;
        }

        if let Some(collection) = target.kind()
            && collection.is_exact()
            && let Some(element) = PrimitiveType::of(&target.element())
        {
            return Self::CollectionOf(collection, element);
        }
        Self::Collection
    }

    /// Returns the usage of a value that is compared with `other`.
    pub(super) fn compared_with(other: &Type) -> Self {
        if other.is_null() {
            return Self::NullTest;
        }

        let is_word = |text: &str| text.parse::<f64>().is_err() && text.parse::<bool>().is_err();
        if other.as_str().is_some_and(is_word) {
            return Self::ComparedWithWord;
        }

        match PrimitiveType::of(other) {
            Some(primitive) => Self::ComparedWith(primitive),
            None => Self::Encoded,
        }
    }

    /// Returns the usage of the elements of a collection with this usage.
    pub(super) const fn usage_of_elements(self) -> Self {
        match self {
            Self::Local(local) | Self::InLocal(local) => Self::InLocal(local),
            Self::Encoded | Self::ComparedWith(_) | Self::ComparedWithWord => Self::Encoded,
            Self::CollectionOf(_, element) => Self::Element(element),
            _ => Self::Any,
        }
    }
}
