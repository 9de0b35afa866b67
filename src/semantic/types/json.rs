//! Inference of values in the JSON syntax of HCL, and of the argument of `jsondecode`.

use super::convert::convert;
use super::scope::{InferenceScope, TypeProblem};
use super::source::{InferredValue, infer_tree};
use super::value::{CollectionKind, ObjectField, Type};
use crate::semantic::eval::Number;
use crate::span::Span;
use crate::syntax::document::ValueTree;
use crate::syntax::json::{self, JsonString, Kind};
use crate::syntax::template::is_template;
use foldhash::HashMap;
use std::mem::discriminant;

/// Maximum nesting depth of JSON values that are visited.
const MAX_JSON_DEPTH: usize = 64;

/// Infers the type of a value in the JSON file `text`. With a scope, strings are templates.
pub(super) fn infer_json(
    scope: Option<&mut dyn InferenceScope>,
    text: &str,
    json: &json::Value,
) -> InferredValue {
    let mut inference = JsonInference { scope, text, problems: Vec::new(), conflict: None };
    let value = inference.infer_value(json, 0);
    InferredValue { value, problems: inference.problems }
}

/// Returns the result of `jsondecode` for a parsed `text`.
pub(super) fn decode_json_value(text: &str, json: &json::Value) -> Result<Type, ConflictingKey> {
    let mut inference = JsonInference { scope: None, text, problems: Vec::new(), conflict: None };
    let value = inference.infer_value(json, 0);
    inference.conflict.map_or(Ok(value), Err)
}

/// The span of a key that its object already has, with a value of another type. With equal types, the last value wins.
pub(super) struct ConflictingKey(pub(super) Span);

/// State of the inference of a JSON value.
struct JsonInference<'s, 't> {
    /// The scope of the templates in strings, or `None` if strings are literal.
    scope: Option<&'s mut dyn InferenceScope>,
    text: &'t str,
    problems: Vec<TypeProblem>,
    conflict: Option<ConflictingKey>,
}

/// Checks whether two decoded values have different types. The keys of an object and the length of an array are a part of
/// the type.
fn differ_in_type(a: &Type, b: &Type) -> bool {
    if a.exceeds_limits() || b.exceeds_limits() {
        return false;
    }

    discriminant(a.shape()) != discriminant(b.shape())
        || a.names() != b.names()
        || a.parts().count() != b.parts().count()
        || a.parts().zip(b.parts()).any(|(a, b)| differ_in_type(a, b))
}

impl JsonInference<'_, '_> {
    fn infer_value(&mut self, json: &json::Value, depth: usize) -> Type {
        if depth > MAX_JSON_DEPTH {
            return Type::TOO_LARGE;
        }

        let value = match &json.kind {
            Kind::Null => Type::NULL,
            Kind::Bool(value) => Type::bool(*value),
            Kind::Number => match Number::parse(json.spelling(self.text)) {
                Some(number) => Type::number(number),
                None => Type::NUMBER,
            },
            Kind::String(string) => self.infer_string(*string),
            Kind::Array(items) => {
                Type::tuple(items.iter().map(|item| self.infer_value(item, depth + 1)))
            }
            Kind::Object(properties) => self.infer_object(properties, depth),
        };
        if value.exceeds_limits() { Type::TOO_LARGE } else { value }
    }

    /// Infers an object. If a name is a template whose text is unknown, the result is a mapping.
    fn infer_object(&mut self, properties: &[json::Property], depth: usize) -> Type {
        let mut fields = Vec::with_capacity(properties.len());
        for property in properties {
            let name = convert(&self.infer_string(property.name), &Type::STRING);
            let value = self.infer_value(&property.value, depth + 1);
            if let Ok(name) = name
                && let Some(name) = name.as_str()
            {
                fields.push(ObjectField::new(name, value));
            }
        }

        if fields.len() != properties.len() {
            return Type::collection(CollectionKind::Mapping, Type::UNKNOWN);
        }

        let object = Type::object(fields.iter().cloned());
        if object.length() != Some(fields.len()) && self.conflict.is_none() {
            let mut earlier_values = HashMap::default();
            let position = fields.iter().position(|ObjectField { name, value, .. }| {
                earlier_values
                    .insert(name, value)
                    .is_some_and(|earlier| differ_in_type(earlier, value))
            });
            self.conflict = position.map(|position| ConflictingKey(properties[position].name.span));
        }
        object
    }

    fn infer_string(&mut self, string: JsonString) -> Type {
        let content = string.value(self.text);
        let scope = match self.scope.as_deref_mut() {
            Some(scope) if is_template(&content) => scope,
            _ => return Type::string(content),
        };

        let Some(tree) = ValueTree::of_template(self.text, &string) else { return Type::UNKNOWN };
        let InferredValue { value, problems } = infer_tree(scope, &tree);
        self.problems.extend(problems);

        // A template that is parsed as a heredoc ends with a line break that the string lacks.
        if let Some(text) = value.text()
            && let Some(text) = text.strip_suffix('\n')
            && tree.has_added_line_break()
        {
            let stripped =
                if value.is_constant() { Type::string(text) } else { Type::partial(text) };
            return stripped.marked(value.marks());
        }
        value
    }
}
