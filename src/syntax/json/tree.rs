//! Tree of a JSON text. It contains positions instead of text, so that callers must keep the text
//! that was parsed.

use super::string::JsonString;
use crate::span::Span;

/// A valid JSON text.
#[derive(Debug)]
pub(crate) struct Document {
    /// The top-level value.
    pub(crate) value: Value,
}

/// A value and its position.
#[derive(Debug)]
pub(crate) struct Value {
    /// Span of the value, including quotes or brackets.
    pub(crate) span: Span,
    /// Kind of the value.
    pub(crate) kind: Kind,
}

/// Kind of a JSON value.
#[derive(Debug)]
pub(crate) enum Kind {
    /// `{…}`, in source order, including duplicate names.
    Object(Box<[Property]>),
    /// `[…]`
    Array(Box<[Value]>),
    /// `"…"`
    String(JsonString),
    /// A number. Its text is [`Value::spelling`].
    Number,
    /// `true` or `false`
    Bool(bool),
    /// `null`
    Null,
}

/// A name and its value in an object.
#[derive(Debug)]
pub(crate) struct Property {
    /// The name.
    pub(crate) name: JsonString,
    /// The value.
    pub(crate) value: Value,
}

impl Property {
    /// Returns the span from the start of the name to the end of the value.
    pub(crate) fn span(&self) -> Span {
        self.name.span.to(self.value.span)
    }
}

impl Value {
    /// Returns the source of the value. `text` must be the text that was parsed.
    pub(crate) fn spelling<'t>(&self, text: &'t str) -> &'t str {
        text.get(self.span.range()).unwrap_or_default()
    }

    /// Returns the properties if this is an object.
    pub(crate) fn as_object(&self) -> Option<&[Property]> {
        match &self.kind {
            Kind::Object(properties) => Some(properties),
            _ => None,
        }
    }

    /// Returns the elements if this is an array.
    pub(crate) fn as_array(&self) -> Option<&[Value]> {
        match &self.kind {
            Kind::Array(elements) => Some(elements),
            _ => None,
        }
    }

    /// Returns the string if this is one.
    pub(crate) fn as_string(&self) -> Option<&JsonString> {
        match &self.kind {
            Kind::String(string) => Some(string),
            _ => None,
        }
    }

    /// Returns the string value at any depth that contains `span`.
    pub(crate) fn string_around(&self, span: Span) -> Option<&JsonString> {
        let ends_before = |value: &Self| value.span.end < span.end;

        let mut value = self;
        while value.span.covers(span) {
            value = match &value.kind {
                Kind::Object(properties) => {
                    &properties
                        .get(properties.partition_point(|property| ends_before(&property.value)))?
                        .value
                }
                Kind::Array(elements) => elements.get(elements.partition_point(ends_before))?,
                _ => return value.as_string(),
            };
        }
        None
    }

    /// Checks whether this is neither an object nor an array.
    pub(crate) fn is_scalar(&self) -> bool {
        !matches!(self.kind, Kind::Object(_) | Kind::Array(_))
    }

    /// Describes the kind of the value for messages: `an object`, `a string`.
    pub(crate) fn noun(&self) -> &'static str {
        match self.kind {
            Kind::Object(_) => "an object",
            Kind::Array(_) => "an array",
            Kind::String(_) => "a string",
            Kind::Number => "a number",
            Kind::Bool(_) => "a boolean",
            Kind::Null => "`null`",
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn tree_nodes_are_small() {
        assert_eq!(size_of::<Value>(), 32);
        assert!(size_of::<Property>() <= 48);
    }

    #[test]
    fn spans_include_quotes() {
        let text = "{ \"a\" : [1.50, null], \"b\": {\"c\": true} }";
        let document = super::super::parse(text).unwrap();
        let properties = document.value.as_object().unwrap();
        let spelled: Vec<_> =
            properties.iter().map(|property| &text[property.span().range()]).collect();
        assert_eq!(spelled, ["\"a\" : [1.50, null]", "\"b\": {\"c\": true}"]);
        let numbers = properties[0].value.as_array().unwrap();
        assert_eq!(numbers[0].spelling(text), "1.50");
        assert_eq!(document.value.span, Span::new(0, text.len()));
    }
}
