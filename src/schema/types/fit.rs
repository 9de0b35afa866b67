//! Conversion of constants to the types of a schema, by the rules of `crate::types`.

use super::{Field, Type};
use crate::eval::Value;
use crate::types::{self, Collection, Key, convert};
use std::sync::Arc;

/// Mismatch between a part of a value and its type.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Misfit {
    /// Path to the part. Empty for the whole value.
    pub path: Vec<Step>,
    /// Expected and found type, such as "expected a number, found a list".
    pub reason: String,
    /// Name of the missing attribute, if the part is an object without a required attribute.
    pub missing: Option<String>,
}

/// The name that the crate itself uses.
pub(crate) use Misfit as Mismatch;

/// Step from a value to one of its parts.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Step {
    /// Element with this index.
    Index(usize),
    /// Attribute or map element with this name.
    Name(String),
}

impl Mismatch {
    /// Converts a mismatch of inference. The path ends before a step to all elements.
    pub(crate) fn new(mismatch: types::Mismatch) -> Self {
        let missing = mismatch.missing.map(|name| name.to_string());
        Self { path: Step::path(&mismatch.path), reason: mismatch.reason, missing }
    }

    /// Returns the path to the part as written in an expression, such as `[0].port`.
    pub fn steps(&self) -> String {
        let key = |step: &Step| match step {
            Step::Index(at) => Key::Index(*at),
            Step::Name(name) => Key::Name(name.as_str().into()),
        };
        Key::written(&self.path.iter().map(key).collect::<Vec<_>>())
    }
}

impl Step {
    /// Returns the steps of a path, as far as it leads to a single part.
    pub(crate) fn path(keys: &[Key]) -> Vec<Self> {
        let step = |key: &Key| match key {
            Key::Index(at) => Some(Self::Index(*at)),
            Key::Name(name) => Some(Self::Name(name.to_string())),
            Key::All => None,
        };
        keys.iter().map_while(step).collect()
    }
}

impl Type {
    /// Converts `value` to this type, or returns a mismatch for each part that cannot be converted.
    /// `null` matches every type.
    pub fn fit(&self, value: Value) -> Result<Value, Vec<Misfit>> {
        match (self, &value) {
            (Self::Any, _)
            | (_, Value::Null(_))
            | (Self::String, Value::String(_))
            | (Self::Number, Value::Number(_)) => Ok(value),
            _ => match convert(&(&value).into(), &self.constraint()) {
                Ok(converted) => Ok(converted.to_value().unwrap_or(value)),
                Err(mismatches) => Err(mismatches.into_iter().map(Mismatch::new).collect()),
            },
        }
    }

    /// Returns the type as the target of a conversion.
    pub(crate) fn constraint(&self) -> types::Type {
        let field = |field: &Field| {
            let of = field.of.constraint();
            let default = field.optional.then(|| Arc::new(of.null()));
            types::Field { name: field.name.as_str().into(), of, default }
        };

        match self {
            Self::Any => types::Type::UNKNOWN,
            Self::String => types::Type::STRING,
            Self::Number => types::Type::NUMBER,
            Self::Bool => types::Type::BOOL,
            Self::List(of) => types::Type::collection(Collection::List, of.constraint()),
            Self::Set(of) => types::Type::collection(Collection::Set, of.constraint()),
            Self::Map(of) => types::Type::collection(Collection::Map, of.constraint()),
            Self::Tuple(items) => types::Type::tuple(items.iter().map(Self::constraint)).or_null(),
            Self::Object(fields) => types::Type::object(fields.iter().map(field)).or_null(),
        }
    }
}
