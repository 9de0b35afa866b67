//! Conversion of constants to the types of a schema, by the rules of `crate::semantic::types`.

use super::{Field, SchemaType};
use crate::semantic::eval::Value;
use crate::semantic::types::{self, CollectionKind, PathKey, convert};
use std::sync::Arc;

/// Mismatch between a part of a value and its type.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Misfit {
    /// Path to the part. Empty for the whole value.
    pub(crate) path: Vec<Step>,
    /// Expected and found type, such as "expected a number, found a list".
    pub(crate) reason: String,
    /// Name of the missing attribute, if the part is an object without a required attribute.
    pub(crate) missing: Option<String>,
}

/// Step from a value to one of its parts.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Step {
    /// Element with this index.
    Index(usize),
    /// Attribute or map element with this name.
    Name(String),
}

impl Misfit {
    /// Converts a mismatch of inference. The path ends before a step to all elements.
    pub(crate) fn new(mismatch: types::TypeMismatch) -> Self {
        let missing = mismatch.missing.map(|name| name.to_string());
        Self { path: Step::path(&mismatch.path), reason: mismatch.reason, missing }
    }

    /// Returns the path to the part as written in an expression, such as `[0].port`.
    pub(crate) fn steps(&self) -> String {
        let keys: Vec<PathKey> = self.path.iter().map(Step::to_key).collect();
        PathKey::format_path(&keys)
    }
}

impl Step {
    /// Returns the steps of a path, as far as it leads to a single part.
    pub(crate) fn path(keys: &[PathKey]) -> Vec<Self> {
        keys.iter().map_while(Self::from_key).collect()
    }

    fn from_key(key: &PathKey) -> Option<Self> {
        match key {
            PathKey::Index(index) => Some(Self::Index(*index)),
            PathKey::Name(name) => Some(Self::Name(name.to_string())),
            PathKey::All => None,
        }
    }

    pub(in crate::schema) fn to_key(&self) -> PathKey {
        match self {
            Self::Index(index) => PathKey::Index(*index),
            Self::Name(name) => PathKey::Name(name.as_str().into()),
        }
    }
}

impl SchemaType {
    /// Converts `value` to this type, or returns a mismatch for each part that cannot be converted.
    /// `null` matches every type.
    pub(crate) fn fit(&self, value: Value) -> Result<Value, Vec<Misfit>> {
        let needs_no_conversion = matches!(
            (self, &value),
            (Self::Any, _)
                | (_, Value::Null(_))
                | (Self::String, Value::String(_))
                | (Self::Number, Value::Number(_))
        );
        if needs_no_conversion {
            return Ok(value);
        }

        match convert(&types::Type::from(&value), &self.constraint()) {
            Ok(converted) => Ok(converted.to_value().unwrap_or(value)),
            Err(mismatches) => Err(mismatches.into_iter().map(Misfit::new).collect()),
        }
    }

    /// Returns the type as the target of a conversion.
    pub(crate) fn constraint(&self) -> types::Type {
        match self {
            Self::Any => types::Type::UNKNOWN,
            Self::String => types::Type::STRING,
            Self::Number => types::Type::NUMBER,
            Self::Bool => types::Type::BOOL,
            Self::List(element) => {
                types::Type::collection(CollectionKind::List, element.constraint())
            }
            Self::Set(element) => {
                types::Type::collection(CollectionKind::Set, element.constraint())
            }
            Self::Map(element) => {
                types::Type::collection(CollectionKind::Map, element.constraint())
            }
            Self::Tuple(items) => types::Type::tuple(items.iter().map(Self::constraint)).or_null(),
            Self::Object(fields) => {
                types::Type::object(fields.iter().map(Field::constraint)).or_null()
            }
        }
    }
}

impl Field {
    /// Returns the field as the target of a conversion, in which an optional field defaults to `null`.
    fn constraint(&self) -> types::ObjectField {
        let field_type = self.of.constraint();
        let default = if self.optional { Some(Arc::new(field_type.null())) } else { None };
        types::ObjectField { name: self.name.as_str().into(), value: field_type, default }
    }
}
