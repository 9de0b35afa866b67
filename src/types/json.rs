//! Inference of values in the JSON syntax of HCL, and of the argument of `jsondecode`.

use super::convert::convert;
use super::scope::{InferenceScope, TypeProblem};
use super::source::{InferredValue, infer_tree};
use super::value::{CollectionKind, ObjectField, Type};
use crate::eval::Number;
use crate::syntax::document::ValueTree;
use crate::syntax::json::{self, JsonString, Kind};
use crate::syntax::template::is_template;

/// Maximum nesting depth of JSON values that are visited.
const MAX_JSON_DEPTH: usize = 64;

/// Infers the type of a value in the JSON file `text`. With a scope, strings are templates.
pub(super) fn infer_json(
    scope: Option<&mut dyn InferenceScope>,
    text: &str,
    json: &json::Value,
) -> InferredValue {
    let mut inference = JsonInference { scope, text, problems: Vec::new() };
    let value = inference.infer_value(json, 0);
    InferredValue { value, problems: inference.problems }
}

/// State of the inference of a JSON value.
struct JsonInference<'s, 't> {
    /// The scope of the templates in strings, or `None` if strings are literal.
    scope: Option<&'s mut dyn InferenceScope>,
    text: &'t str,
    problems: Vec<TypeProblem>,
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

        if fields.len() == properties.len() {
            Type::object(fields)
        } else {
            Type::collection(CollectionKind::Mapping, Type::UNKNOWN)
        }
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
