//! The fix for a missing attribute that can only have one value, as with `enum = ["v1"]`.

use super::SchemaValidator;
use crate::diagnostic::edit::Fix;
use crate::messages::missing_attribute;
use crate::schema::Attribute as AttributeSchema;
use crate::semantic::eval::Value;
use crate::syntax::document::{BodyRef, Document};
use crate::syntax::edit::Position;

impl<'t> SchemaValidator<'t, '_> {
    /// Returns a fix that adds a required attribute to a `body`, if only one value is permitted.
    pub(super) fn fix_missing_attribute(
        &self,
        declared: &AttributeSchema,
        body: BodyRef<'t>,
    ) -> Option<Fix> {
        let rules = declared.rules.as_ref()?;
        if rules.sensitive {
            return None;
        }
        let [value] = rules.permitted.as_ref()?.value.as_slice() else { return None };

        // A value without a simple native literal gets no fix in JSON either.
        let document = self.document;
        let native = native_literal(value)?;
        let literal = if document.is_json() { json_literal(value)?.to_string() } else { native };
        let code = document.attribute_code(&declared.name, &literal);

        let edits = match (body, document) {
            (BodyRef::Json(object), _) => document.edit(object.span).insert(&code, Position::End),
            (BodyRef::Native(Some(block)), Document::Native { tokens, outline, .. }) => {
                document.edit(outline.item(block).span(tokens)).insert(&code, Position::End)
            }
            (BodyRef::Native(_), _) => document.append(&code),
        };
        Some(missing_attribute::addition(&code, edits?))
    }
}

/// Formats a value as an HCL literal. Returns `None` for `null`, infinite numbers and strings that
/// need escapes.
fn native_literal(value: &Value) -> Option<String> {
    match value {
        Value::Null(_) => None,
        Value::Bool(value) => Some(value.to_string()),
        Value::Number(number) if number.is_infinite() => None,
        Value::Number(number) => Some(number.text().unwrap_or_default()),
        Value::String(text) => plain_string(text),
        Value::Tuple(elements) | Value::List(_, elements) => {
            let elements: Vec<String> =
                elements.iter().map(native_literal).collect::<Option<_>>()?;
            Some(format!("[{}]", elements.join(", ")))
        }
        Value::Object(entries) | Value::Map(_, entries) => {
            let mut items = Vec::new();
            for (key, value) in entries {
                items.push(format!("{} = {}", plain_string(key)?, native_literal(value)?));
            }
            Some(format!("{{ {} }}", items.join(", ")))
        }
    }
}

/// Returns `text` in quotes, unless it may need escapes.
fn plain_string(text: &str) -> Option<String> {
    if text.contains(|c: char| c.is_control() || matches!(c, '"' | '\\' | '$' | '%')) {
        return None;
    }
    Some(format!("\"{text}\""))
}

/// Converts a value to JSON. Returns `None` for `null` and for numbers that JSON cannot express.
fn json_literal(value: &Value) -> Option<serde_json::Value> {
    match value {
        Value::Null(_) => None,
        Value::Bool(value) => Some(serde_json::Value::Bool(*value)),
        Value::Number(number) => serde_json::from_str(&number.text()?).ok(),
        Value::String(text) => Some(serde_json::Value::String(text.clone())),
        Value::Tuple(elements) | Value::List(_, elements) => {
            let elements = elements.iter().map(json_literal).collect::<Option<_>>()?;
            Some(serde_json::Value::Array(elements))
        }
        Value::Object(entries) | Value::Map(_, entries) => {
            let mut object = serde_json::Map::new();
            for (key, value) in entries {
                object.insert(key.clone(), json_literal(value)?);
            }
            Some(serde_json::Value::Object(object))
        }
    }
}
