//! The output of `rf eval --format json`.

use super::RunResult;
use crate::semantic::types::{ObjectField, Type};
use serde::Serialize;
use serde_json::value::RawValue;
use serde_json::{Value, json};

/// The keys and indexes that lead to a part of a value, such as `["subnets", 0, "id"]`.
type PathInValue = Vec<Value>;

#[derive(Serialize)]
struct JsonResults<'a> {
    results: Vec<JsonResult<'a>>,
}

/// The result in one run.
#[derive(Serialize)]
struct JsonResult<'a> {
    environment: &'a str,
    caller: Option<String>,
    value: Option<Box<RawValue>>,
    /// The parts that are `null` in `value` because they are not known.
    unknown: Vec<PathInValue>,
    /// The parts that are `null` in `value` because they are secret.
    hidden: Vec<PathInValue>,
    notes: &'a [String],
    errors: Vec<&'a str>,
}

/// Returns the results as an indented JSON document.
pub(crate) fn results_as_json(results: &[RunResult<'_>]) -> String {
    let results = results.iter().map(JsonResult::new).collect();
    // This cannot fail, since all keys are strings.
    serde_json::to_string_pretty(&JsonResults { results }).unwrap_or_default()
}

impl<'a> JsonResult<'a> {
    fn new(result: &'a RunResult<'_>) -> Self {
        let mut encoder = ValueEncoder::default();
        let value = if result.is_valid() {
            encoder.encode(&result.answer.value)
        } else {
            encoder.encode(&Type::UNKNOWN)
        };

        Self {
            environment: &result.run.environment,
            caller: result.run.caller.as_ref().map(ToString::to_string),
            value: RawValue::from_string(value).ok(),
            unknown: encoder.unknown,
            hidden: encoder.hidden,
            notes: result.notes(),
            errors: result.mistakes().iter().map(|mistake| &*mistake.message).collect(),
        }
    }
}

/// Writes a value as `jsonencode` does, and records the parts for which it has to write `null`.
///
/// The result is text and not a [`Value`], so that numbers keep all their digits.
#[derive(Default)]
struct ValueEncoder {
    /// The path of the part that is being written.
    path: PathInValue,
    unknown: Vec<PathInValue>,
    hidden: Vec<PathInValue>,
}

impl ValueEncoder {
    fn encode(&mut self, value: &Type) -> String {
        if !value.shows_parts() {
            return self.encode_leaf(value);
        }
        match value.fields() {
            Some(fields) => self.encode_object(fields),
            None => self.encode_array(value),
        }
    }

    fn encode_object(&mut self, fields: &[ObjectField]) -> String {
        let mut properties = Vec::new();
        for field in fields {
            let key = json!(field.name.as_str());
            let value = self.encode_part(key.clone(), &field.value);
            properties.push(format!("{key}:{value}"));
        }
        format!("{{{}}}", properties.join(","))
    }

    fn encode_array(&mut self, array: &Type) -> String {
        let mut elements = Vec::new();
        for (index, element) in array.parts().enumerate() {
            elements.push(self.encode_part(json!(index), element));
        }
        format!("[{}]", elements.join(","))
    }

    /// Writes the `part` of the current value that has `step` as its key or index.
    fn encode_part(&mut self, step: Value, part: &Type) -> String {
        self.path.push(step);
        let text = self.encode(part);
        self.path.pop();
        text
    }

    fn encode_leaf(&mut self, value: &Type) -> String {
        if value.mask().is_some() {
            self.hidden.push(self.path.clone());
            return "null".to_owned();
        }
        if let Some(string) = value.as_str() {
            return json!(string).to_string();
        }

        // HCL and JSON write a known number, a boolean and `null` in the same way.
        let is_partial_string = value.text().is_some();
        let literal = value.written();
        if !is_partial_string && RawValue::from_string(literal.clone()).is_ok() {
            return literal;
        }

        self.unknown.push(self.path.clone());
        "null".to_owned()
    }
}
