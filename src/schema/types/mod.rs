//! Types of attributes in a schema, and parsing and formatting of type expressions. [`fit`]
//! converts values to types.

pub(crate) mod fit;
#[cfg(test)]
mod tests;

use crate::diagnostic::Diagnostic;
use crate::messages::{invalid_schema, invalid_type};
use crate::semantic::types::{CollectionKind, TypeConstructor, TypeShape};
use crate::span::Span;
use crate::text::is_name_part;
use hcl_edit::expr::{Expression, Object, ObjectKey};
use std::fmt;

/// Type of an attribute value.
#[derive(Clone, PartialEq, Eq, Default, Debug)]
pub(crate) enum SchemaType {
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
    List(Box<SchemaType>),
    /// Set with elements of one type.
    Set(Box<SchemaType>),
    /// Map with values of one type.
    Map(Box<SchemaType>),
    /// List of fixed length with a type for each element.
    Tuple(Vec<SchemaType>),
    /// Object with the given attributes, in written order.
    Object(Vec<Field>),
}

/// Attribute of an object type.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Field {
    /// Name of the attribute.
    pub(crate) name: String,
    /// Type of the attribute.
    pub(crate) of: SchemaType,
    /// Whether the attribute is optional.
    pub(crate) optional: bool,
}

impl Field {
    pub(crate) fn optional(name: &str, of: SchemaType) -> Self {
        Self { name: name.to_owned(), of, optional: true }
    }
}

impl SchemaType {
    /// Returns the type that `expr` represents, or a diagnostic whose span is relative to the
    /// parsed text.
    pub(crate) fn read(expr: &Expression) -> Result<Self, Box<Diagnostic>> {
        if let Expression::Parenthesis(inner) = expr {
            return Self::read(inner.inner());
        }

        let parsed = match read_constructor(expr)? {
            TypeConstructor::Keyword(keyword) => match keyword.shape() {
                TypeShape::String(_) => Self::String,
                TypeShape::Number(_) => Self::Number,
                TypeShape::Bool(_) => Self::Bool,
                _ => Self::Any,
            },
            TypeConstructor::Collection(collection, element) => {
                let element = Box::new(Self::read(element)?);
                match collection {
                    CollectionKind::Set => Self::Set(element),
                    CollectionKind::Map => Self::Map(element),
                    _ => Self::List(element),
                }
            }
            TypeConstructor::Tuple(elements) => {
                Self::Tuple(elements.iter().map(Self::read).collect::<Result<_, _>>()?)
            }
            TypeConstructor::Object(object) => Self::Object(read_fields(object)?),
        };
        Ok(parsed)
    }

    /// Returns the type as a noun phrase for messages.
    pub(crate) const fn noun(&self) -> &'static str {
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

/// Returns the outermost keyword or call of a type expression.
fn read_constructor(expr: &Expression) -> Result<TypeConstructor<'_>, Box<Diagnostic>> {
    let span = span_of(expr);

    // list(string...)
    if let Some(call) = expr.as_func_call()
        && call.args.expand_final()
    {
        let mut diagnostic = invalid_type::invalid_constructor(span, &call.name.name);
        // A fix for the name would replace the whole call.
        diagnostic.replace_fix_with_help();
        return Err(invalid_schema::type_expression(diagnostic).into());
    }

    TypeConstructor::of(expr, span)
        .map_err(|diagnostic| invalid_schema::type_expression(*diagnostic).into())
}

/// Reads the argument of `object({ … })`.
fn read_fields(object: &Object) -> Result<Vec<Field>, Box<Diagnostic>> {
    let mut fields: Vec<Field> = Vec::new();
    for (key, value) in object {
        let field = read_field(key, value.expr())?;
        if fields.iter().any(|earlier| earlier.name == field.name) {
            return Err(invalid_schema::duplicate_in_type(span_of(key), &field.name).into());
        }
        fields.push(field);
    }
    Ok(fields)
}

/// Reads `port = number` or `port = optional(number)`.
fn read_field(key: &ObjectKey, value: &Expression) -> Result<Field, Box<Diagnostic>> {
    let name = match key {
        ObjectKey::Ident(name) => name.as_str().to_owned(),
        ObjectKey::Expression(Expression::Variable(name)) => name.value().as_str().to_owned(),
        ObjectKey::Expression(Expression::String(name)) => name.value().clone(),
        ObjectKey::Expression(expr) => {
            return Err(invalid_schema::computed_attribute_name(span_of(expr)).into());
        }
    };

    if let Some(call) = value.as_func_call()
        && !call.name.is_namespaced()
        && call.name.name.as_str() == "optional"
    {
        // Unlike in Terraform, there is no second argument for a default.
        return match call.args.get(0) {
            Some(argument) if call.args.len() == 1 => {
                Ok(Field { name, of: SchemaType::read(argument)?, optional: true })
            }
            _ => Err(invalid_schema::optional_argument(span_of(value)).into()),
        };
    }

    Ok(Field { name, of: SchemaType::read(value)?, optional: false })
}

fn span_of(node: &impl hcl_edit::Span) -> Span {
    node.span().map_or_default(Span::from)
}

impl fmt::Display for SchemaType {
    /// Formats the type as it is written in a schema.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Any => f.write_str("any"),
            Self::String => f.write_str("string"),
            Self::Number => f.write_str("number"),
            Self::Bool => f.write_str("bool"),
            Self::List(element) => write!(f, "list({element})"),
            Self::Set(element) => write!(f, "set({element})"),
            Self::Map(element) => write!(f, "map({element})"),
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
        if self.name.chars().all(is_name_part) {
            write!(f, "{} = ", self.name)?;
        } else {
            write!(f, "{:?} = ", self.name)?;
        }
        if self.optional { write!(f, "optional({})", self.of) } else { write!(f, "{}", self.of) }
    }
}
