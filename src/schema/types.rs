//! Types of attributes in a schema, and parsing and formatting of type expressions. [`fit`]
//! converts values to types.

pub mod fit;
#[cfg(test)]
mod tests;

use crate::diagnostic::Diagnostic;
use crate::messages::invalid_schema;
use crate::span::Span;
use hcl_edit::expr::{Expression, FuncCall, Object, ObjectKey};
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
        let span = span_of(expr);
        match expr {
            Expression::Parenthesis(inner) => Self::read(inner.inner()),
            Expression::Variable(name) => Ok(match name.as_str() {
                "string" => Self::String,
                "number" => Self::Number,
                "bool" => Self::Bool,
                "any" => Self::Any,
                word if is_constructor(word) => return Err(type_argument(span, word)),
                word => return Err(invalid_schema::unknown_type(span, word).into()),
            }),
            Expression::FuncCall(call) if call.name.namespace.is_empty() => {
                let name = call.name.name.as_str();
                if name == "optional" {
                    return Err(invalid_schema::misplaced_optional(span).into());
                }
                if !is_constructor(name) {
                    return Err(invalid_schema::unknown_type(span, name).into());
                }

                match (name, argument(call)) {
                    ("list", Some(of)) => Ok(Self::List(Box::new(Self::read(of)?))),
                    ("set", Some(of)) => Ok(Self::Set(Box::new(Self::read(of)?))),
                    ("map", Some(of)) => Ok(Self::Map(Box::new(Self::read(of)?))),
                    ("tuple", Some(Expression::Array(items))) => {
                        items.iter().map(Self::read).collect::<Result<_, _>>().map(Self::Tuple)
                    }
                    ("object", Some(Expression::Object(object))) => {
                        fields(object).map(Self::Object)
                    }
                    _ => Err(type_argument(span, name)),
                }
            }
            Expression::String(word) => Err(invalid_schema::quoted_type(span, word.value()).into()),
            _ => Err(invalid_schema::not_a_type(span).into()),
        }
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

/// Checks whether `name` is a type that takes other types in parentheses.
fn is_constructor(name: &str) -> bool {
    matches!(name, "list" | "set" | "map" | "tuple" | "object")
}

fn type_argument(span: Span, name: &str) -> Box<Diagnostic> {
    let example = match name {
        "tuple" => "tuple([string, number])".to_owned(),
        "object" => "object({ name = string })".to_owned(),
        name => format!("{name}(string)"),
    };
    invalid_schema::type_argument(span, name, &example).into()
}

/// Returns the argument of a call with a single argument.
fn argument(call: &FuncCall) -> Option<&Expression> {
    let mut arguments = call.args.iter().filter(|_| !call.args.expand_final());
    arguments.next().filter(|_| arguments.next().is_none())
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

    let (of, optional) = match value {
        Expression::FuncCall(call)
            if call.name.namespace.is_empty() && call.name.name.as_str() == "optional" =>
        {
            (argument(call).ok_or_else(|| type_argument(span_of(value), "optional"))?, true)
        }
        of => (of, false),
    };
    Ok(Field { name, of: Type::read(of)?, optional })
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
