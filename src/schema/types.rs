//! Types of attributes in a schema, and parsing and formatting of type expressions. [`fit`]
//! converts values to types.

pub mod fit;
#[cfg(test)]
mod tests;

use crate::diagnostic::Diagnostic;
use crate::messages::{invalid_schema, invalid_type};
use crate::span::Span;
use crate::types::{Collection, Constructor, Shape};
use hcl_edit::expr::{Expression, Object, ObjectKey};
use std::fmt;

/// Type of an attribute value.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub enum Type {
    /// Any value.
    #[default]
    Any,
    /// String.
    String,
    /// Number.
    Number,
    /// Boolean.
    Bool,
    /// List with elements of one type.
    List(Box<Type>),
    /// Set with elements of one type.
    Set(Box<Type>),
    /// Map with values of one type.
    Map(Box<Type>),
    /// List of fixed length with a type for each element.
    Tuple(Vec<Type>),
    /// Object with the given attributes, in written order.
    Object(Vec<Field>),
}

/// Attribute of an object type.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Field {
    /// Name of the attribute.
    pub name: String,
    /// Type of the attribute.
    pub of: Type,
    /// Whether the attribute is optional.
    pub optional: bool,
}

impl Type {
    /// Returns the type that `expr` represents, or a diagnostic whose span is relative to the
    /// parsed text.
    pub fn read(expr: &Expression) -> Result<Self, Box<Diagnostic>> {
        if let Expression::Parenthesis(inner) = expr {
            return Self::read(inner.inner());
        }

        let constructor = match expr.as_func_call().filter(|call| call.args.expand_final()) {
            Some(call) => Err(invalid_type::word(span_of(expr), &call.name.name, true).into()),
            None => Constructor::of(expr, span_of(expr)),
        };
        Ok(match constructor.map_err(|found| invalid_schema::of_type(*found))? {
            Constructor::Keyword(keyword) => match keyword.shape() {
                Shape::String(_) => Self::String,
                Shape::Number(_) => Self::Number,
                Shape::Bool(_) => Self::Bool,
                _ => Self::Any,
            },
            Constructor::Collection(Collection::Set, of) => Self::Set(Self::read(of)?.into()),
            Constructor::Collection(Collection::Map, of) => Self::Map(Self::read(of)?.into()),
            Constructor::Collection(_, of) => Self::List(Self::read(of)?.into()),
            Constructor::Tuple(items) => {
                Self::Tuple(items.iter().map(Self::read).collect::<Result<_, _>>()?)
            }
            Constructor::Object(object) => Self::Object(fields(object)?),
        })
    }

    /// Returns the type as a noun phrase for messages.
    pub const fn noun(&self) -> &'static str {
        match self {
            Self::Any => "a value",
            Self::String => "a string",
            Self::Number => "a number",
            Self::Bool => "a boolean",
            Self::List(_) => "a list",
            Self::Set(_) => "a set",
            Self::Map(_) => "a map",
            Self::Tuple(_) => "a tuple",
            Self::Object(_) => "an object",
        }
    }
}

fn span_of(node: &impl hcl_edit::Span) -> Span {
    node.span().map(Span::from).unwrap_or_default()
}

fn fields(object: &Object) -> Result<Vec<Field>, Box<Diagnostic>> {
    let mut fields: Vec<Field> = Vec::new();
    for (key, value) in object {
        let field = field(key, value.expr())?;
        if fields.iter().any(|other| other.name == field.name) {
            return Err(invalid_schema::duplicate_in_type(span_of(key), &field.name).into());
        }
        fields.push(field);
    }
    Ok(fields)
}

fn field(key: &ObjectKey, value: &Expression) -> Result<Field, Box<Diagnostic>> {
    let name = match key {
        ObjectKey::Ident(name) => name.as_str().to_owned(),
        ObjectKey::Expression(Expression::Variable(name)) => name.value().as_str().to_owned(),
        ObjectKey::Expression(Expression::String(name)) => name.value().clone(),
        ObjectKey::Expression(expr) => {
            return Err(invalid_schema::computed_attribute_name(span_of(expr)).into());
        }
    };

    let optional = value
        .as_func_call()
        .filter(|call| !call.name.is_namespaced() && call.name.name.as_str() == "optional");
    let of = match optional {
        Some(call) => {
            let only_argument = call.args.get(0).filter(|_| call.args.len() == 1);
            only_argument.ok_or_else(|| invalid_schema::optional_argument(span_of(value)))?
        }
        None => value,
    };
    Ok(Field { name, of: Type::read(of)?, optional: optional.is_some() })
}

impl fmt::Display for Type {
    /// Formats the type as it is written in a schema.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Any => f.write_str("any"),
            Self::String => f.write_str("string"),
            Self::Number => f.write_str("number"),
            Self::Bool => f.write_str("bool"),
            Self::List(of) => write!(f, "list({of})"),
            Self::Set(of) => write!(f, "set({of})"),
            Self::Map(of) => write!(f, "map({of})"),
            Self::Tuple(items) => {
                let items: Vec<String> = items.iter().map(Self::to_string).collect();
                write!(f, "tuple([{}])", items.join(", "))
            }
            Self::Object(fields) if fields.is_empty() => f.write_str("object({})"),
            Self::Object(fields) => {
                let fields: Vec<String> = fields.iter().map(Field::to_string).collect();
                write!(f, "object({{ {} }})", fields.join(", "))
            }
        }
    }
}

impl fmt::Display for Field {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let plain = |c: char| c.is_alphanumeric() || c == '_' || c == '-';
        if self.name.chars().all(plain) {
            write!(f, "{} = ", self.name)?;
        } else {
            write!(f, "{:?} = ", self.name)?;
        }
        if self.optional { write!(f, "optional({})", self.of) } else { write!(f, "{}", self.of) }
    }
}
