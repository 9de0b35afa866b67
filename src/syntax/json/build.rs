//! Builds the tree of a valid text from its tokens.

use super::{JsonString, Kind, Property, Value};
use crate::span::Span;
use std::vec::Drain;

/// The part of a tree that has been read.
#[derive(Default)]
pub(super) struct TreeBuilder {
    /// Complete values and property names. A closing bracket removes the values inside it.
    values: Vec<Value>,
    open_brackets: Vec<OpenBracket>,
}

/// The `{` or `[` of a value that is not complete yet.
#[derive(Default)]
struct OpenBracket {
    span: Span,
    /// The index in [`TreeBuilder::values`] of the first value inside the bracket.
    first_value: usize,
}

impl TreeBuilder {
    /// Adds the next token of `text`.
    pub(super) fn add(&mut self, text: &str, token: Span) {
        match text.as_bytes()[token.start as usize] {
            b',' | b':' => {}
            b'{' | b'[' => {
                self.open_brackets
                    .push(OpenBracket { span: token, first_value: self.values.len() });
            }
            b'}' => self.close(token, |values| Kind::Object(properties(values))),
            b']' => self.close(token, |values| Kind::Array(values.collect())),
            first_byte => {
                self.values.push(Value { span: token, kind: scalar_kind(first_byte, text, token) });
            }
        }
    }

    /// Replaces the values inside the innermost bracket with the object or array that `build` creates.
    fn close(&mut self, closing_bracket: Span, build: fn(Drain<'_, Value>) -> Kind) {
        let bracket = self.open_brackets.pop().unwrap_or_default();
        let kind = build(self.values.drain(bracket.first_value..));
        self.values.push(Value { span: bracket.span.to(closing_bracket), kind });
    }

    /// Returns the value of the text.
    pub(super) fn finish(mut self) -> Value {
        self.values.pop().expect("a valid text has a value")
    }
}

/// Returns the kind of a scalar `token`. In a valid text, its first byte is enough to decide.
fn scalar_kind(first_byte: u8, text: &str, token: Span) -> Kind {
    match first_byte {
        b'"' => {
            Kind::String(JsonString { span: token, escaped: text[token.range()].contains('\\') })
        }
        b't' => Kind::Bool(true),
        b'f' => Kind::Bool(false),
        b'n' => Kind::Null,
        _ => Kind::Number,
    }
}

/// Returns the properties of an object from its alternating names and values.
fn properties(mut values: Drain<'_, Value>) -> Box<[Property]> {
    let mut properties = Vec::with_capacity(values.len() / 2);
    while let (Some(name), Some(value)) = (values.next(), values.next()) {
        if let Kind::String(name) = name.kind {
            properties.push(Property { name, value });
        }
    }
    properties.into()
}
